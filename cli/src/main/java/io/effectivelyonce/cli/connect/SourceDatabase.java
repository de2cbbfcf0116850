package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.SourceConfig;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.types.Password;

/** Derives the database credentials of a Debezium connector or the polling outbox source from its configuration. */
public final class SourceDatabase {
    /** Maps Debezium's options below {@code database.ssl} to the names that the MySQL drivers have for them. */
    private static final Map<String, String> MYSQL_TLS = Map.of(
            "mode", "sslMode",
            "truststore", "trustStore",
            "truststore.password", "trustStorePassword",
            "keystore", "keyStore",
            "keystore.password", "keyStorePassword");

    private static final String CONNECTION_FACTORY = "connection.factory.class";

    /** These options of Debezium become the URL and the credentials, and so aren't handed on as properties. */
    private static final Set<String> NOT_FOR_DRIVER =
            Set.of("hostname", "port", "dbname", "user", "password", CONNECTION_FACTORY);

    private SourceDatabase() {}

    /**
     * Returns empty for any other connector, and for Debezium on another database than PostgreSQL, MySQL or MariaDB.
     */
    public static Optional<ConnectionConfig> login(Connector source, WorkerConfig worker) {
        return switch (source.kind()) {
            case POLLING_SOURCE ->
                Optional.of(SourceConfig.of(worker.resolve(source.config())).connection());
            case DEBEZIUM_POSTGRES -> Optional.of(postgres(worker.resolve(source.config())));
            case DEBEZIUM_MYSQL -> Optional.of(mySql(worker.resolve(source.config())));
            default -> Optional.empty();
        };
    }

    /**
     * Returns whether the source's authentication depends on a plugin, and so on the jars and the identity of a
     * machine.
     */
    public static boolean usesPlugin(Connector source, ConnectionConfig login) {
        String url = login.url();
        return driverOptions(source.config()).containsKey(CONNECTION_FACTORY)
                || DriverPlugins.areNamedBy(url, login.driver().keySet())
                || (source.kind() == ConnectorKind.POLLING_SOURCE
                        && DriverPlugins.areNamedBy(
                                url, login.database().propertiesIn(url).keySet()));
    }

    /** Classifies an error of the source's database. The message of the result quotes no value of a row. */
    public static DatabaseException classify(SQLException error, Connector source, WorkerConfig worker) {
        DatabaseKind kind = login(source, worker).orElseThrow().kind();
        return SqlStateClassifier.beforeAnyRecord(kind, "asking its database from this machine", error);
    }

    private static ConnectionConfig postgres(Map<String, String> debezium) {
        Map<String, String> options = driverOptions(debezium);
        String address =
                server(debezium, "5432") + "/" + URLEncoder.encode(RawOptions.text(debezium, "database.dbname"), UTF_8);
        String url = RawOptions.text(options, CONNECTION_FACTORY).endsWith(".PostgresAwsIamConnectionFactory")
                ? "jdbc:aws-wrapper:postgresql://" + address + "?wrapperPlugins=iam"
                : "jdbc:postgresql://" + address;
        Map<String, String> forDriver = new HashMap<>(options);
        forDriver.keySet().removeIf(name -> !name.startsWith("ssl") && !isForPlugin(name, url, options));
        // Debezium verifies no server by default, and the CLI must reach every server that Debezium reaches.
        forDriver.putIfAbsent("sslmode", "prefer");
        return login(url, forDriver, debezium);
    }

    /** A plugin may read any property, so it gets all that this project's connectors would accept. */
    private static boolean isForPlugin(String name, String url, Map<String, String> options) {
        return DriverPlugins.areNamedBy(url, options.keySet())
                && !NOT_FOR_DRIVER.contains(name)
                && Database.of(url)
                        .whyInvalid(url, name, options.get(name), options.keySet())
                        .isEmpty();
    }

    private static Map<String, String> driverOptions(Map<String, String> debezium) {
        Map<String, String> options = ConfigFiles.under("database.", debezium);
        options.putAll(ConfigFiles.under("driver.", debezium));
        return options;
    }

    /** Debezium reads the binary log without a JDBC driver, so its host and password work without any plugin. */
    private static ConnectionConfig mySql(Map<String, String> debezium) {
        Map<String, String> tls = new HashMap<>();
        ConfigFiles.under("database.ssl.", debezium).forEach((option, value) -> {
            if (MYSQL_TLS.containsKey(option)) {
                tls.put(
                        MYSQL_TLS.get(option),
                        option.endsWith("store")
                                ? ConfigFiles.path(option, value).toUri().toString()
                                : value);
            }
        });
        if (!tls.containsKey("trustStore")) {
            // This is Debezium's default.
            tls.putIfAbsent("sslMode", "PREFERRED");
        }
        return login("jdbc:mysql://" + server(debezium, "3306") + "/information_schema", tls, debezium);
    }

    private static String server(Map<String, String> debezium, String defaultPort) {
        return RawOptions.text(debezium, "database.hostname") + ":"
                + debezium.getOrDefault("database.port", defaultPort);
    }

    private static ConnectionConfig login(String url, Map<String, String> driver, Map<String, String> debezium) {
        Optional<String> user = Optional.ofNullable(debezium.get("database.user"));
        Optional<Password> password =
                Optional.ofNullable(debezium.get("database.password")).map(Password::new);
        return new ConnectionConfig(url, user, password, driver, "effectively-once").forReading();
    }
}
