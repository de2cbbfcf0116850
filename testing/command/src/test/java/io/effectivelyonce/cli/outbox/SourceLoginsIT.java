package io.effectivelyonce.cli.outbox;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code status} on files of sources that log in through plugins. {@link StoppedOutboxIT} deploys one. */
class SourceLoginsIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(
            "create table outbox (id uuid primary key, seq bigserial, aggregatetype text, aggregateid text,"
                    + " type text, payload jsonb, published_at timestamptz)");

    private final Map<String, String> config = new HashMap<>();

    @TempDir
    Path folder;

    enum Source {
        DEBEZIUM("database."),
        POLLING("connection.");

        final String prefix;

        Source(String prefix) {
            this.prefix = prefix;
        }
    }

    @ParameterizedTest
    @EnumSource
    void logsInWithToken(Source source) throws IOException {
        Path token = useToken(source);
        assertUnchecked("no identity");

        Files.writeString(token, "of-another-identity");
        assertUnchecked("password rejected").hides("of-another-identity");

        Files.writeString(token, postgres.server().password());
        status().exits(0);
    }

    @ParameterizedTest
    @EnumSource
    void logsInThroughSocketFactory(Source source) throws IOException {
        try (TcpProxy closed = new TcpProxy(postgres.server().port())) {
            closed.disconnect();
            use(source, closed.port());
            config.put(source.prefix + "password", postgres.server().password());
            config.put(
                    source.prefix + "instancePort",
                    Integer.toString(postgres.server().port()));
            config.put(source.prefix + "socketFactory", "com.example.Missing");
            assertUnchecked("socketFactory names is missing");

            config.put(source.prefix + "socketFactory", InstanceSocketFactory.class.getName());
            status().exits(0);
        }
    }

    @Test
    void namesMissingWrapper() throws IOException {
        use(Source.DEBEZIUM, postgres.server().port());
        config.put(
                "database.connection.factory.class",
                "io.debezium.connector.postgresql.connection.PostgresAwsIamConnectionFactory");
        assertUnchecked("aws-advanced-jdbc-wrapper");
    }

    /** These logins fail before they connect, so they need no server of their kind. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:aws-wrapper:postgresql://SERVER/shop",
                "jdbc:aws-wrapper:mysql://SERVER/shop",
                "jdbc:mariadb://SERVER/shop?socketFactory=com.example.Missing",
                "jdbc:mariadb://SERVER/shop?credentialType=MISSING"
            })
    void reportsMissingPluginOfUrl(String url) throws IOException {
        use(Source.POLLING, postgres.server().port());
        config.put(
                "connection.url",
                url.replace("SERVER", "127.0.0.1:" + postgres.server().port()));
        assertUnchecked("the jars of the login plugin");
    }

    @Test
    void toleratesUnknownConnectionFactory() throws IOException {
        use(Source.DEBEZIUM, postgres.server().port());
        config.put("database.connection.factory.class", "com.example.Factory");
        assertUnchecked("password");

        config.put("database.password", postgres.server().password());
        status().exits(0);
    }

    @Test
    void reportsFaultAfterLogin() throws IOException {
        Files.writeString(useToken(Source.DEBEZIUM), postgres.server().password());
        config.putAll(Map.of("plugin.name", "pgoutput", "table.include.list", "public.outbox"));
        status().exits(1).prints("stuck", "CREATE PUBLICATION");
    }

    @ParameterizedTest
    @EnumSource
    void reportsWrongPassword(Source source) throws IOException {
        use(source, postgres.server().port());
        config.put(source.prefix + "password", "wrong");
        status().exits(1).prints("stuck", "rejects the credentials");
    }

    private Path useToken(Source source) {
        Path token = folder.resolve("token");
        use(source, postgres.server().port());
        config.put(source.prefix + "authenticationPluginClassName", TokenFileLogin.class.getName());
        config.put(source.prefix + "token.file", token.toString());
        return token;
    }

    private void use(Source source, int port) {
        config.put("name", "source");
        config.put(source.prefix + "user", postgres.server().user());
        if (source == Source.DEBEZIUM) {
            config.put("connector.class", "io.debezium.connector.postgresql.PostgresConnector");
            config.put("database.hostname", "127.0.0.1");
            config.put("database.port", Integer.toString(port));
            config.put("database.dbname", postgres.name());
        } else {
            config.put("connector.class", "PollingOutboxSourceConnector");
            config.put("connection.url", "jdbc:postgresql://127.0.0.1:" + port + "/" + postgres.name());
            config.put("table.name", "outbox");
            config.put("order.column", "seq");
            config.put("transforms", "outbox");
            config.put("transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter");
        }
    }

    private Run assertUnchecked(String reason) throws IOException {
        return status().exits(1)
                .prints("cannot-know", "could not be checked", reason)
                .hides("stuck");
    }

    private Run status() throws IOException {
        Path file = folder.resolve("source.json");
        new ObjectMapper().writeValue(file.toFile(), config);
        return SecuredStack.logged("status", Run.of("status", file.toString()));
    }

    /** Like Cloud SQL's factory, it finds the server by a property of its own, and ignores the driver's address. */
    public static final class InstanceSocketFactory extends SocketFactory {
        private final int instancePort;

        public InstanceSocketFactory(Properties properties) {
            this.instancePort = Integer.parseInt(properties.getProperty("instancePort"));
        }

        @Override
        public Socket createSocket() throws IOException {
            return new Socket(InetAddress.getLoopbackAddress(), instancePort);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return createSocket();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return createSocket();
        }
    }
}
