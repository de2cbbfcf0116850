package io.effectivelyonce.http.table;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes results and claims in one transaction, and answers those who wait for them. */
final class TableTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(TableTransaction.class);

    private final DeliveryTable table;
    private final Duration lease;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /** @param lease how long no other task can claim a request */
    TableTransaction(DeliveryTableConfig config, Duration lease) {
        this.table = DeliveryTable.of(config);
        this.lease = lease;
    }

    /** Commits the work, and returns what calls its callbacks. */
    Runnable write(Connection connection, TableWork work, AgeCheck ages) throws SQLException, DatabaseException {
        Map<String, ClaimAnswer.TooOld> tooOld = new HashMap<>();
        for (TableWork.Request request : work.requests()) {
            ages.check(request.claim())
                    .ifPresent(found -> tooOld.put(request.claim().eventId(), found));
        }
        DeliveryTable.Written written = table.write(connection, work, lease, tooOld);
        work.results().forEach(result -> warnIfClaimWasLost(result, written));
        return () -> {
            work.results()
                    .forEach(each -> each.then()
                            .accept(written.results().containsKey(each.claim().eventId())));
            work.requests()
                    .forEach(each -> each.then()
                            .accept(written.answers().getOrDefault(each.claim().eventId(), new ClaimAnswer.Taken())));
        };
    }

    private void warnIfClaimWasLost(TableWork.Result result, DeliveryTable.Written written) {
        Claim claim = result.claim();
        Optional<UUID> own = Optional.of(claim.id());
        if (!own.equals(written.results().getOrDefault(claim.eventId(), own)) && warning.isDue("")) {
            LOG.warn(
                    "The delivery table no longer had the claim of event {}; its request is now recorded as {}. Either another task has"
                            + " taken the request over, or the database has lost commits. In that case a replay may send other requests of this time"
                            + " again: use synchronous replication.",
                    claim.eventId(),
                    result.status().word());
        }
    }
}
