package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** A port at which MySQL or MariaDB answers with an error until {@link #end}. Clients must not use TLS. */
public final class MySqlOutage implements AutoCloseable {
    public static final String PASSWORD = "secret";

    private static final byte QUERY = 3;

    /** Who refuses. */
    public enum Kind {
        /** As MySQL Router without a backend: error 2003 in place of the greeting. */
        ROUTER,
        /** As ProxySQL without a backend: the login succeeds, and a query gets error 9001. */
        PROXY,
        /** The server itself: MySQL is in offline mode; MariaDB, which has none, is read-only. */
        SERVER
    }

    private final DatabaseExtension database;
    private final Kind kind;
    private final boolean mariaDb;
    private final TcpProxy proxy;
    private volatile boolean ended;

    /** Begins the outage. */
    public MySqlOutage(DatabaseExtension database, Kind kind) {
        this.database = database;
        this.kind = kind;
        this.mariaDb = database.rows("SELECT @@version").get(0).contains("MariaDB");
        database.run("CREATE USER %1$s IDENTIFIED BY '%2$s'; GRANT ALL ON * TO %1$s".formatted(user(), PASSWORD));
        this.proxy = new TcpProxy(database.server().port(), this::filter);
        switchServer("ON");
    }

    public int port() {
        return proxy.port();
    }

    /** One who is no administrator, and so is refused in offline mode. */
    public String user() {
        return database.name();
    }

    /** The number of the error that clients get. */
    public int error() {
        return switch (kind) {
            case ROUTER -> 2003;
            case PROXY -> 9001;
            case SERVER -> mariaDb ? 1290 : 3032;
        };
    }

    public void end() {
        ended = true;
        switchServer("OFF");
    }

    private void switchServer(String value) {
        if (kind == Kind.SERVER) {
            database.run("SET GLOBAL " + (mariaDb ? "read_only" : "offline_mode") + " = " + value);
        }
    }

    private TcpProxy.Filter filter(Socket client) {
        boolean refuses = !ended;
        return new TcpProxy.Filter() {
            @Override
            public boolean passesAnswer(byte[] bytes, int length) throws IOException {
                if (refuses && kind == Kind.ROUTER) {
                    refuse(client, 0, "no server can be reached");
                    return false;
                }
                return true;
            }

            @Override
            public boolean passesRequest(byte[] bytes, int length) throws IOException {
                // a command has the sequence number 0
                if (refuses && kind == Kind.PROXY && length > 4 && bytes[3] == 0 && bytes[4] == QUERY) {
                    refuse(client, 1, "#HY000no server can be reached");
                    return false;
                }
                return true;
            }
        };
    }

    /** @param text the message, which after the greeting begins with a SQLSTATE */
    private void refuse(Socket client, int sequence, String text) throws IOException {
        int length = 3 + text.length();
        client.getOutputStream()
                .write(ByteBuffer.allocate(4 + length)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt((sequence << 24) | length)
                        .put((byte) 0xff)
                        .putShort((short) error())
                        .put(text.getBytes(StandardCharsets.US_ASCII))
                        .array());
    }

    @Override
    public void close() {
        end();
        proxy.close();
    }
}
