package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports that are free and stay free while their server is stopped. They are below the range from which the kernel
 * takes ports for outgoing connections. Otherwise a client that repeatedly connects to a stopped server would sooner or
 * later get the server's own port.
 *
 * <p>Other JVMs start servers too. Therefore each port is a byte of a shared file, which stays locked as long as the
 * port is in use. The operating system releases the lock when the JVM ends, even if it is killed.
 */
public final class Ports {
    private static final int FIRST = 10_000;
    private static final int END = 32_000;
    private static final int TRIES = 1_000;
    private static final Path FILE = Path.of(System.getProperty("java.io.tmpdir"), "local-stack-ports");

    /** Without a lock where the file can't be used. */
    private static final Map<Integer, Optional<FileLock>> GIVEN = new HashMap<>();

    /** Never closed: that would end all locks. */
    private static final Optional<FileChannel> LOCKS = open();

    private Ports() {}

    public static synchronized int free() {
        for (int i = 0; i < TRIES; i++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            if (!GIVEN.containsKey(port) && isFree(port) && take(port)) {
                return port;
            }
        }
        throw new IllegalStateException("No free port found between " + FIRST + " and " + END);
    }

    /** Lets others have a port whose server won't come back. */
    public static synchronized void giveBack(int port) {
        Optional<FileLock> lock = GIVEN.remove(port);
        if (lock != null && lock.isPresent()) {
            try {
                lock.get().release();
            } catch (IOException e) {
                // it ends with this JVM
            }
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(false);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether no other JVM has it. */
    static synchronized boolean take(int port) {
        Optional<FileLock> lock = Optional.empty();
        if (LOCKS.isPresent()) {
            try {
                lock = Optional.ofNullable(LOCKS.get().tryLock(port, 1, false));
            } catch (IOException e) {
                throw new UncheckedIOException("Port " + port + " can't be locked in " + FILE, e);
            }
            if (lock.isEmpty()) {
                return false;
            }
        }
        GIVEN.put(port, lock);
        return true;
    }

    private static Optional<FileChannel> open() {
        try {
            try {
                Files.createFile(FILE);
                // also for servers that another user starts
                if (FILE.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                    Files.setPosixFilePermissions(FILE, PosixFilePermissions.fromString("rw-rw-rw-"));
                }
            } catch (FileAlreadyExistsException e) {
                // an earlier JVM's
            }
            return Optional.of(FileChannel.open(FILE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
