package io.effectivelyonce.mysql;

import io.effectivelyonce.database.AwsJdbcWrapper;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DefaultTls;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.FailureCause;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a session on the first host of a URL that accepts writes. */
final class MySqlConnectionFactory implements ConnectionFactory {
    private static final Logger LOG = LoggerFactory.getLogger(MySqlDatabase.class);
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final ConnectionConfig config;
    private final MySqlUrl url;
    private final MySqlDriver driver;
    private final Map<String, String> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * Checks the options again, because options from a config provider or from another connector have not been
     * validated.
     */
    MySqlConnectionFactory(ConnectionConfig config) throws SQLException {
        this.config = config;
        this.driver = MySqlDriver.of(config.url());
        try {
            this.url = MySqlUrl.parse(config.url());
        } catch (IllegalArgumentException e) {
            throw MySqlError.ofSettings("the URL " + e.getMessage());
        }
        options.putAll(url.options());
        for (Map.Entry<String, String> option : config.driver().entrySet()) {
            String inUrl = options.put(option.getKey(), option.getValue());
            if (inUrl != null && !inUrl.equalsIgnoreCase(option.getValue())) {
                throw MySqlError.ofSettings(option.getKey() + " has a different value in the URL; set it in one place");
            }
        }
        for (Map.Entry<String, String> option : options.entrySet()) {
            Optional<String> whyInvalid = MySqlDriverOptions.whyInvalid(
                    driver,
                    option.getKey(),
                    option.getValue(),
                    DriverPlugins.mayRead(option.getKey(), config.url(), options.keySet()));
            if (whyInvalid.isPresent()) {
                throw MySqlError.ofSettings(option.getKey() + " is not allowed: " + whyInvalid.get());
            }
        }
        Optional<String> missing = AwsJdbcWrapper.isMissingFor(config.url())
                ? Optional.of(AwsJdbcWrapper.MISSING)
                : DriverPlugins.missing(options);
        if (missing.isPresent()) {
            throw MySqlError.ofSettings(missing.get());
        }
    }

    /**
     * Tries the hosts in order. If all of them fail, an error that a retry can't cure is reported in preference to an
     * outage.
     */
    @Override
    public Connection open() throws SQLException {
        List<SQLException> failures = new ArrayList<>();
        for (String host : url.hosts()) {
            try {
                return open(host);
            } catch (SQLException e) {
                failures.add(e);
            }
        }
        throw failures.stream()
                .filter(failure -> MySqlError.of(failure).cause() != FailureCause.UNAVAILABLE)
                .findFirst()
                .orElse(failures.get(0));
    }

    /**
     * Connects twice. The first connection reads the server's packet limit and SQL modes, which the drivers accept only
     * as settings of a new connection.
     */
    private Connection open(String host) throws SQLException {
        TlsMode tls = TlsMode.of(options, url.forMariaDb())
                .orElse(verifiesByDefault() ? TlsMode.VERIFY_IDENTITY : TlsMode.PREFERRED);
        MySqlDriver.Target target =
                new MySqlDriver.Target(host, url.database(), AwsJdbcWrapper.isNamedBy(config.url()));
        Properties properties = properties();
        try (Connection first = driver.connect(target, tls, properties())) {
            warnOfOldDriver(first);
            properties.setProperty("maxAllowedPacket", Integer.toString(MySqlSessions.maxPacketBytes(first)));
            properties.merge(
                    "sessionVariables", MySqlSessions.variables(first), (ofUser, ofPlugin) -> ofUser + "," + ofPlugin);
        }
        Connection connection = driver.connect(target, tls, properties);
        try {
            if (!config.readsOnly() && MySqlSessions.isReadOnly(connection)) {
                throw new SQLException(host + " accepts no writes", "HY000", MySqlErrorCodes.READ_ONLY);
            }
            MySqlSessions.begin(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    boolean verifiesByDefault() {
        return TlsMode.of(options, url.forMariaDb()).isEmpty()
                && DefaultTls.crossesNetwork(url.hosts(), options.keySet());
    }

    private void warnOfOldDriver(Connection connection) throws SQLException {
        String version = connection.getMetaData().getDriverVersion();
        if (driver == MySqlDriver.MARIADB && isOutdated(version) && !WARNED.getAndSet(true)) {
            LOG.warn(
                    "MariaDB's driver {} answers a password challenge before it has verified the server. Use 4.0 or later.",
                    version);
        }
    }

    /** Returns whether this version of MariaDB's driver ignores {@code deferCertificateValidation}. */
    static boolean isOutdated(String version) {
        return version.matches("[0-3]\\..*");
    }

    private Properties properties() {
        Properties properties = new Properties();
        properties.setProperty("connectTimeout", "10000");
        properties.setProperty("socketTimeout", "90000");
        properties.setProperty(
                "connectionAttributes",
                "program_name:" + config.applicationName().replaceAll("[,:]", " "));
        options.forEach((name, value) -> MySqlDriverOptions.nameForDriver(driver, name)
                .ifPresent(known -> properties.setProperty(known, value)));
        config.timeoutSeconds().ifPresent(seconds -> {
            properties.setProperty("connectTimeout", Integer.toString(seconds * 1000));
            properties.setProperty("socketTimeout", Integer.toString(seconds * 1000));
        });
        properties.setProperty("allowMultiQueries", Boolean.toString(config.severalStatements()));
        config.user().ifPresent(name -> properties.setProperty("user", name));
        config.password().ifPresent(secret -> properties.setProperty("password", secret.value()));
        return properties;
    }
}
