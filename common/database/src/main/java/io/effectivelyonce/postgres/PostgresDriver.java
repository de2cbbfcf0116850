package io.effectivelyonce.postgres;

import io.effectivelyonce.database.AwsJdbcWrapper;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.PluginFailures;
import io.effectivelyonce.database.SecretLeakingDriverOptions;
import io.effectivelyonce.database.WatchedSocketFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Opens connections with PostgreSQL's driver. It sets the driver's default properties and rejects unsafe ones.
 *
 * <p>Here, a <i>plugin</i> is not a Connect plugin, but code that the user adds to the driver to reach a cloud database
 * or to authenticate with it: a socket factory, an authentication plugin or the AWS JDBC wrapper.
 */
public final class PostgresDriver {
    /** A property of the driver that is rejected unless it has the {@code only} value. */
    private record Rule(PGProperty property, String only, String why) {
        boolean allows(String value) {
            return only.equalsIgnoreCase(value);
        }
    }

    private static final Rule[] RULES = {
        new Rule(
                PGProperty.REWRITE_BATCHED_INSERTS,
                "false",
                "it merges the inserts of different events, so that an invalid event can't be isolated from the"
                        + " others"),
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

    /**
     * The timeouts and the keep-alive keep a server that no longer responds from blocking a task indefinitely. The last
     * entry sends arrays of UUIDs in binary form, which the server need not parse.
     */
    private static final Map<PGProperty, String> DEFAULTS = Map.of(
            PGProperty.CONNECT_TIMEOUT, "10",
            PGProperty.LOGIN_TIMEOUT, "30",
            PGProperty.SOCKET_TIMEOUT, "90",
            PGProperty.TCP_KEEP_ALIVE, "true",
            PGProperty.BINARY_TRANSFER_ENABLE, UuidArray.ENABLED);

    private static final List<PGProperty> TIMEOUTS =
            List.of(PGProperty.CONNECT_TIMEOUT, PGProperty.LOGIN_TIMEOUT, PGProperty.SOCKET_TIMEOUT);

    private static final int CANCEL_SECONDS = 1;

    private static final String CONFIGURATION_ERROR = "F0000";
    private static final String UNEXPECTED_ERROR = "99999";

    private static final Pattern SERVICE = Pattern.compile("(?i)[?&]service=");

    private PostgresDriver() {}

    /**
     * Returns the properties for the driver. The user's settings take precedence, except that the detail lines of
     * server errors are always left out, because they quote rows.
     */
    public static Properties properties(ConnectionConfig config) {
        Properties properties = new Properties();
        DEFAULTS.forEach((property, value) -> properties.setProperty(property.getName(), value));
        PGProperty.APPLICATION_NAME.set(properties, config.applicationName());
        config.driver().forEach(properties::setProperty);
        config.timeoutSeconds().ifPresent(seconds -> limit(properties, seconds));
        PGProperty.LOG_SERVER_ERROR_DETAIL.set(properties, false);
        config.user().ifPresent(name -> PGProperty.USER.set(properties, name));
        config.password().ifPresent(secret -> PGProperty.PASSWORD.set(properties, secret.value()));
        return properties;
    }

    /**
     * A statement that waits for a lock outlives its closed socket, so the driver cancels it first. The server's own
     * timeout is no alternative outside a transaction, because a pooler would hand the setting on to other clients.
     */
    private static void limit(Properties properties, int seconds) {
        PGProperty.CONNECT_TIMEOUT.set(properties, seconds);
        PGProperty.LOGIN_TIMEOUT.set(properties, seconds);
        PGProperty.QUERY_TIMEOUT.set(properties, seconds);
        PGProperty.CANCEL_SIGNAL_TIMEOUT.set(properties, CANCEL_SECONDS);
        PGProperty.SOCKET_TIMEOUT.set(properties, seconds + CANCEL_SECONDS);
    }

    /**
     * Returns the properties that a URL sets, on top of the defaults. The result is null if the URL can't be parsed.
     * For a URL that specifies a {@code service}, it has only that property, which is among the rejected ones.
     */
    static Properties parse(String url, Properties defaults) {
        if (SERVICE.matcher(url).find()) {
            // The driver's parser would replace the property "service" by the contents of a file. Only the property
            // itself is returned, so that it gets rejected.
            Properties onlyService = new Properties();
            PGProperty.SERVICE.set(onlyService, "");
            return onlyService;
        }
        return Driver.parseURL(AwsJdbcWrapper.unwrapped(url), defaults);
    }

    /**
     * Rejects options that would disclose a secret of the worker. They are checked again here, because options that
     * come from Debezium or from a config provider have not been validated.
     */
    private static void refuseDisclosure(Properties all) throws SQLException {
        for (String name : all.stringPropertyNames()) {
            Optional<String> whyInvalid = SecretLeakingDriverOptions.whyInvalid(name, all.getProperty(name));
            if (whyInvalid.isPresent()) {
                throw new SQLException(name + " is not allowed: " + whyInvalid.get(), CONFIGURATION_ERROR);
            }
        }
    }

    static Connection connect(ConnectionConfig config) throws SQLException {
        Properties properties = properties(config);
        refuseDisclosure(properties);
        // The checks need the URL's properties too, which the driver reads from the URL itself. The result is empty
        // if the URL can't be parsed.
        Optional<Properties> includingUrl = Optional.ofNullable(parse(config.url(), properties));
        if (includingUrl.isPresent()) {
            refuseDisclosure(includingUrl.get());
        }
        Optional<String> missing = AwsJdbcWrapper.isMissingFor(config.url())
                ? Optional.of(AwsJdbcWrapper.MISSING)
                : includingUrl.flatMap(DriverPlugins::missing);
        if (missing.isPresent()) {
            throw new SQLException(missing.get(), CONFIGURATION_ERROR);
        }
        boolean hasPlugin = includingUrl
                .filter(all -> DriverPlugins.areNamedBy(config.url(), all.stringPropertyNames()))
                .isPresent();
        if (includingUrl.isPresent() && PGProperty.SOCKET_FACTORY.getOrDefault(includingUrl.get()) == null) {
            // The driver's socket timeout covers only reading. With these sockets it covers writing too.
            PGProperty.SOCKET_FACTORY.set(properties, WatchedSocketFactory.class.getName());
        }
        boolean verifies = includingUrl.filter(PostgresTls::verifiesByDefault).isPresent();
        if (verifies) {
            PostgresTls.verify(includingUrl.get(), properties);
        }
        try {
            return hasPlugin ? connectWithPlugin(config, properties) : new Driver().connect(config.url(), properties);
        } catch (SQLException e) {
            throw verifies ? PostgresTls.explained(e) : e;
        }
    }

    /** The original exception is not kept as the cause, because a plugin's message may quote a secret. */
    private static Connection connectWithPlugin(ConnectionConfig config, Properties properties) throws SQLException {
        try {
            return AwsJdbcWrapper.isNamedBy(config.url())
                    ? connectWrapped(config, properties)
                    : new Driver().connect(config.url(), properties);
        } catch (SQLException e) {
            if (PostgresErrorFields.message(PostgresErrorFields.deepest(e)).isPresent()) {
                throw e; // the server itself has rejected the credentials
            }
            String state = PostgresErrorFields.of(e).state();
            // For an unexpected error, the driver's own message only asks for a bug report.
            Throwable reason = state.equals(UNEXPECTED_ERROR) && e.getCause() != null ? e.getCause() : e;
            throw new SQLException(PluginFailures.describe(reason, properties), state);
        } catch (RuntimeException e) {
            throw new SQLException(PluginFailures.describe(e, properties), UNEXPECTED_ERROR);
        }
    }

    /**
     * Connects through the AWS wrapper. It moves the URL's properties into {@code properties}, and converts the
     * timeouts there.
     */
    private static Connection connectWrapped(ConnectionConfig config, Properties properties) throws SQLException {
        Properties inUrl = parse(config.url(), new Properties());
        // The parser calls the host, the port and the database PGHOST, PGPORT and PGDBNAME. They stay in the URL.
        inUrl.stringPropertyNames().stream()
                .filter(name -> !name.startsWith("PG"))
                .forEach(name -> properties.setProperty(name, inUrl.getProperty(name)));
        // The URL's properties may just have replaced the configured limit, which takes precedence.
        config.timeoutSeconds().ifPresent(seconds -> limit(properties, seconds));
        // The AWS wrapper expects timeouts in milliseconds, so a value that the user has set is already in that unit.
        // The defaults and the configured limit are in seconds.
        for (PGProperty timeout : TIMEOUTS) {
            boolean isSetByUser = timeout.isPresent(inUrl) || config.driver().containsKey(timeout.getName());
            boolean isInSeconds = config.timeoutSeconds().isPresent() || !isSetByUser;
            if (isInSeconds) {
                timeout.set(properties, 1000 * timeout.getInt(properties));
            }
        }
        return AwsJdbcWrapper.connect(AwsJdbcWrapper.unwrapped(config.url()).replaceFirst("\\?.*", ""), properties);
    }

    /**
     * Returns the reason why a driver property is rejected, or empty if it is accepted.
     *
     * @param forPlugin whether a configured plugin may read a property that the driver doesn't know
     */
    static Optional<String> whyInvalid(String property, String value, boolean forPlugin) {
        Optional<String> disclosing = SecretLeakingDriverOptions.whyInvalid(property, value);
        if (disclosing.isPresent()) {
            return disclosing;
        }
        if (PGProperty.forName(property) == null) {
            return forPlugin
                    ? Optional.empty()
                    : Optional.of("the PostgreSQL driver has no such property; " + DriverPlugins.FIX);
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
