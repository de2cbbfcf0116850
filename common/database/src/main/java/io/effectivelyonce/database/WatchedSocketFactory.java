package io.effectivelyonce.database;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import javax.net.SocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the driver's sockets so that their timeout also covers writing. The driver's own timeout covers only reading,
 * so a server that has stopped reading, or that waits until its notices are read, would block the writer forever.
 */
public final class WatchedSocketFactory extends SocketFactory {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedSocketFactory.class);
    private static final StuckWriteWatchdog WATCHDOG = new StuckWriteWatchdog();

    /** A socket that records when its current write began. */
    static final class WatchedSocket extends Socket {
        private volatile long since;
        private volatile boolean writing;
        private volatile boolean stuck;

        /**
         * Closes the socket to end a blocked write. The writing thread logs the reason, because the watchdog's thread
         * belongs to no task.
         */
        void closeAsStuck() throws IOException {
            stuck = true;
            close();
        }

        /** Returns how many milliseconds the current write has taken so far, or 0 if no write is in progress. */
        long writingFor() {
            long begun = since;
            return writing ? (System.nanoTime() - begun) / 1_000_000 : 0;
        }

        /**
         * Closes the socket if it can't connect. Neither MariaDB's driver nor Java before 24 does that, and the
         * watchdog keeps each socket and its file descriptor until the socket is closed.
         */
        @Override
        public void connect(SocketAddress server, int timeout) throws IOException {
            try {
                super.connect(server, timeout);
            } catch (IOException e) {
                close();
                throw e;
            }
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    since = System.nanoTime();
                    writing = true;
                    try {
                        out.write(bytes, from, length);
                    } finally {
                        if (stuck) {
                            stuck = false;
                            LOG.warn(
                                    "The database has read no data for {} ms; the connection is closed.", writingFor());
                        }
                        writing = false;
                    }
                }
            };
        }
    }

    @Override
    public Socket createSocket() {
        WatchedSocket socket = new WatchedSocket();
        WATCHDOG.watch(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("the driver connects");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        return createSocket(host.getHostName(), port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress localAddress, int localPort) {
        return createSocket(address, port);
    }
}
