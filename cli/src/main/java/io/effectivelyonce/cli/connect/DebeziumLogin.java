package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.types.Password;

/** How a Debezium connector logs in to its database. */
public final class DebeziumLogin {
    /** Debezium's options below {@code database.ssl}, with the names that the drivers have for them. */
    private static final Map<String, String> MYSQL_TLS = Map.of(
            "mode",
            "sslMode",
            "truststore",
            "trustStore",
            "truststore.password",
            "trustStorePassword",
            "keystore",
            "keyStore",
            "keystore.password",
            "keyStorePassword");

    private DebeziumLogin() {}

    /** Empty for any other connector, and for other databases than PostgreSQL, MySQL and MariaDB. The configuration is resolved. */
    public static Optional<ConnectionConfig> of(String className, Map<String, String> debezium) {
        return switch (database(className)) {
            case "Postgres" -> Optional.of(postgres(debezium));
            case "MySql", "MariaDb" -> Optional.of(mySql(debezium));
            default -> Optional.empty();
        };
    }

    /** As in {@code Postgres}. */
    public static String database(String className) {
        return className.replaceAll("^io\\.debezium\\..*\\.|Connector$", "");
    }

    public static ConnectionConfig postgres(Map<String, String> debezium) {
        Map<String, String> tls = ConfigFiles.under("database.", debezium);
        tls.putAll(ConfigFiles.under("driver.", debezium));
        tls.keySet().removeIf(key -> !key.startsWith("ssl"));
        String url = "jdbc:postgresql://" + address(debezium, "5432") + "/"
                + URLEncoder.encode(OptionText.text(debezium, "database.dbname"), UTF_8);
        return login(url, tls, debezium);
    }

    public static ConnectionConfig mySql(Map<String, String> debezium) {
        Map<String, String> tls = new HashMap<>();
        MYSQL_TLS.forEach((option, inDriver) -> Optional.ofNullable(debezium.get("database.ssl." + option))
                .ifPresent(value -> tls.put(
                        inDriver,
                        option.endsWith("store") ? Path.of(value).toUri().toString() : value)));
        return login("jdbc:mysql://" + address(debezium, "3306") + "/information_schema", tls, debezium);
    }

    private static String address(Map<String, String> debezium, String usualPort) {
        return OptionText.text(debezium, "database.hostname") + ":" + debezium.getOrDefault("database.port", usualPort);
    }

    private static ConnectionConfig login(String url, Map<String, String> tls, Map<String, String> debezium) {
        return new ConnectionConfig(
                        url,
                        Optional.ofNullable(debezium.get("database.user")),
                        Optional.ofNullable(debezium.get("database.password")).map(Password::new),
                        tls,
                        "effectively-once")
                .forReading();
    }
}
