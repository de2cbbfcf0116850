package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.jdbc.claims.ClaimsCleaner;
import io.effectivelyonce.mysql.NamedLock;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Deletes expired claims by their primary keys, which it selects first. A DELETE by day would wait for every
 * uncommitted claim.
 */
final class MySqlClaimsCleaner implements ClaimsCleaner {
    private final MySqlClaimsTable table;
    private final NamedLock lock;
    private volatile Optional<LocalDate> cutoff = Optional.empty();
    private Optional<LocalDate> cleanedBefore = Optional.empty();

    MySqlClaimsCleaner(MySqlClaimsTable table, NamedLock lock) {
        this.table = table;
        this.lock = lock;
    }

    @Override
    public boolean run(Connection connection) throws SQLException {
        if (!table.exists(connection) || table.layoutProblem(connection).isPresent()) {
            return false;
        }
        table.advanceCutoff(connection);
        cutoff = table.cutoff(connection);
        return cutoff.equals(cleanedBefore) || lock.tryRun(connection, () -> deleteExpired(connection));
    }

    /** Each DELETE commits by itself, so that it holds its locks only briefly. */
    private void deleteExpired(Connection connection) throws SQLException {

        ClaimRows rows = table.rows(connection);
        String expired =
                "event_day < '" + cutoff.orElseThrow() + "' AND (processed_at > now() - INTERVAL 1 DAY) IS NOT TRUE";
        List<EventId> ids = rows.next(Optional.empty(), expired);
        while (!ids.isEmpty()) {
            rows.delete(ids, expired);
            ids = rows.next(Optional.of(ids.get(ids.size() - 1)), expired);
        }
        cleanedBefore = cutoff;
    }

    @Override
    public Optional<LocalDate> cutoff() {
        return cutoff;
    }
}
