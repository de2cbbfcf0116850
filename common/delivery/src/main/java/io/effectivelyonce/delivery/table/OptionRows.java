package io.effectivelyonce.delivery.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the {@link StoredOptions} in the delivery table, so that the role needs no additional privilege. Each topic's
 * row has the consumer {@code NAME (options)}, the topic as its event ID, and the encoded options as its request. Its
 * status is {@code not_done}, so that it counts neither as sent nor as in doubt.
 */
final class OptionRows implements StoredOptions.Store<SQLException> {
    private static final String KEY = " WHERE consumer = ? AND event_id = ?";

    private static final String INSERT = """
            INSERT INTO %s (request, consumer, event_id, status, attempt, claim, lease_until, updated_at)
            VALUES (?, ?, ?, 'not_done', 0, '00000000-0000-0000-0000-000000000000', current_timestamp(6), current_timestamp(6))
            %s""";

    private final Connection connection;
    private final DeliveryTable table;
    private final String name;
    private final String consumer;

    OptionRows(Connection connection, DeliveryTable table) {
        this.connection = connection;
        this.table = table;
        this.name = table.config.tableName().sql();
        this.consumer = table.config.consumer() + " (options)";
    }

    /**
     * Returns the encoded options of all topics, in the caller's transaction. The result is empty if there is no table.
     */
    Map<String, String> readAll() throws SQLException {
        Map<String, String> texts = new HashMap<>();
        if (table.exists(connection)) {
            Sql.forEach(
                    connection,
                    "SELECT event_id, coalesce(request, '') FROM " + name + " WHERE consumer = ?",
                    row -> texts.put(DeliveryTableSql.text(row, 1), DeliveryTableSql.text(row, 2)),
                    consumer);
        }
        return texts;
    }

    @Override
    public Optional<String> read(String topic) throws SQLException {
        String select = "SELECT coalesce(request, '') FROM " + name + KEY;
        Optional<String> text =
                Sql.query(connection, select, row -> DeliveryTableSql.text(row, 1), consumer, topic).stream()
                        .findFirst();
        connection.commit();
        return text;
    }

    @Override
    public void replace(String topic, Optional<String> found, String text) throws SQLException {
        if (found.isEmpty()) {
            String insert = INSERT.formatted(name, table.keepingRowsOf(table.config.tableName()));
            Sql.execute(connection, insert, text.getBytes(UTF_8), consumer, topic);
        } else {
            String update = "UPDATE " + name + " SET request = ?" + KEY + " AND coalesce(request, '') = ?";
            Sql.execute(
                    connection,
                    update,
                    text.getBytes(UTF_8),
                    consumer,
                    topic,
                    found.get().getBytes(UTF_8));
        }
        connection.commit();
    }
}
