package io.effectivelyonce.postgres;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.config.types.Password;
import org.postgresql.PGProperty;

/**
 * How to reach the database.
 *
 * @param url the JDBC URL, without credentials
 * @param user the role; empty for the driver's default
 * @param password the role's password; empty if the server needs none
 * @param driver further properties for the driver
 * @param applicationName the name that the server shows in {@code pg_stat_activity}
 */
public record ConnectionConfig(
        String url,
        Optional<String> user,
        Optional<Password> password,
        Map<String, String> driver,
        String applicationName) {

    /** A server that no longer responds must not block the task for longer than its transactions may take. */
    private static final Map<PGProperty, String> DEFAULTS = Map.of(
            PGProperty.CONNECT_TIMEOUT, "10",
            PGProperty.LOGIN_TIMEOUT, "30",
            PGProperty.SOCKET_TIMEOUT, "90",
            PGProperty.TCP_KEEP_ALIVE, "true",
            PGProperty.BINARY_TRANSFER_ENABLE, UuidArray.ENABLED);

    /**
     * Properties for the driver. The user's settings take precedence, except that the server's detail lines are always left out, because
     * they quote rows.
     */
    public Properties properties() {
        Properties properties = new Properties();
        DEFAULTS.forEach((property, value) -> properties.setProperty(property.getName(), value));
        PGProperty.APPLICATION_NAME.set(properties, applicationName);
        driver.forEach(properties::setProperty);
        PGProperty.LOG_SERVER_ERROR_DETAIL.set(properties, false);
        user.ifPresent(name -> PGProperty.USER.set(properties, name));
        password.ifPresent(secret -> PGProperty.PASSWORD.set(properties, secret.value()));
        return properties;
    }

    public boolean hasPassword() {
        return password.isPresent() && !password.get().value().isEmpty();
    }

    /** The same database with short timeouts, for a quick check. */
    public ConnectionConfig within(int seconds) {
        Map<String, String> properties = new HashMap<>(driver);
        properties.put(PGProperty.CONNECT_TIMEOUT.getName(), Integer.toString(seconds));
        properties.put(PGProperty.LOGIN_TIMEOUT.getName(), Integer.toString(seconds));
        properties.put(PGProperty.SOCKET_TIMEOUT.getName(), Integer.toString(seconds));
        return new ConnectionConfig(url, user, password, properties, applicationName);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "connection as " + user.orElse("the default user");
    }
}
