package io.effectivelyonce.mysql;

import io.effectivelyonce.database.AwsJdbcWrapper;
import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.PluginFailures;
import io.effectivelyonce.database.WatchedSocketFactory;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/**
 * The JDBC drivers of MariaDB and of Oracle. They are loaded by name, so that the user can add, replace or remove their
 * jars.
 */
enum MySqlDriver {
    MARIADB("jdbc:mariadb://", "org.mariadb.jdbc.Driver") {
        @Override
        Connection connect(Target target, TlsMode tls, Properties properties) throws SQLException {
            properties.putIfAbsent("socketFactory", WatchedSocketFactory.class.getName());
            // Otherwise the driver answers the password challenge of a server whose certificate it doesn't trust, and
            // that server can search for the password offline.
            properties.putIfAbsent("deferCertificateValidation", "false");
            // After a server's redirect, the driver would continue on a connection without the session's locks.
            properties.putIfAbsent("permitRedirect", "false");
            properties.setProperty("database", target.database());
            properties.setProperty("allowLocalInfile", "false");
            // The bulk protocol is turned off because it doesn't report the affected rows of each execution.
            properties.setProperty("useBulkStmts", "false");
            properties.setProperty("useBulkStmtsForInserts", "false");
            properties.setProperty("sslMode", (tls == TlsMode.PREFERRED ? TlsMode.REQUIRED : tls).inMariaDb);
            try {
                return open(InvalidSniHostWorkaround.usable(target.host(), tls), target, properties);
            } catch (SQLException e) {
                // MariaDB's driver has no mode for optional TLS, so the connection is tried again without TLS.
                if (tls == TlsMode.PREFERRED && String.valueOf(e.getMessage()).contains(NO_TLS)) {
                    return connect(target, TlsMode.DISABLED, properties);
                }
                throw e;
            }
        }
    },
    ORACLE("jdbc:mysql://", "com.mysql.cj.jdbc.NonRegisteringDriver") {
        @Override
        Connection connect(Target target, TlsMode tls, Properties properties) throws SQLException {
            properties.setProperty("dbname", target.database());
            properties.setProperty("sslMode", tls.name());
            properties.setProperty("characterEncoding", "UTF-8");
            properties.setProperty("connectionTimeZone", "UTC");
            properties.setProperty("continueBatchOnError", "false");
            return open(target.host(), target, properties);
        }
    };

    /** The text in the error of MariaDB's driver if the server doesn't offer TLS. */
    private static final String NO_TLS = "ssl not enabled in the server";

    /**
     * The host and database to connect to.
     *
     * @param wrapped whether the connection is opened through the AWS JDBC wrapper
     */
    record Target(String host, String database, boolean wrapped) {}

    private final String scheme;

    private final String className;

    MySqlDriver(String scheme, String className) {
        this.scheme = scheme;

        this.className = className;
    }

    /**
     * Returns Oracle's driver for a {@code jdbc:mysql:} URL if the user has supplied it, and otherwise MariaDB's
     * driver, which is shipped.
     */
    static MySqlDriver of(String url) {
        return !MySqlUrl.isForMariaDb(url) && DriverPlugins.isPresent(ORACLE.className) ? ORACLE : MARIADB;
    }

    /**
     * Adds the driver's own settings to the properties and connects to one host, so that the driver never fails over by
     * itself.
     */
    abstract Connection connect(Target target, TlsMode tls, Properties properties) throws SQLException;

    /**
     * Converts unchecked exceptions to {@link SQLException}, because the drivers let the exceptions of their plugins
     * through. A plugin's exception is replaced by its description, because it may quote a secret.
     */
    Connection open(String host, Target target, Properties properties) throws SQLException {
        Driver driver = load();
        try {
            return target.wrapped()
                    ? AwsJdbcWrapper.connect(scheme + host + "/" + target.database(), properties)
                    : driver.connect(scheme + host, properties);
        } catch (SQLException e) {
            boolean hasLoginPlugin = target.wrapped() || properties.containsKey("credentialType");
            MySqlError error = MySqlError.of(e);
            boolean isOfClient =
                    error.number() == MySqlErrorCodes.OF_DRIVER || error.number() == MySqlErrorCodes.NO_CONNECTION;
            if (!hasLoginPlugin || !isOfClient) {
                throw e;
            }
            throw new SQLException(PluginFailures.describe(e, properties), error.state(), error.number());
        } catch (IllegalArgumentException | LinkageError | ServiceConfigurationError e) {
            throw MySqlError.ofSettings(PluginFailures.describe(e, properties)
                    + "; check the driver's options, and that the lib directory contains all jars for its plugins");
        } catch (RuntimeException e) {
            throw new SQLException(PluginFailures.describe(e, properties), "08001", MySqlErrorCodes.NO_CONNECTION);
        }
    }

    /** Returns the names of all options that the driver reads. */
    List<String> optionNames() {
        try {
            return Stream.of(load().getPropertyInfo(scheme + "localhost", new Properties()))
                    .map(option -> option.name)
                    .toList();
        } catch (SQLException e) {
            // If the driver can't be loaded, it reads no options.
            return List.of();
        }
    }

    Driver load() throws SQLException {
        try {
            return Class.forName(className)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw MySqlError.ofSettings(
                    "the driver " + className + " can't be loaded; put its jar into the plugin's lib directory");
        }
    }
}
