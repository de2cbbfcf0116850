package io.effectivelyonce.source.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The source's two state tables, which are in the outbox's schema. They contain four kinds of rows:
 *
 * <pre>
 * outbox_source_owners   outbox             connector
 *   the owner            orders             order-outbox
 *   the takeover time    (takeover) orders  published_at=2026-01-31 12:00:00
 *
 * outbox_source_batches  id                 outbox  keys (lines of texts)
 *   a batch              its id             orders  [17, digest], [18, digest], ["", "id,payload"]
 *   a status row         a hash of its kind orders  [its texts]
 * </pre>
 *
 * <p>The owner is the only connector that may publish the outbox. A batch is stored from before it is sent until its
 * rows are marked as published, so that the offset in Kafka tells the next task which rows are left. Each batch has a
 * separate row, so a task that was replaced can't disturb its successor.
 *
 * <p>The takeover is the moment from which only this source writes the published column, so that older values are
 * another relay's. A digest is a hash of an outbox row, which shows whether its key still belongs to the same event.
 * The last line of a batch has an empty key, and lists the columns of the digests. The batches' column {@code read_at}
 * has the time of the insert.
 */
public abstract class StateTables extends PluginTable {
    /** The kinds of message that a task leaves in the table. The stored IDs are made of these names. */
    public enum StatusRow {
        /** Tells the CLI why the task makes no progress. */
        STALL,
        /** Tells the connector that the task needs a new producer. */
        RESTART
    }

    protected final String outbox;
    protected final String connector;
    protected final TableName owners;
    protected final TableName batches;
    private final TableName outboxTable;
    private final int keyColumns;

    protected StateTables(OutboxTable<?> table, SourceConfig config) {
        super(config.connection().database(), "table", beside(table, "outbox_source_owners"), Optional.empty());
        this.outbox = table.simpleName();
        this.outboxTable = table.name();
        this.keyColumns = table.key().size();
        this.connector = config.name();
        // The superclass keeps the table that it was given above as its name.
        this.owners = name;
        this.batches = beside(table, "outbox_source_batches");
    }

    private static TableName beside(OutboxTable<?> table, String name) {
        return new TableName(List.of(table.schema(), name), table.name().syntax());
    }

    @Override
    protected List<TableName> parts() {
        return List.of(owners, batches);
    }

    /** Adds a row to the owners, unless there is one with this key, and returns the number of new rows. */
    protected abstract int insertOwner(Connection connection, String key, String value) throws SQLException;

    /** Formats a string as an SQL literal. */
    protected abstract String literal(Connection connection, String text) throws SQLException;

    /** Other tables that show some of the same rows. */
    protected List<TableName> overlapping(Connection connection) throws SQLException {
        return List.of();
    }

    /** Encodes the lines of a batch or a status row as the value of the column {@code keys}. */
    protected abstract Object encode(List<List<String>> keys);

    /** Decodes the lines from the first column of a result. */
    protected abstract List<List<String>> decode(ResultSet row) throws SQLException;

    /** Why this connector can't use the tables; empty if it can. */
    public Optional<String> problem(Connection connection) throws SQLException {
        // If the tables exist, the second check looks for overlapping owners, through defect().
        return Check.first(
                () -> exists(connection) ? Optional.empty() : overlappingOwnerProblem(connection),
                () -> problem(connection, Traces.NONE));
    }

