package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.WatchedSocketFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/** The properties that PostgreSQL's driver gets, and those that it must not get. */
public final class PostgresDriver {
    private record Rule(PGProperty property, String only, String why) {
        boolean allows(String value) {
            return only.equalsIgnoreCase(value);
        }
    }

    private static final Rule[] RULES = {
        new Rule(
                PGProperty.REWRITE_BATCHED_INSERTS,
                "false",
                "it merges the inserts of different events, so that an invalid event can't be told from the others"),
        new Rule(PGProperty.AUTOSAVE, "never", "a failed statement must undo the whole transaction"),
        new Rule(PGProperty.READ_ONLY, "false", "the connector writes"),
        new Rule(
                PGProperty.DEFAULT_ROW_FETCH_SIZE,
                "0",
                "a statement that returns rows would stop after the first of them"),
        new Rule(
                PGProperty.ADAPTIVE_FETCH,
                "false",
                "it fetches rows in parts, so that a statement that returns rows would stop before its end"),
    };

    /** A server that no longer responds must not block the task for longer than its transactions may take. */
    private static final Map<PGProperty, String> DEFAULTS = Map.of(
            PGProperty.CONNECT_TIMEOUT, "10",
            PGProperty.LOGIN_TIMEOUT, "30",
            PGProperty.SOCKET_TIMEOUT, "90",
            PGProperty.TCP_KEEP_ALIVE, "true",
            PGProperty.BINARY_TRANSFER_ENABLE, UuidArray.ENABLED);

    private PostgresDriver() {}

    /**
     * Properties for the driver. The user's settings take precedence, except that the server's detail lines are always left out, because
     * they quote rows.
     */
    public static Properties properties(ConnectionConfig config) {
        Properties properties = new Properties();
        DEFAULTS.forEach((property, value) -> properties.setProperty(property.getName(), value));
        PGProperty.APPLICATION_NAME.set(properties, config.applicationName());
        config.driver().forEach(properties::setProperty);
        config.timeoutSeconds()
                .ifPresent(seconds -> Stream.of(
                                PGProperty.CONNECT_TIMEOUT, PGProperty.LOGIN_TIMEOUT, PGProperty.SOCKET_TIMEOUT)
                        .forEach(timeout -> timeout.set(properties, seconds)));
        PGProperty.LOG_SERVER_ERROR_DETAIL.set(properties, false);
        config.user().ifPresent(name -> PGProperty.USER.set(properties, name));
        config.password().ifPresent(secret -> PGProperty.PASSWORD.set(properties, secret.value()));
        return properties;
    }

    static Connection connect(ConnectionConfig config) throws SQLException {
        Properties properties = properties(config);
        Properties all = Driver.parseURL(config.url(), properties);
        if (all != null && PGProperty.SOCKET_FACTORY.getOrDefault(all) == null) {
            PGProperty.SOCKET_FACTORY.set(properties, WatchedSocketFactory.class.getName());
        }
        return new Driver().connect(config.url(), properties);
    }

    static Optional<String> refusal(String property, String value) {
        if (PGProperty.forName(property) == null) {
            return Optional.of("the PostgreSQL driver has no such property");
        }
        if (property.equals(PGProperty.PREFER_QUERY_MODE.getName()) && value.equalsIgnoreCase("simple")) {
            return Optional.of("it writes values into the text of statements, instead of sending them as parameters");
        }
        if (property.equals(PGProperty.REPLICATION.getName())) {
            return Optional.of("a replication connection can't write");
        }
        for (Rule rule : RULES) {
            if (property.equals(rule.property().getName()) && !rule.allows(value)) {
                return Optional.of(rule.why());
            }
        }
        return Optional.empty();
    }
}
