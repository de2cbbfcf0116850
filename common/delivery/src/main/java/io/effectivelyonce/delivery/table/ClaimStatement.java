package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Claims events in PostgreSQL, and finds out why an attempt wasn't granted. The column {@code claim} has the ID of the
 * row's latest attempt, and the column {@code attempt} its number. {@link DeliveryRow} has the same rules in Java.
 *
 * <p>The table has a row for each consumer and event. A {@linkplain RequestStore claim} is granted unless the row's
 * status is {@code sent}, or {@code rejected} while rejected requests are not sent again, or {@code sending} under
 * another attempt's unexpired lease. An attempt is in doubt if its status is {@code unknown}, or it has left the row in
 * {@code sending}.
 *
 * <p>An event is outside the deduplication window if its row may have been deleted after the retention period, so that
 * a missing row proves nothing. The configuration decides whether that prevents sending.
 */
final class ClaimStatement {

    /**
     * Since when an earlier attempt may have been processed; null if none was. Here {@code known} is the stored row and
     * {@code excluded} the new attempt. Their IDs are equal if a transaction is repeated.
     */
    private static final String IN_DOUBT = """
            CASE WHEN known.claim = excluded.claim THEN known.in_doubt_since
              WHEN known.status IN ('sending', 'unknown') THEN coalesce(known.in_doubt_since, known.updated_at) END""";

    /**
     * Writes the attempts that can be granted, and returns a row for each. The slots are 1: the table, 2:
     * {@link #IN_DOUBT}, and 3: whether rejected requests are sent again. The parameters are the lease, the consumer,
     * and an array for each of the four columns of {@code claims}. The constants below identify the columns of the
     * result.
     *
     * <ul>
     *   <li>The events are sorted, so that tasks that claim the same events can't cause a deadlock.
     *   <li>An event that is {@code too_old} passes the first WHERE only if it has a row, because the subquery is null
     *       otherwise. A new row would hide from the next attempt that the event is outside the deduplication window.
     *   <li>The stored body, {@code request}, stays only while an attempt is in doubt, so that a corrected template
     *       takes effect.
     *   <li>Subqueries see the rows as they were before the statement, so the last one finds the previous status.
     * </ul>
     */
    private static final String CLAIM = """
            INSERT INTO %1$s AS known (consumer, event_id, status, attempt, claim, lease_until, request)
            SELECT name, id, 'sending', 1, claim::uuid, now() + ?::bigint * interval '1 millisecond', request
            FROM (SELECT ?::text) AS consumers (name),
              unnest(?::text[], ?::text[], ?::bytea[], ?::boolean[]) AS claims (id, claim, request, too_old)
            WHERE NOT too_old OR (SELECT status <> 'sent' FROM %1$s WHERE consumer = name AND event_id = claims.id)
            ORDER BY id
            ON CONFLICT (consumer, event_id) DO UPDATE SET
              status = 'sending', claim = excluded.claim, lease_until = excluded.lease_until, updated_at = now(),
              attempt = known.attempt + CASE WHEN known.claim = excluded.claim THEN 0 ELSE 1 END,
              request = coalesce(CASE WHEN %2$s IS NOT NULL THEN known.request END, excluded.request),
              in_doubt_since = %2$s
            WHERE known.status <> 'sent' AND (known.status <> 'rejected' OR %3$s)
              AND (known.status <> 'sending' OR known.lease_until < now() OR known.claim = excluded.claim)
            RETURNING event_id, attempt, (extract(epoch FROM now() - in_doubt_since) * 1000)::bigint,
              CASE WHEN in_doubt_since IS NOT NULL THEN request END,
              CASE WHEN in_doubt_since IS NOT NULL THEN (SELECT event_id FROM %1$s
                WHERE consumer = known.consumer AND status = 'sent' ORDER BY event_id DESC LIMIT 1) END,
                CASE WHEN attempt > 1 THEN (SELECT status = 'rejected' FROM %1$s
                    WHERE consumer = known.consumer AND event_id = known.event_id) END""";

    private static final int EVENT_ID = 1;
    private static final int ATTEMPT_NUMBER = 2;
    private static final int MILLIS_IN_DOUBT = 3;
    private static final int BODY_IN_DOUBT = 4;

    /**
     * Any event that the endpoint has processed. Asking about it tests the endpoint's answers about events in doubt.
     */
    private static final int OTHER_SENT_EVENT = 5;

    private static final int WAS_REJECTED = 6;

    private static final String FIND =
            "SELECT event_id, status, updated_at, claim FROM %s WHERE consumer = ? AND event_id = ANY (?::text[]); COMMIT";

