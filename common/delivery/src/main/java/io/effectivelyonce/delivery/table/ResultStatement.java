package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.TableName;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Records the results of requests in PostgreSQL. A request that was or may have been processed is recorded even if its
 * attempt is no longer in the table.
 */
final class ResultStatement {

    /**
     * The slots are the table, and three fragments that write the column {@code response}. The last two parameters both
     * have the IDs of the attempts that have sent nothing. Only a row that had to be inserted, because its attempt was
     * lost or never written, has the attempt number 0.
     */
    private static final String SQL = """
            INSERT INTO %s AS known (consumer, event_id, status, attempt, claim, lease_until, in_doubt_since%s)
            SELECT ?::text, id, status, 0, claim::uuid, now(), CASE WHEN status = 'unknown' THEN now() END%s
            FROM unnest(?::text[], ?::text[], ?::text[], ?::text[]) AS results (id, claim, status, response) ORDER BY id
            ON CONFLICT (consumer, event_id) DO UPDATE SET status = excluded.status, updated_at = now(),
              attempt = known.attempt - (known.status = 'sending' AND known.attempt > 1 AND known.claim = ANY (?::text[]::uuid[]))::int,
              in_doubt_since = CASE WHEN excluded.status = 'unknown' THEN coalesce(known.in_doubt_since, known.updated_at) END,
              request = CASE WHEN excluded.status NOT IN ('sent', 'rejected') THEN known.request END%s
            WHERE known.claim = excluded.claim AND known.status IN ('sending', excluded.status)
              OR excluded.status = 'sent' AND known.status <> 'sent'
              OR excluded.status = 'unknown' AND known.status IN ('not_done', 'rejected')
              OR excluded.status = 'rejected' AND known.status = 'not_done' AND excluded.claim = ANY (?::text[]::uuid[])
            RETURNING event_id, CASE WHEN attempt > 0 THEN claim END""";

    private final String sql;

    /** @param withResponse whether to write the column response, which tables of the first format lack */
    ResultStatement(TableName table, boolean withResponse) {
        this.sql = withResponse
                ? SQL.formatted(table.sql(), ", response", ", response::jsonb", ", response = excluded.response")
                : SQL.formatted(table.sql(), "", "", "");
    }

    String sql() {
        return sql;
    }

    /** Returns how many parameters are bound. */
    int bind(PreparedStatement statement, TableWork work) throws SQLException {
        statement.setString(1, work.consumer());
        statement.setObject(2, texts(work, result -> result.attempt().eventId()));
        statement.setObject(3, texts(work, result -> result.attempt().id().toString()));
        statement.setObject(4, texts(work, result -> result.status().word()));
        statement.setObject(5, texts(work, result -> result.response().orElse(null)));
        String[] notSent = work.results().stream()
                .map(TableWork.Result::attempt)
                .filter(attempt -> !attempt.counts())
                .map(attempt -> attempt.id().toString())
                .toArray(String[]::new);
        statement.setObject(6, notSent);
        statement.setObject(7, notSent);
        return 7;
    }

    private static String[] texts(TableWork work, Function<TableWork.Result, String> column) {
        return work.results().stream().map(column).toArray(String[]::new);
    }

    /** Returns the events whose results were recorded, with the attempts of their rows. */
    Map<String, Optional<UUID>> read(ResultSet rows) throws SQLException {
        Map<String, Optional<UUID>> attemptIds = new HashMap<>();
        while (rows.next()) {
            attemptIds.put(rows.getString(1), Optional.ofNullable(rows.getObject(2, UUID.class)));
        }
        return attemptIds;
    }
}
