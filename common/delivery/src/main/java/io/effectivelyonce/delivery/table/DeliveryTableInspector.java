package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Reads and changes the rows of one consumer in the delivery table on behalf of the CLI. */
public final class DeliveryTableInspector implements DedupeTable, RequestsInDoubt, AutoCloseable {

    /**
     * Finds the requests of which it is unknown whether they were processed. In all statements here, {@link #withTable}
     * puts the table into the first slot, and the seconds of {@link #beyondLease} into the second.
     */
    private static final String IN_DOUBT =
            "(status = 'unknown' OR (status = 'sending' AND lease_until < current_timestamp(6) - interval '%2$s' second))";

    /** The driver and the CLI need up to 500 bytes for each listed request, so this many take half of the heap. */
    private static final long MAX_IN_DOUBT = Runtime.getRuntime().maxMemory() / 1_000;

    private static final String FIND = "SELECT event_id, status, updated_at FROM %s WHERE ";
    private static final String ANY_ROW = "SELECT 1 FROM %s WHERE consumer = ? LIMIT 1";
    private static final String LIST_IN_DOUBT =
            "SELECT event_id, attempt, coalesce(in_doubt_since, updated_at) FROM %s WHERE consumer = ? AND " + IN_DOUBT
                    + " ORDER BY 3, 1 LIMIT " + (MAX_IN_DOUBT + 1);
    private static final String BODY = "SELECT coalesce(request, '') FROM %s WHERE consumer = ? AND event_id = ?";

    /** Ends an UPDATE so that it changes nothing if a task has made another attempt since the request was listed. */
    private static final String OF_ATTEMPT =
            ", updated_at = current_timestamp(6) WHERE consumer = ? AND event_id = ? AND attempt = ? AND " + IN_DOUBT;

    private static final String SET_SENT = "UPDATE %s SET status = 'sent', request = NULL" + OF_ATTEMPT;
    private static final String SET_NOT_DONE = "UPDATE %s SET status = 'not_done', in_doubt_since = NULL" + OF_ATTEMPT;

    private final DeliveryTableConfig config;
    private final OnDemandConnection database;
    private final TableRetention retention;
    private final AgeLimits limits;
    /** How long a request can still be on its way after its lease has ended. */
    private final Duration beyondLease;

    /** True once the table was found, after which it is not looked for again. */
    private boolean exists;

    /** @param sink the configuration of a sink that has a delivery table */
    public DeliveryTableInspector(DeliveryConfig sink) {
        this.config = sink.deliveryTable().orElseThrow();
        this.limits = sink.ageLimits();
        this.database = new OnDemandConnection(config.connection(sink.name()));
        this.retention = new TableRetention(config, limits);
        // With idempotency keys the lease covers only the start of a request, because a repeat would do no harm.
        this.beyondLease = sink.reliesOnKeys() ? sink.requestTimeout() : Duration.ZERO;
    }

    /** How far back the table reaches. */
    public static final class Coverage {
        private final AgeCheck ages;
        private final boolean hasRows;

        private Coverage(AgeCheck ages, boolean hasRows) {
            this.ages = ages;
            this.hasRows = hasRows;
        }

        /** Says what the table shows if the attempt's event has no row. */
        public Evidence withoutRow(DeliveryAttempt attempt) {
            Optional<ClaimResponse.TooOld> tooOld = ages.check(attempt);
            if (tooOld.isPresent()) {
                return Evidence.tooOld(tooOld.get().behavior(), tooOld.get().finding());
            }
            if (hasRows && attempt.recordTime().filter(ages.began()::isBefore).isPresent()) {
                return new Evidence(Finding.NOT_APPLIED, "it has no row in the delivery table");
            }
            return new Evidence(
                    Finding.UNCOVERED,
                    "it has no row in the delivery table, and is older than the table's rows",
                    hasRows ? Optional.of(ages.began()) : Optional.empty());
        }
    }

    @Override
    public String consumer() {
        return config.consumer();
    }

