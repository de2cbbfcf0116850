package io.effectivelyonce.database;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.config.types.Password;

/**
 * The settings of a connection to a database.
 *
 * @param url the JDBC URL, without credentials
 * @param user the role; empty for the driver's default
 * @param password the role's password; empty if the server needs none
 * @param driver further properties for the driver
 * @param applicationName the name that the server shows for the session
 * @param timeoutSeconds replaces the driver's timeouts
 * @param severalStatements whether one message may have several statements, which MySQL rejects by default
 * @param readsOnly whether the session is read-only, so that a replica can serve it
 */
public record ConnectionConfig(
        String url,
        Optional<String> user,
        Optional<Password> password,
        Map<String, String> driver,
        String applicationName,
        OptionalInt timeoutSeconds,
        boolean severalStatements,
        boolean readsOnly) {

    public ConnectionConfig(
            String url,
            Optional<String> user,
            Optional<Password> password,
            Map<String, String> driver,
            String applicationName) {
        this(url, user, password, driver, applicationName, OptionalInt.empty(), false, false);
    }

    public Database database() {
        return Database.of(url);
    }

    public DatabaseKind kind() {
        return database().kind();
    }

    public boolean hasPassword() {
        return password.isPresent() && !password.get().value().isEmpty();
    }

    /** Returns a copy whose timeouts all have this length, for a check that must end quickly. */
    public ConnectionConfig within(int seconds) {
        return new ConnectionConfig(
                url, user, password, driver, applicationName, OptionalInt.of(seconds), severalStatements, readsOnly);
    }

    public ConnectionConfig withSeveralStatements() {
        return new ConnectionConfig(url, user, password, driver, applicationName, timeoutSeconds, true, readsOnly);
    }

    /** Returns a copy for a session that only reads, which a read-only replica can serve. */
    public ConnectionConfig forReading() {
        return new ConnectionConfig(
                url, user, password, driver, applicationName, timeoutSeconds, severalStatements, true);
    }

    /** Leaves out the password, so that the result can be logged. */
    @Override
    public String toString() {
        return "connection as " + user.orElse("the default user");
    }
}
