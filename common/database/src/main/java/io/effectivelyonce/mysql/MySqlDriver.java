package io.effectivelyonce.mysql;

import io.effectivelyonce.database.WatchedSocketFactory;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.stream.Stream;

/** The two drivers. They are loaded by name, so that the user can add, replace or remove their jars. */
enum MySqlDriver {
    MARIADB("org.mariadb.jdbc.", "Driver") {
        @Override
        Connection connect(String host, String database, TlsMode tls, Properties properties) throws SQLException {
            properties.putIfAbsent("socketFactory", WatchedSocketFactory.class.getName());
            properties.setProperty("database", database);
            properties.setProperty("allowLocalInfile", "false");
            // the bulk protocol reports no count for each row
            properties.setProperty("useBulkStmts", "false");
            properties.setProperty("useBulkStmtsForInserts", "false");
            properties.setProperty("sslMode", (tls == TlsMode.PREFERRED ? TlsMode.REQUIRED : tls).inMariaDb);
            try {
                return load().connect("jdbc:mariadb://" + host, properties);
            } catch (SQLException e) {
                // this driver has no mode that leaves TLS to the server
                if (tls == TlsMode.PREFERRED && String.valueOf(e.getMessage()).contains(NO_TLS)) {
                    return connect(host, database, TlsMode.DISABLED, properties);
                }
                throw e;
            }
        }
    },
    ORACLE("com.mysql.cj.", "jdbc.NonRegisteringDriver") {
        @Override
        Connection connect(String host, String database, TlsMode tls, Properties properties) throws SQLException {
            properties.setProperty("dbname", database);
            properties.setProperty("sslMode", tls.name());
            properties.setProperty("characterEncoding", "UTF-8");
            properties.setProperty("connectionTimeZone", "UTC");
            properties.setProperty("continueBatchOnError", "false");
            return load().connect("jdbc:mysql://" + host, properties);
        }
    };

    /** What MariaDB's driver says about a server without TLS. */
    private static final String NO_TLS = "ssl not enabled in the server";

    private final String packagePrefix;
    private final String className;

    MySqlDriver(String packagePrefix, String name) {
        this.packagePrefix = packagePrefix;
        this.className = packagePrefix + name;
    }

    /** Oracle's for {@code jdbc:mysql:} if the user has supplied it, otherwise the one that is shipped. */
    static MySqlDriver of(String url) {
        return !MySqlUrl.isForMariaDb(url) && ORACLE.isPresent() ? ORACLE : MARIADB;
    }

    /** The drivers throw the plain exceptions of {@code java.sql}, so only the stack shows where one comes from. */
    static boolean hasThrown(SQLException thrown) {
        return Stream.of(thrown.getStackTrace())
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> name.startsWith(MARIADB.packagePrefix) || name.startsWith(ORACLE.packagePrefix));
    }

    /** Connects to one host, so that the driver never moves to another by itself. Adds the driver's own settings to the properties. */
    abstract Connection connect(String host, String database, TlsMode tls, Properties properties) throws SQLException;

    private boolean isPresent() {
        return MySqlDriver.class.getResource("/" + className.replace('.', '/') + ".class") != null;
    }

    Driver load() throws SQLException {
        try {
            return Class.forName(className)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw MySqlError.ofSettings(
                    "the driver " + className + " can't be loaded; put its jar into the plugin's folder lib");
        }
    }
}
