package io.effectivelyonce.mysql;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.config.types.Password;

/**
 * Inserts a duplicate in a class loader like that of a fresh archive: without Oracle's driver, and before any other use
 * of MariaDB's.
 */
public record ShippedDriverProbe(String url, String user, String password) implements Callable<String> {
    private static final List<String> ONE_CLASS_OF_EACH_JAR = List.of(
            ShippedDriverProbe.class.getName(),
            ConnectionConfig.class.getName(),
            ServerCheck.class.getName(),
            Password.class.getName(),
            "org.mariadb.jdbc.Driver",
            "org.postgresql.Driver",
            "org.slf4j.Logger",
            "org.slf4j.simple.SimpleLogger");

    public static void main(String[] arguments) {
        System.out.println(new ShippedDriverProbe(arguments[0], arguments[1], arguments[2]).call());
    }

    /** The error's message and all that was logged. */
    String output() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String name : ONE_CLASS_OF_EACH_JAR) {
            jars.add(Class.forName(name).getProtectionDomain().getCodeSource().getLocation());
        }
        PrintStream original = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (URLClassLoader plugin =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Callable<?> copy = (Callable<?>)
                    plugin.loadClass(getClass().getName()).getConstructors()[0].newInstance(url, user, password);
            return copy.call() + log.toString(StandardCharsets.UTF_8);
        } finally {
            System.setErr(original);
        }
    }

    @Override
    public String call() {
        ConnectionConfig config =
                new ConnectionConfig(url, Optional.of(user), Optional.of(new Password(password)), Map.of(), "test");
        try (Connection connection = ConnectionFactory.connect(config)) {
            Sql.run(connection, "INSERT INTO items (id, name) VALUES (2, 'Private')");
            return "inserted";
        } catch (SQLException e) {
            return SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "inserting", e)
                    .getMessage();
        }
    }
}
