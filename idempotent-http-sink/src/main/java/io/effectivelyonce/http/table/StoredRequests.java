package io.effectivelyonce.http.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.config.AgeLimits;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import io.effectivelyonce.sink.inspect.EventTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** The rows of a consumer in the delivery table, as an operator reads and changes them. */
public final class StoredRequests implements EventTable, RequestsInDoubt, AutoCloseable {
    private static final String IN_DOUBT = "(status = 'unknown' OR (status = 'sending' AND lease_until < now()))";
    private static final String FIND =
            "SELECT event_id, status, updated_at FROM %s WHERE consumer = ? AND event_id = ANY (?::text[])";
    private static final String LIST =
            "SELECT event_id, attempt, coalesce(in_doubt_since, updated_at), coalesce(request, '') FROM %s WHERE consumer = ? AND "
                    + IN_DOUBT + " ORDER BY 3, 1";
    private static final String OF_ATTEMPT =
            ", updated_at = now() WHERE consumer = ? AND event_id = ? AND attempt = ? AND " + IN_DOUBT;
    private static final String SENT = "UPDATE %s SET status = 'sent', request = NULL" + OF_ATTEMPT;
    private static final String NOT_DONE = "UPDATE %s SET status = 'not_done', in_doubt_since = NULL" + OF_ATTEMPT;
    private static final String DISMISS = """
            INSERT INTO %s AS known (consumer, event_id, status, attempt, claim, lease_until)
            VALUES (?, ?, 'sent', 0, gen_random_uuid(), now())
            ON CONFLICT (consumer, event_id) DO UPDATE SET status = 'sent', request = NULL, updated_at = now()
            WHERE known.status <> 'sending' OR known.lease_until < now()""";

    private interface Reading<T> {
        T from(PreparedStatement executed) throws SQLException;
    }

    private final DeliveryTableConfig config;
    private final OnDemandConnection database;
    private final TableRetention retention;

    public StoredRequests(DeliveryTableConfig config, AgeLimits limits, String application) {
        this.config = config;
        this.database = new OnDemandConnection(config.connection(application));
        this.retention = new TableRetention(config, limits);
    }

    @Override
    public Map<String, Evidence> find(Collection<String> ids) {
        Object array = ids.toArray(String[]::new);
        return execute(FIND, List.of(array), query -> {
            Map<String, Evidence> found = new HashMap<>();
            ResultSet rows = query.getResultSet();
            while (rows.next()) {
                String status = rows.getString(2);
                found.put(
                        rows.getString(1),
                        new Evidence(
                                finding(status),
                                status + " in " + config.name(),
                                Optional.of(rows.getTimestamp(3).toInstant())));
            }
            return found;
        });
    }

    private static Finding finding(String status) {
        return switch (RequestStatus.valueOf(status.toUpperCase(Locale.ROOT))) {
            case SENT -> Finding.APPLIED;
            case SENDING, UNKNOWN -> Finding.IN_DOUBT;
            case NOT_DONE, REJECTED -> Finding.NOT_APPLIED;
        };
    }

    /** Whether the record of a claim without a row is too old. */
    public Optional<ClaimAnswer.TooOld> tooOld(Claim claim) {
        return database.run("reading " + config, connection -> retention.ageCheck(connection, config.consumer()))
                .check(claim);
    }

    @Override
    public void dismiss(String id, SinkRecord record) {
        if (execute(DISMISS, List.of(id), PreparedStatement::getUpdateCount) == 0) {
            throw new ConnectException(
                    "a task is sending event " + id + " at this moment; try again when it has an outcome");
        }
    }

    @Override
    public List<Request> list() {
        return execute(LIST, List.of(), query -> {
            List<Request> requests = new ArrayList<>();
            ResultSet rows = query.getResultSet();
            while (rows.next()) {
                requests.add(new Request(
                        rows.getString(1),
                        rows.getInt(2),
                        rows.getTimestamp(3).toInstant(),
                        new String(rows.getBytes(4), UTF_8)));
            }
            return requests;
        });
    }

    @Override
    public boolean decide(Request request, boolean done) {
        return execute(
                        done ? SENT : NOT_DONE,
                        List.of(request.eventId(), request.attempt()),
                        PreparedStatement::getUpdateCount)
                > 0;
    }

    /** The consumer is the first parameter of each statement. */
    private <T> T execute(String sql, List<Object> arguments, Reading<T> reading) {
        return database.run("using " + config, connection -> {
            try (PreparedStatement statement = connection.prepareStatement(
                    sql.formatted(TableName.parse(config.name()).sql()))) {
                statement.setString(1, config.consumer());
                for (int i = 0; i < arguments.size(); i++) {
                    statement.setObject(i + 2, arguments.get(i));
                }
                statement.execute();
                return reading.from(statement);
            }
        });
    }

    @Override
    public void close() {
        database.close();
    }
}
