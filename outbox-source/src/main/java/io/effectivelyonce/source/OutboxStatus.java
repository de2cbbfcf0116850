package io.effectivelyonce.source;

import io.effectivelyonce.source.table.LeftAlone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The backlog of an outbox, for operators.
 *
 * @param oldest the age of the oldest unpublished row; empty if there is none, or if no column records it
 * @param leftAlone the rows that are neither waiting nor published; empty if there is none
 * @param advice advice about those rows, and about what the table lacks for a reliable order and fast polls, including
 *     the SQL
 */
public record OutboxStatus(
        String table, long unpublished, Optional<Duration> oldest, Optional<LeftAlone> leftAlone, List<String> advice) {
    public String line() {
        return unpublished + " unpublished " + (unpublished == 1 ? "row" : "rows") + " in " + table
                + oldest.map(age -> ", the oldest for " + age.toSeconds() + " s")
                        .orElse("");
    }
}
