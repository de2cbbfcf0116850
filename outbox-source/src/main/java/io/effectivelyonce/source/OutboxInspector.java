package io.effectivelyonce.source;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Advice;
import io.effectivelyonce.source.table.LeftAlone;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxRowState;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.Row;
import io.effectivelyonce.source.table.RowSearch;
import io.effectivelyonce.source.table.StateTables.StatusRow;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.connect.source.SourceRecord;

/** Provides the CLI with read-only access to the outbox of a connector configuration. */
public final class OutboxInspector implements AutoCloseable {
    /**
     * A stalled task renews the status row of its stall more often, so an older row is that of a task that has ended.
     */
    private static final Duration MAX_STALL_ROW_AGE = StallWatcher.PATIENCE.multipliedBy(5);

    /** The time that the watcher needs for a look. */
    private static final Duration LOOK = Duration.ofSeconds(4);

    /**
     * A row of the outbox.
     *
     * @param id the text of its event ID; bytes as a UUID or as hexadecimal digits
     * @param record the change event that the connector's transforms get
     */
    public record Entry(String id, OutboxRowState state, SourceRecord record) {}

    private final SourceConfig config;
    private final OutboxConnection database;

    private OutboxInspector(SourceConfig config) {
        this.config = config;
        this.database = new OutboxConnection(
                config,
                () -> ConnectionFactory.connectThroughPooler(config.connection().within(ServerCheck.STEP_SECONDS)));
    }

    /** It connects at the first question. */
    public static OutboxInspector open(Map<String, String> props) {
        return new OutboxInspector(SourceConfig.of(props));
    }

    public Optional<RouterOptions> router() {
        return config.router();
    }

    public OutboxStatus status() throws SQLException {
        return database.run((connection, outbox) -> {
            OutboxTable<?> table = outbox.table();
            Advice advisor = new Advice(outbox, Dialects.of(config), config);
            // Without a published value or a condition, the count would read the whole table every time, for a
            // mistake that validation has named.
            Optional<LeftAlone> leftAlone =
                    table.published().areChosen() ? advisor.leftAlone(connection) : Optional.empty();
            List<String> advice = Stream.concat(
                            leftAlone.map(LeftAlone::text).stream(), advisor.warnings(connection).stream())
                    .toList();
            return Sql.query(
                            connection,
                            "SELECT count(*), max(" + table.ageMs() + ") FROM "
                                    + table.name().sql() + " WHERE "
                                    + table.rows().waiting(),
                            row -> new OutboxStatus(
                                    table.name().toString(),
                                    row.getLong(1),
                                    Row.readAge(row, 2).stream()
                                            .mapToObj(Duration::ofMillis)
                                            .findFirst(),
                                    leftAlone,
                                    advice))
                    .get(0);
        });
    }

    /** The key of the row that is published next. */
    public Optional<List<String>> next() throws SQLException {
        return database.run(
                (connection, outbox) -> outbox.read(connection, events(outbox).rowSchema(), 1).stream()
                        .findFirst()
                        .map(Row::key));
    }

    public boolean isPending(List<String> key) throws SQLException {
        return database.run((connection, outbox) ->
                !outbox.updater().pending(connection, List.of(key)).isEmpty());
    }

    /** What holds up the running task, if it has stored a status row that says so. */
    public Optional<Stall> stall() throws SQLException {
        return Stall.of(database.run(
                (connection, outbox) -> outbox.state().read(connection, StatusRow.STALL, MAX_STALL_ROW_AGE)));
    }

    /** Why a task of this connector couldn't use the source's own tables. */
    public Optional<String> problem() throws SQLException {
        return database.run((connection, outbox) -> outbox.state().problem(connection));
    }

    /** Within this time a running task either publishes the next row or stores why it can't. */
    public Duration reactionTime() {
        return config.interval().multipliedBy(2).plus(StallWatcher.PATIENCE).plus(LOOK);
    }

    /** Passes the rows with these event IDs to the consumer, in primary key order. No transaction is open meanwhile. */
    public void withIds(Collection<String> ids, Consumer<Entry> consumer) throws SQLException {
        search(table -> RowSearch.oneOf(table.column(idColumn()), ids), consumer);
    }

    /**
     * The same for the rows with this record key. Where that is a field of a JSON column, they are all rows that have
     * the text there.
     */
    public void withKey(String key, Consumer<Entry> consumer) throws SQLException {
        String path =
                config.router().map(router -> router.column(RouterOptions.KEY)).orElse("");
        search(
                table -> table.column(path).isPresent()
                        ? RowSearch.oneOf(table.column(path), List.of(key))
                        : RowSearch.containing(table.column(path.split("\\.", 2)[0]), key),
                consumer);
    }

    private void search(Function<OutboxTable<?>, RowSearch> choice, Consumer<Entry> consumer) throws SQLException {
        RowSearch search = database.run((connection, outbox) -> choice.apply(outbox.table()));
        List<Entry> page;
        do {
            page = database.run((connection, outbox) -> {
                ChangeEvents events = events(outbox);
                return search.next(connection, outbox.table(), events.rowSchema()).stream()
                        .map(row -> entry(row, events))
                        .toList();
            });
            page.forEach(consumer);
        } while (!search.hasEnded());
    }

    private Entry entry(RowSearch.Found row, ChangeEvents events) {
        Object id = row.values().schema().field(idColumn()) == null
                ? String.join(",", row.key())
                : row.values().get(idColumn());
        return new Entry(text(id), row.state(), events.of(row.values()));
    }

    private static String text(Object id) {
        if (id instanceof ByteBuffer bytes) {
            return bytes.remaining() == 2 * Long.BYTES
                    ? new UUID(bytes.getLong(0), bytes.getLong(Long.BYTES)).toString()
                    : HexFormat.of().formatHex(ConnectValues.bytes(bytes));
        }
        return Objects.toString(id, "");
    }

    private String idColumn() {
        return config.router().map(router -> router.column(RouterOptions.ID)).orElse("id");
    }

    private ChangeEvents events(Outbox outbox) {
        return new ChangeEvents(config.name(), outbox);
    }

    @Override
    public void close() {
        database.close();
    }
}
