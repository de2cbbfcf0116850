package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import java.time.Instant;

/** Grades the outbox rows whose records were not found in Kafka, and reports the reason and the fix for each. */
final class AbsentRows {
    private final Connector connector;
    private final TopicSearch search;
    private final Tally tally;
    /** True for the polling source, and false for Debezium. */
    private final boolean polled;

    AbsentRows(Connector connector, TopicSearch search, Tally tally) {
        this.connector = connector;
        this.search = search;
        this.tally = tally;
        this.polled = connector.kind() == ConnectorKind.POLLING_SOURCE;
    }

    void countWithoutId(OutboxReader outbox, OutboxEvent event) {
        countUnknown(outbox, event, "it has no event ID to look for", "set --since to a time after IDs were added");
    }

    void countWhileSourceLags(OutboxReader outbox, OutboxEvent event) {
        String why = "it is not in " + event.topic() + ", and the source hasn't caught up";
        countUnknown(outbox, event, why, CatchUpWaiter.fixForLag(connector));
    }

    /**
     * Counts a row that the source has finished. A row that isn't in Kafka may still have been applied, so the advice
     * to send it again always begins with a look at the target.
     */
    void countAfterCatchUp(OutboxReader outbox, OutboxEvent event) {
        String absent = "it is not in " + event.topic();
        if (search.removals(event.topic()).byCompaction()) {
            tally.add(Grade.UNCHECKABLE, RowOutcome.CANNOT_KNOW, 1);
            tally.leaveOut("rows whose records compaction may have removed");
        } else if (mayBeRemovedFromTopic(outbox, event)) {
            String why = absent + ", from which Kafka has removed records that may be from the same period";
            String fix = "look for the event in the target, or use a later --since";
            String addTime = "add a created_at column to the outbox, and set --since to a time after that";
            countUnknown(outbox, event, why, event.time().isPresent() ? fix : addTime);
        } else if (isOlderThanAllFoundRows(event)) {
            String why = absent + ", nor is an older row, so Kafka may have removed it with an earlier topic of that"
                    + " name, or an earlier relay may have sent it";
            String fix = "look for the event in the target. If you have recreated the topic or replaced a relay,"
                    + " set --since to a time after that";
            countUnknown(outbox, event, why, fix);
        } else {
            String why =
                    absent + (polled ? ", though it is marked as published" : ", though the source has read past it");
            String first = "look for the event in the target, because another relay may have sent it."
                    + " If it is there, change nothing. A repair comes too late for the order: the event will follow"
                    + " the later events of its aggregate, and overwrite their values unless the sink compares versions";
            String fix = "only if the event was not applied and is still wanted, "
                    + (polled
                            ? "clear the row's published column and reset any status"
                            : "copy the row, and in one transaction delete it and insert it again, with the same ID");
            Example example = new Example(outbox.table.toString(), event.id(), why, first, fix);
            tally.add(Grade.WRONG, polled ? RowOutcome.MARKED : RowOutcome.MISSING, 1, example);
        }
    }

    /** Returns whether the row's record may be as old as those that Kafka has removed from the topic's beginning. */
    private boolean mayBeRemovedFromTopic(OutboxReader outbox, OutboxEvent event) {
        Instant earliest = timeOf(event).minus(outbox.timeTolerance()).minus(Verification.CLOCK_SKEW);
        long newestRemovedTimestamp = search.removals(event.topic()).until();
        return earliest.toEpochMilli() <= newestRemovedTimestamp;
    }

    private boolean isOlderThanAllFoundRows(OutboxEvent event) {
        Instant oldestFoundInTopic = search.oldestFound.getOrDefault(event.topic(), Instant.MAX);
        return timeOf(event).isBefore(oldestFoundInTopic);
    }

    /** A row without a time may be of any age, so it counts as older than all others. */
    private static Instant timeOf(OutboxEvent event) {
        return event.time().orElse(Instant.EPOCH);
    }

    private void countUnknown(OutboxReader outbox, OutboxEvent event, String why, String fix) {
        Example example = new Example(outbox.table.toString(), event.id(), why, "", fix);
        tally.add(Grade.UNKNOWN, RowOutcome.CANNOT_KNOW, 1, example);
    }
}