    private final String sql;
    private final String find;
    private final boolean resendsRejected;

    ClaimStatement(TableName table, boolean resendsRejected) {
        this.sql = CLAIM.formatted(table.sql(), IN_DOUBT, resendsRejected);
        this.find = FIND.formatted(table.sql());
        this.resendsRejected = resendsRejected;
    }

    String sql() {
        return sql;
    }

    /**
     * @param before how many parameters precede these, because the caller sends several statements as one string
     * @param tooOld the events that are outside the deduplication window unless they have a row
     */
    void bind(
            PreparedStatement statement,
            int before,
            TableWork work,
            Duration lease,
            Map<String, ClaimResponse.TooOld> tooOld)
            throws SQLException {
        statement.setLong(before + 1, lease.toMillis());
        statement.setString(before + 2, work.consumer());
        statement.setObject(
                before + 3, attempts(work).map(DeliveryAttempt::eventId).toArray(String[]::new));
        statement.setObject(
                before + 4,
                attempts(work).map(attempt -> attempt.id().toString()).toArray(String[]::new));
        statement.setObject(
                before + 5,
                attempts(work).map(attempt -> attempt.request().body()).toArray(byte[][]::new));
        statement.setObject(
                before + 6,
                attempts(work)
                        .map(attempt -> tooOld.get(attempt.eventId()))
                        .map(found -> found != null && found.preventsSending())
                        .toArray(Boolean[]::new));
    }

    private static Stream<DeliveryAttempt> attempts(TableWork work) {
        return work.claimRequests().stream().map(TableWork.ClaimRequest::attempt);
    }

    /** Returns the answers by event ID. Events that the statement has not returned are looked up with another query. */
    Map<String, ClaimResponse> read(
            PreparedStatement statement, TableWork work, Map<String, ClaimResponse.TooOld> tooOld) throws SQLException {
        Map<String, ClaimResponse> answers = new HashMap<>();
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
            String event = rows.getString(EVENT_ID);
            int attemptNumber = rows.getInt(ATTEMPT_NUMBER);
            boolean hadNoRow = attemptNumber == 1;
            Optional<ClaimResponse.TooOld> sentAlthoughTooOld =
                    Optional.ofNullable(tooOld.get(event)).filter(found -> hadNoRow && !found.preventsSending());
            answers.put(
                    event,
                    new ClaimResponse.Given(
                            attemptNumber, doubt(rows), sentAlthoughTooOld, rows.getBoolean(WAS_REJECTED)));
        }
        if (answers.size() < work.claimRequests().size()) {
            find(statement.getConnection(), work).forEach(answers::putIfAbsent);
            // An event that is still without an answer has no row.
            tooOld.forEach((event, found) ->
                    answers.putIfAbsent(event, found.preventsSending() ? found : new ClaimResponse.Taken()));
        }
        return answers;
    }

    private static Optional<ClaimResponse.Doubt> doubt(ResultSet row) throws SQLException {
        Long millis = row.getObject(MILLIS_IN_DOUBT, Long.class);
        return millis == null
                ? Optional.empty()
                : Optional.of(new ClaimResponse.Doubt(
                        Duration.ofMillis(millis),
                        Optional.ofNullable(row.getBytes(BODY_IN_DOUBT)),
                        Optional.ofNullable(row.getString(OTHER_SENT_EVENT))));
    }

    private Map<String, ClaimResponse> find(Connection connection, TableWork work) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(find)) {
            statement.setFetchSize(ConnectionFactory.ALL_ROWS);
            statement.setString(1, work.consumer());
            statement.setObject(2, attempts(work).map(DeliveryAttempt::eventId).toArray(String[]::new));
            statement.execute();
            Map<String, ClaimResponse> answers = new HashMap<>();
            ResultSet rows = statement.getResultSet();
            while (rows.next()) {
                answers.put(rows.getString("event_id"), whyNotGiven(rows));
            }
            return answers;
        }
    }

    /**
     * {@code Taken} means that another task has the event, or has changed its row since the claim. The attempt ID in
     * the column {@code claim} may also encode the timestamp of the record that was sent.
     */
    private ClaimResponse whyNotGiven(ResultSet row) throws SQLException {
        return switch (row.getString("status")) {
            case "sent" ->
                new ClaimResponse.Sent(
                        row.getTimestamp("updated_at").toInstant(),
                        DeliveryAttempt.recordTime(row.getObject("claim", UUID.class)));
            case "rejected" -> resendsRejected ? new ClaimResponse.Taken() : new ClaimResponse.Rejected();
            default -> new ClaimResponse.Taken();
        };
    }
}