    /** Returns why the existing tables can't be used: a missing privilege, or another owner. */
    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        if (!exists(connection)) {
            return Optional.empty();
        }
        Grants grants = new Grants(connection, database);
        grants.tryStateTable(owners);
        grants.tryStateTable(batches);
        return Check.first(grants::problem, () -> otherOwnerProblem(connection));
    }

    @Override
    protected String creationByHand(Connection connection) throws SQLException {
        StringJoiner statements = new StringJoiner("; ").add(definition());
        for (TableName table : parts()) {
            statements.add(new Grants(connection, database).statement("SELECT, INSERT, DELETE", table.sql()));
        }
        return statements.toString();
    }

    /** Whether a task of this connector has taken the outbox before. */
    public boolean isOwner(Connection connection) throws SQLException {
        String query = "SELECT connector FROM " + owners.sql() + " WHERE outbox = ? AND connector = ?";
        return exists(connection)
                && Sql.text(connection, query, outbox, connector).isPresent();
    }

    /**
     * Becomes the owner of an outbox that has none, and returns whether it had none. Throws {@link OptionException} if
     * it has another.
     */
    public boolean takeOwnership(Connection connection) throws SQLException {
        boolean hadNoOwner = insertOwner(connection, outbox, connector) > 0;
        Optional<String> other = otherOwnerProblem(connection);
        if (other.isPresent()) {
            throw new OptionException(SourceOptions.TABLE, other.get());
        }
        if (hadNoOwner) {
            // Another relay may have set rows as published while the outbox had no owner.
            forgetTakeover(connection);
        }
        return hadNoOwner;
    }

    /**
     * The time after which the values in this column are the source's own, as a constant in SQL; empty before the first
     * task has run.
     */
    public Optional<String> takeoverTime(Connection connection, Column publishedColumn) throws SQLException {
        if (!isOwner(connection)) {
            return Optional.empty();
        }
        String prefix = publishedColumn.name() + "=";
        Optional<String> time = Sql.text(
                        connection, "SELECT connector FROM " + owners.sql() + " WHERE outbox = ?", takeoverKey())
                .filter(stored -> stored.startsWith(prefix))
                .map(stored -> stored.substring(prefix.length()));
        return time.isEmpty() ? time : Optional.of(literal(connection, time.get()));
    }

    /**
     * Stores the present time as that of the takeover, unless one is stored.
     *
     * @param localTimes whether to look for times that another relay has written in a time zone ahead of UTC, and to
     *     take the last of them
     */
    public void storeTakeoverTime(Connection connection, Column publishedColumn, boolean localTimes)
            throws SQLException {
        if (takeoverTime(connection, publishedColumn).isPresent()) {
            return;
        }
        // A local time ahead of UTC looks like the future. A time from tomorrow on, such as the year 9999, means unset.
        String time = localTimes
                ? "coalesce((SELECT max(%1$s) FROM %2$s WHERE %1$s > current_timestamp(6) AND %1$s%3$s), current_timestamp(6))"
                        .formatted(publishedColumn.sql(), outboxTable.sql(), PublishedRows.BEFORE_TOMORROW)
                : "current_timestamp(6)";
        // The concat() makes the server format the time, so that no time zone of the driver is involved.
        String text = Sql.text(connection, "SELECT concat(" + time + ")").orElseThrow();
        // A stored time may belong to another published column.
        forgetTakeover(connection);
        insertOwner(connection, takeoverKey(), publishedColumn.name() + "=" + text);
    }

    private void forgetTakeover(Connection connection) throws SQLException {
        Sql.execute(connection, "DELETE FROM " + owners.sql() + " WHERE outbox = ?", takeoverKey());
    }

    private String takeoverKey() {
        return "(takeover) " + outbox;
    }

    private Optional<String> otherOwnerProblem(Connection connection) throws SQLException {
        Optional<String> other = otherOwnerProblem(connection, owners, outbox);
        return other.isPresent() ? other : overlappingOwnerProblem(connection);
    }

    private Optional<String> overlappingOwnerProblem(Connection connection) throws SQLException {
        for (TableName table : overlapping(connection)) {
            String schema = table.parts().get(0);
            String simpleName = table.parts().get(1);
            TableName ownersInThatSchema =
                    new TableName(List.of(schema, owners.parts().get(1)), database.identifiers());
            Optional<String> other = otherOwnerProblem(connection, ownersInThatSchema, simpleName);
            if (other.isPresent()) {
                return other;
            }
        }
        return Optional.empty();
    }

    private Optional<String> otherOwnerProblem(Connection connection, TableName ownersTable, String table)
            throws SQLException {
        Optional<String> other = Sql.text(
                connection,
                "SELECT connector FROM " + ownersTable.sql() + " WHERE outbox = ? AND connector <> ?",
                table,
                connector);
        if (other.isEmpty()) {
            return other;
        }
        return Optional.of(PrintedSql.of("connector " + other.get() + " publishes " + table
                + (table.equals(outbox) ? "" : ", which shares rows with " + outbox)
                + ", and two would each get a part of the events. If it is gone, run: DELETE FROM " + ownersTable.sql()
                + " WHERE outbox = " + PrintedSql.literal(ownersTable.syntax(), table)));
    }

    /**
     * Stores the rows of a batch: for each a line with its key and digest, and then a line with the columns of the
     * digests.
     */
    public void add(Connection connection, String batch, ReadRows rows) throws SQLException {
        List<List<String>> lines = new ArrayList<>();
        rows.ids().forEach(id -> lines.add(line(id.key(), id.digest())));
        lines.add(line(
                Collections.nCopies(keyColumns, ""),
                rows.columns().stream()
                        .map(name -> URLEncoder.encode(name, UTF_8))
                        .collect(joining(","))));
        if (!insert(connection, batch, lines)) {
            throw new OptionException(
                    SourceOptions.TABLE,
                    owners + " no longer names this connector for " + outbox
                            + "; restart the task if no other connector has taken over");
        }
    }

    private static List<String> line(List<String> key, String last) {
        return Stream.concat(key.stream(), Stream.of(last)).toList();
    }

    /** Inserts nothing unless this connector is still the owner of the outbox. */
    private boolean insert(Connection connection, String id, List<List<String>> lines) throws SQLException {
        String insert = "INSERT INTO " + batches.sql() + " (id, outbox, " + keysColumn() + ") SELECT ?, outbox, ? FROM "
                + owners.sql() + " WHERE outbox = ? AND connector = ?";
        return Sql.execute(connection, insert, id, encode(lines), outbox, connector) > 0;
    }

    /** Returns whether the batch was there. */
    public boolean remove(Connection connection, String batch) throws SQLException {
        return Sql.execute(connection, "DELETE FROM " + batches.sql() + " WHERE id = ? AND outbox = ?", batch, outbox)
                > 0;
    }

    /**
     * The rows of a batch; none if they are marked as published already, or if the table has got another primary key.
     */
    public ReadRows rows(Connection connection, String batch) throws SQLException {
        List<List<String>> lines = lines(connection, batch, /* condition= */ "true");
        List<String> last = lines.isEmpty() ? List.of() : lines.get(lines.size() - 1);
        if (isKeysOnlyFormat(last)) {
            return new ReadRows(
                    List.of(),
                    lines.stream()
                            .map(key -> new ReadRows.Id(key, /* digest= */ "", /* transactionId= */ ""))
                            .toList());
        }
        if (lacksColumnsLine(last)) {
            return ReadRows.NONE;
        }
        return new ReadRows(
                Stream.of(last.get(keyColumns).split(",", -1))
                        .map(name -> URLDecoder.decode(name, UTF_8))
                        .toList(),
                lines.subList(0, lines.size() - 1).stream()
                        .map(line -> new ReadRows.Id(
                                line.subList(0, keyColumns), line.get(keyColumns), /* transactionId= */ ""))
                        .toList());
    }

    /** Early releases stored only the keys of a batch, without digests and without a line for their columns. */
    private boolean isKeysOnlyFormat(List<String> lastLine) {
        return lastLine.size() == keyColumns;
    }

    /** The line with the columns of the digests has an empty text for each column of the present primary key. */
    private boolean lacksColumnsLine(List<String> lastLine) {
        return lastLine.size() != keyColumns + 1 || !lastLine.get(0).isEmpty();
    }

    private List<List<String>> lines(Connection connection, String id, String condition) throws SQLException {
        String query =
                "SELECT " + keysColumn() + " FROM " + batches.sql() + " WHERE id = ? AND outbox = ? AND " + condition;
        return Sql.query(connection, query, this::decode, id, outbox).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Replaces a status row, or removes it if there are no strings. */
    public void write(Connection connection, StatusRow statusRow, List<String> texts) throws SQLException {
        remove(connection, id(statusRow));
        if (!texts.isEmpty()) {
            insert(connection, id(statusRow), List.of(texts));
        }
    }

    /** The strings of a status row that was written within this time; none if there is no such row. */
    public List<String> read(Connection connection, StatusRow statusRow, Duration within) throws SQLException {
        if (!database.exists(connection, batches)) {
            return List.of();
        }
        return lines(connection, id(statusRow), "read_at > now() - interval '" + within.toSeconds() + "' second")
                .stream()
                .findFirst()
                .orElse(List.of());
    }

    private String id(StatusRow statusRow) {
        return UUID.nameUUIDFromBytes((statusRow + " " + outbox).getBytes(UTF_8))
                .toString();
    }

    private String keysColumn() {
        return database.identifiers().quoted("keys");
    }

    /** Removes the batches that crashed tasks have read but never committed. */
    public void removeAbandoned(Connection connection) throws SQLException {
        Sql.execute(
                connection,
                "DELETE FROM " + batches.sql() + " WHERE outbox = ? AND read_at < now() - interval '1' day",
                outbox);
    }
}
