package io.effectivelyonce.delivery.config;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.types.Password;

/**
 * The table that records requests and their results.
 *
 * @param name with or without a schema, as it was configured
 * @param create whether to create it if it is missing
 * @param consumer the name under which events are recorded
 * @param url JDBC URL of the database
 * @param user empty for the driver's default
 * @param password empty if there is none
 * @param responseFields the parts of a successful response that are stored
 * @param resendsRejected whether a rejected request is sent again when its record is read again
 */
public record DeliveryTableConfig(
        String name,
        boolean create,
        String consumer,
        String url,
        String user,
        String password,
        List<String> responseFields,
        boolean resendsRejected) {

    public Database database() {
        return Database.of(url);
    }

    public TableName tableName() {
        return database().tableName(name);
    }

    /** How to connect to its database. */
    public ConnectionConfig connection(String application) {
        return new ConnectionConfig(
                url,
                Optional.of(user).filter(name -> !name.isEmpty()),
                Optional.of(new Password(password)),
                Map.of(),
                application);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "delivery table " + name;
    }
}
