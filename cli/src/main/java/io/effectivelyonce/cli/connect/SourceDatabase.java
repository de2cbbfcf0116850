package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.SourceConfig;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.types.Password;

/**
 * Derives the database login of a source connector, which is Debezium or the polling outbox source, from the
 * connector's configuration.
 */
public final class SourceDatabase {
    /** Maps Debezium's options below {@code database.ssl} to the names that the MySQL drivers have for them. */
    private static final Map<String, String> MYSQL_TLS = Map.of(
            "mode", "sslMode",
            "truststore", "trustStore",
            "truststore.password", "trustStorePassword",
            "keystore", "keyStore",
            "keystore.password", "keyStorePassword");

    private SourceDatabase() {}

    /**
     * Returns empty for any other connector, and for Debezium on another database than PostgreSQL, MySQL or MariaDB.
     */
    public static Optional<ConnectionConfig> login(Connector source, WorkerConfig worker) {
        if (source.pollsOutbox()) {
            return Optional.of(SourceConfig.of(worker.resolve(source.config())).connection());
        }
        return switch (source.className().replaceAll("^io\\.debezium\\..*\\.|Connector$", "")) {
            case "Postgres" -> Optional.of(postgres(worker.resolve(source.config())));
            case "MySql", "MariaDb" -> Optional.of(mySql(worker.resolve(source.config())));
            default -> Optional.empty();
        };
    }

    /** Classifies an error of the source's database. The message of the result quotes no value of a row. */
    public static DatabaseException classify(SQLException error, Connector source, WorkerConfig worker) {
        DatabaseKind kind = login(source, worker).orElseThrow().kind();
        return SqlStateClassifier.beforeAnyRecord(kind, "asking its database from this machine", error);
    }

    private static ConnectionConfig postgres(Map<String, String> debezium) {
        Map<String, String> tls = ConfigFiles.under("database.", debezium);
        tls.putAll(ConfigFiles.under("driver.", debezium));
        tls.keySet().removeIf(key -> !key.startsWith("ssl"));
        String database = URLEncoder.encode(RawOptions.text(debezium, "database.dbname"), UTF_8);
        return login("postgresql", "5432", database, tls, debezium);
    }

    private static ConnectionConfig mySql(Map<String, String> debezium) {
        Map<String, String> tls = new HashMap<>();
        ConfigFiles.under("database.ssl.", debezium).forEach((option, value) -> {
            if (MYSQL_TLS.containsKey(option)) {
                tls.put(
                        MYSQL_TLS.get(option),
                        option.endsWith("store") ? Path.of(value).toUri().toString() : value);
            }
        });
        return login("mysql", "3306", "information_schema", tls, debezium);
    }

    private static ConnectionConfig login(
            String scheme, String defaultPort, String database, Map<String, String> tls, Map<String, String> debezium) {
        String url = "jdbc:" + scheme + "://" + RawOptions.text(debezium, "database.hostname") + ":"
                + debezium.getOrDefault("database.port", defaultPort) + "/" + database;
        Optional<String> user = Optional.ofNullable(debezium.get("database.user"));
        Optional<Password> password =
                Optional.ofNullable(debezium.get("database.password")).map(Password::new);
        return new ConnectionConfig(url, user, password, tls, "effectively-once").forReading();
    }
}
