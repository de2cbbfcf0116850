package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs servers that refuse to run as root, even if this JVM runs as root.
 *
 * <p>A user namespace is the first choice, because the server can then read root's files in any private folder, and
 * they need no new owner. Containers often forbid it. Then the server runs as the user {@code nobody}, who must have
 * access to its folder.
 */
public sealed interface UnprivilegedUser {
    /** The prefix of a command. */
    List<String> prefix();

    /** Checks that the server can access a folder. */
    void mustReach(Path folder) throws IOException;

    /** Makes the server the owner of a folder and its contents. */
    void giveFolder(Path folder) throws IOException;

    /** The implementation for the user of this JVM. */
    static UnprivilegedUser here() throws IOException {
        if (!isRoot()) {
            return new AsIs();
        }
        return succeeds("unshare", "-U", "true") ? new UserNamespace() : new Nobody();
    }

    private static boolean isRoot() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    private static boolean succeeds(String... command) throws IOException {
        try {
            Process process = new ProcessBuilder(command).start();
            boolean ended = process.waitFor(1, TimeUnit.MINUTES);
            process.destroyForcibly();
            return ended && process.exitValue() == 0;
        } catch (IOException e) {
            // not installed
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted", e);
        }
    }

    /** For a JVM that doesn't run as root. */
    record AsIs() implements UnprivilegedUser {
        @Override
        public List<String> prefix() {
            return List.of();
        }

        @Override
        public void mustReach(Path folder) {}

        @Override
        public void giveFolder(Path folder) {}
    }

    /** A namespace in which root is the user {@code nobody}. */
    record UserNamespace() implements UnprivilegedUser {
        @Override
        public List<String> prefix() {
            return List.of("unshare", "-U");
        }

        @Override
        public void mustReach(Path folder) {}

        @Override
        public void giveFolder(Path folder) {}
    }

    /** The user {@code nobody} of the system. */
    record Nobody() implements UnprivilegedUser {
        @Override
        public List<String> prefix() {
            return List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups");
        }

        @Override
        public void mustReach(Path folder) throws IOException {
            for (Path above = folder.toAbsolutePath().getParent(); above != null; above = above.getParent()) {
                if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    throw new IOException(
                            "The user nobody, which runs the server because this JVM runs as root, has no access to "
                                    + above + ": run as an ordinary user, or in a folder that all users can access");
                }
            }
        }

        @Override
        public void giveFolder(Path folder) throws IOException {
            allowAccess(folder.getParent());
            mustReach(folder);
            UserPrincipal nobody =
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.toList()) {
                    Files.setOwner(file, nobody);
                }
            }
        }

        /** Gives all users access to the stack's folder, which is private if it is a temporary one. */
        private static void allowAccess(Path stack) throws IOException {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(stack);
            if (permissions.add(PosixFilePermission.OTHERS_EXECUTE)) {
                Files.setPosixFilePermissions(stack, permissions);
            }
        }
    }
}
