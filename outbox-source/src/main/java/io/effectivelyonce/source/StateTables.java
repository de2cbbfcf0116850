package io.effectivelyonce.source;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The source's two tables in the schema of the outbox. One names the connector that owns each outbox. The other has the keys of each batch
 * from before it is sent until it is marked, so that the offset in Kafka tells the next task which rows to mark. Each batch has its own
 * row, so a task that was replaced can't disturb its successor.
 */
final class StateTables {
    private final String outbox;
    private final String connector;
    private final TableName owners;
    private final TableName batches;

    StateTables(OutboxTable table, String connector) {
        this.outbox = table.name().parts().get(1);
        this.connector = connector;
        this.owners = new TableName(List.of(table.schema(), "outbox_source_owners"));
        this.batches = new TableName(List.of(table.schema(), "outbox_source_batches"));
    }

    private String definition() {
        return "CREATE TABLE IF NOT EXISTS " + owners.sql() + " (outbox text PRIMARY KEY, connector text NOT NULL);"
                + " CREATE TABLE IF NOT EXISTS " + batches.sql() + " (id text PRIMARY KEY, outbox text NOT NULL,"
                + " keys text[] NOT NULL, read_at timestamptz NOT NULL DEFAULT now())";
    }

    private boolean exist(Connection connection) throws SQLException {
        return Catalog.exists(connection, owners) && Catalog.exists(connection, batches);
    }

    /** Why this connector can't use the tables; empty if it can. */
    Optional<String> problem(Connection connection) throws SQLException {
        if (!exist(connection)) {
            return Catalog.creationProblem(
                    connection, Catalog.exists(connection, owners) ? batches : owners, "table", definition());
        }
        String granted = """
                SELECT bool_and(has_table_privilege(name, privilege))
                FROM unnest(ARRAY[?, ?]::text[]) name, unnest('{SELECT,INSERT,DELETE}'::text[]) privilege""";
        return Catalog.isTrue(connection, granted, owners.sql(), batches.sql())
                ? otherOwner(connection)
                : Optional.of("grant the role SELECT, INSERT and DELETE on " + owners + " and " + batches);
    }

    /** Creates missing tables, in a transaction of its own. */
    void create(Connection connection) throws SQLException {
        if (!exist(connection)) {
            Catalog.create(connection, owners, definition());
        }
    }

    /** Becomes the owner of an outbox that has none, and throws {@link OptionException} if it has another. */
    void own(Connection connection) throws SQLException {
        Sql.execute(
                connection,
                "INSERT INTO " + owners.sql() + " (outbox, connector) VALUES (?, ?) ON CONFLICT DO NOTHING",
                outbox,
                connector);
        Optional<String> other = otherOwner(connection);
        if (other.isPresent()) {
            throw new OptionException(SourceOptions.TABLE, other.get());
        }
    }

    private Optional<String> otherOwner(Connection connection) throws SQLException {
        return Sql.query(
                        connection,
                        "SELECT connector, quote_literal(outbox) FROM " + owners.sql()
                                + " WHERE outbox = ? AND connector <> ?",
                        row -> "connector " + row.getString(1) + " publishes " + outbox
                                + ", and two would each get a part of the events. If it is gone, run: DELETE FROM "
                                + owners.sql() + " WHERE outbox = " + row.getString(2),
                        outbox,
                        connector)
                .stream()
                .findFirst();
    }

    /** Stores the keys of a batch, if this connector still owns the outbox. */
    void add(Connection connection, Batch batch) throws SQLException {
        String[][] keys =
                batch.keys().stream().map(key -> key.toArray(String[]::new)).toArray(String[][]::new);
        String insert = "INSERT INTO " + batches.sql() + " (id, outbox, keys) SELECT ?, outbox, ? FROM " + owners.sql()
                + " WHERE outbox = ? AND connector = ?";
        if (Sql.execute(connection, insert, batch.id(), keys, outbox, connector) == 0) {
            throw new OptionException(
                    SourceOptions.TABLE,
                    owners + " no longer names this connector for " + outbox
                            + "; restart the task if no other connector has taken over");
        }
    }

    void remove(Connection connection, String batch) throws SQLException {
        Sql.execute(connection, "DELETE FROM " + batches.sql() + " WHERE id = ? AND outbox = ?", batch, outbox);
    }

    /** The keys that an offset stands for; none if its batch is marked already. */
    List<List<String>> keys(Connection connection, BatchOffset offset) throws SQLException {
        return Sql.query(
                        connection,
                        "SELECT keys FROM " + batches.sql() + " WHERE id = ? AND outbox = ?",
                        row -> (String[][]) row.getArray(1).getArray(),
                        offset.batch(),
                        outbox)
                .stream()
                .flatMap(Stream::of)
                .limit(offset.rows())
                .map(Arrays::asList)
                .toList();
    }

    /** Removes the batches that crashed tasks have read but never committed. */
    void removeAbandoned(Connection connection) throws SQLException {
        Sql.execute(
                connection,
                "DELETE FROM " + batches.sql() + " WHERE outbox = ? AND read_at < now() - interval '1 day'",
                outbox);
    }
}
