package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of events that are mistaken for earlier ones because their topic was recreated. Its offsets start again from 0, so ids or versions
 * that consist of offsets are the same as those of other events. Thread-safe.
 */
final class ReusedOffsetWarning {
    private static final Logger LOG = LoggerFactory.getLogger(ReusedOffsetWarning.class);

    private final String remedy;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    private ReusedOffsetWarning(String remedy) {
        this.remedy = remedy;
    }

    /** Empty if neither ids nor versions consist of offsets. */
    static Optional<ReusedOffsetWarning> of(JdbcSinkConfig config) {
        List<String> remedies = new ArrayList<>();
        if (config.claims().isPresent() && config.eventId().isOfCoordinates()) {
            remedies.add("set another " + DedupeOptions.CONSUMER);
        }
        config.table()
                .flatMap(TableConfig::guard)
                .filter(guard -> guard.from().root() == SelectorRoot.OFFSET)
                .ifPresent(guard -> remedies.add("set the column " + guard.column()
                        + " to null in all rows, remove the rows of their table from " + guard.table()));
        return remedies.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReusedOffsetWarning(String.join(", ", remedies)));
    }

    /** Checks the duplicates and stale events of a transaction. */
    void check(List<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        for (WriteResult<JdbcEvent> result : results) {
            if (result instanceof WriteResult.Done<JdbcEvent> done
                    && (done.outcome() == Outcome.DUPLICATE || done.outcome() == Outcome.STALE)
                    && offsets.isReused(done.entry())) {
                if (warning.isDue("")) {
                    LOG.warn(
                            "{}: the event was not applied, because an event with this offset was applied before. But the record is newer:"
                                    + " its topic has probably been recreated, and new events are mistaken for old ones. Stop the connector,"
                                    + " {}, delete the connector's offsets, and resume it. It then reads the topic from the beginning.",
                            Coordinates.of(done.entry().record()),
                            remedy);
                }
                return;
            }
        }
    }
}