    @Override
    public Map<String, String> storedOptions() {
        return database.run(
                "reading the stored options",
                connection -> new OptionRows(connection, DeliveryTable.of(config)).readAll());
    }

    @Override
    public Map<String, Evidence> find(Collection<String> ids) {
        Map<String, Evidence> found = new HashMap<>();
        for (DeliveryTableSql.Keys keys : DeliveryTableSql.keys(config.consumer(), ids.stream())) {
            query(
                            FIND + keys.condition(),
                            keys.arguments(),
                            row -> Map.entry(DeliveryTableSql.text(row, 1), evidence(row)))
                    .forEach(each -> found.put(each.getKey(), each.getValue()));
        }
        return found;
    }

    private Evidence evidence(ResultSet row) throws SQLException {
        String status = row.getString(2);
        Evidence found = new Evidence(finding(status), status + " in " + config.name(), DeliveryTableSql.time(row, 3));
        return RequestStatus.of(status) == RequestStatus.REJECTED ? found.asRejected() : found;
    }

    private static Finding finding(String status) {
        return switch (RequestStatus.of(status)) {
            case SENT -> Finding.APPLIED;
            case SENDING, UNKNOWN -> Finding.IN_DOUBT;
            case NOT_DONE, REJECTED -> Finding.ABSENT;
        };
    }

    public Coverage coverage() {
        if (!exists()) {
            return new Coverage(new AgeCheck(limits, Instant.now(), Instant.MIN), false);
        }
        return new Coverage(
                database.run("reading " + config, retention::ageCheck),
                !query(ANY_ROW, List.of(config.consumer()), row -> true).isEmpty());
    }

    private boolean exists() {
        exists = exists
                || database.run(
                        "reading " + config, connection -> config.database().exists(connection, config.tableName()));
        return exists;
    }

    /** Records the event as sent, so that no task sends it. Creates the table if it is missing. */
    @Override
    public void dismiss(String id, SinkRecord record) {
        boolean prepared = exists();
        if (!database.run("using " + config, connection -> {
            if (!prepared) {
                DeliveryTable.of(config).prepare(connection, false, PluginTable.Traces.NONE);
            }
            return DeliveryTable.of(config).dismiss(connection, id);
        })) {
            throw new ConnectException(
                    "a task is sending event " + id + " at this moment; try again when the request has completed");
        }
    }

    @Override
    public List<Request> list() {
        List<Request> requests = query(
                LIST_IN_DOUBT,
                List.of(config.consumer()),
                row -> new Request(
                        DeliveryTableSql.text(row, 1),
                        row.getInt(2),
                        DeliveryTableSql.time(row, 3).orElseThrow()));
        if (requests.size() > MAX_IN_DOUBT) {
            throw new ConnectException("more than " + MAX_IN_DOUBT + " rows of " + config.tableName()
                    + " are in doubt, which is too many for the CLI's heap; raise it with -Xmx in JAVA_OPTS");
        }
        return requests;
    }

    @Override
    public String bodyOf(Request request) {
        return query(BODY, List.of(config.consumer(), request.eventId()), row -> DeliveryTableSql.text(row, 1)).stream()
                .findAny()
                .orElse("");
    }

    @Override
    public boolean decide(Request request, boolean done) {
        String sql = withTable(done ? SET_SENT : SET_NOT_DONE);
        List<Object> key = List.of(config.consumer(), request.eventId(), request.attempt());
        return database.run("using " + config, connection -> Sql.execute(connection, sql, key.toArray())) > 0;
    }

    private <T> List<T> query(String sql, List<String> arguments, Sql.RowReader<T> reader) {
        if (!exists()) {
            return List.of();
        }
        return database.run(
                "using " + config, connection -> Sql.query(connection, withTable(sql), reader, arguments.toArray()));
    }

    private String withTable(String sql) {
        return sql.formatted(config.tableName().sql(), beyondLease.toSeconds());
    }

    @Override
    public void close() {
        database.close();
    }
}
