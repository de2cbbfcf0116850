package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/** Prepares the delivery table for a new sink that starts mid-topic, at offsets set by an operator. */
public final class LateStart {
    private static final int CONNECT_SECONDS = 5;

    /** The row of stored options with this key, which no topic can have, only keeps the table from being empty. */
    private static final String NO_TOPIC = "(offsets set)";

    private LateStart() {}

    /** Creates the table if that is allowed, and inserts a row, because a task treats an empty table as lost state. */
    public static void prepare(DeliveryTableConfig config, String application) {
        DeliveryTable table = DeliveryTable.of(config);
        try (Connection connection = ConnectionFactory.connectThroughPooler(
                config.connection(application).within(CONNECT_SECONDS))) {
            table.create(connection);
            if (!table.hasRows(connection)) {
                connection.setAutoCommit(false);
                new OptionRows(connection, table).replace(NO_TOPIC, Optional.empty(), "");
            }
        } catch (SQLException e) {
            throw new ConnectException(
                    SqlStateClassifier.beforeAnyRecord(config.database().kind(), "preparing " + table, e)
                            .getMessage());
        }
    }
}
