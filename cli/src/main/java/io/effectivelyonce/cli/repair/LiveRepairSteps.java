package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.HeldRecords;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Runs the steps of a repair on a sink's real servers. A task inside the CLI writes the records, so no topic or other
 * connector sees them.
 */
final class LiveRepairSteps implements RepairSteps, AutoCloseable {

    private static final Duration PER_RECORD = Duration.ofMinutes(1);
    private static final int MAX_RELEASED_ROWS = 100;

    private final Sink sink;
    private final Report report;
    private final DecisionTopic topic;

    /** The decisions that are yet to be sent. A finished write waits here for the next record's decision. */
    private final List<Decision> unsent = new ArrayList<>();

    /** The rows of written records, which their claims have released already. They are removed in batches. */
    private final List<HeldRecord> releasedRows = new ArrayList<>();

    /** Null until {@link #startTask}, which must precede {@link #write}. */
    private DetachedTask task;

    /** Whether a decision that can't be stored fails the command. */
    private boolean mustStore;

    /** A rehearsal stores no decision and changes no hold, which could close the running connector's dead letters. */
    private final boolean isRehearsal;

    /** Becomes false after the first failure to store a decision. */
    private boolean stores;

    LiveRepairSteps(RepairRequest request, Report report) {
        this.sink = request.sink();
        this.report = report;
        this.isRehearsal = request.isRehearsal();
        this.stores = !isRehearsal;
        this.topic = new DecisionTopic(sink);
    }

    /**
     * Fails now if decisions can't be stored. Without this call, such a failure is only reported, and later verdicts
     * are more cautious.
     */
    void requireDecisions() {
        mustStore = true;
        onTopic(topic::prepare);
    }

    /**
     * Starts the task that writes records. This must be called before any change, because it refuses versions that
     * differ from the workers'. It replaces a task that was started before.
     */
    void startTask(TaskPurpose purpose, boolean appliesTooOld) {
        sink.requireWorkersVersion();
        sink.requireWorkersPlugins();
        closeTask();
        task = purpose == TaskPurpose.REPAIR
                ? sink.inspector().startTask(appliesTooOld)
                : sink.inspector().startTask(purpose);
    }

    @Override
    public void store(List<Decision> decisions) {
        unsent.addAll(decisions);
        sendDecisions();
    }

    private void sendDecisions() {
        List<Decision> decisions = List.copyOf(unsent);
        unsent.clear();
        if (!decisions.isEmpty()) {
            onTopic(() -> topic.write(decisions));
        }
    }

    /** Each write is preceded by {@link #store}, so a kill still leaves at most one written record unfinished. */
    @Override
    public void finish(Decision finished, RecordEvidence record) {
        unsent.add(finished);
        record.hold()
                .filter(row -> row.eventId().isPresent() && row.eventId().equals(record.id()))
                .ifPresentOrElse(releasedRows::add, () -> release(record));
        if (releasedRows.size() >= MAX_RELEASED_ROWS) {
            flush();
        }
    }

    /** Makes the changes that {@link #finish} has postponed. */
    void flush() {
        sendDecisions();
        if (!releasedRows.isEmpty()) {
            onHolds(holds -> holds.removeApplied(releasedRows));
            releasedRows.clear();
        }
    }

    @Override
    public void withdraw(Decision decision) {
        onTopic(() -> topic.withdraw(decision));
    }

    private void onTopic(Runnable change) {
        try {
            if (stores) {
                change.run();
            }
        } catch (CommandException e) {
            if (mustStore || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            stores = false;
            report.message(
                    "This decision is not stored, because " + topic + " can't be written: " + e.getMessage() + ".");
        }
    }

    @Override
    public DetachedTask.Result write(ConsumerRecord<byte[], byte[]> raw, Optional<Instant> deadline) {
        Duration atMost = deadline.map(time -> Duration.between(now(), time))
                .filter(left -> left.compareTo(PER_RECORD) < 0)
                .orElse(PER_RECORD);
        return sink.records().write(task, raw, atMost);
    }

    @Override
    public Optional<Instant> claim(String id, ConsumerRecord<byte[], byte[]> record) {
        table().dismiss(
                        id,
                        sink.records()
                                .readablePart(withTimestampOfTopic(record))
                                .orElseThrow());
        return sink.records().stored(id).flatMap(Evidence::at);
    }

    /** A claim may take its day from the record's timestamp, which only the topic has if the DLQ has replaced it. */
    private ConsumerRecord<byte[], byte[]> withTimestampOfTopic(ConsumerRecord<byte[], byte[]> record) {
        if (!RecordPosition.isRestamped(record)
                || !sink.option("event.time.from").equals("timestamp")) {
            return record;
        }
        return sink.reader()
                .find(RecordPosition.of(record))
                .filter(inTopic -> DeadLetter.fingerprint(inTopic).equals(DeadLetter.fingerprint(record)))
                .orElse(record);
    }

    @Override
    public void removeClaim(String id, Instant appliedBefore) {
        table().removeClaim(id, appliedBefore);
    }

    /** A record with an event id needs no row to hold nothing, because it has its claim. */
    @Override
    public void release(RecordEvidence record) {
        if (record.hold().isPresent()) {
            release(record.hold().get());
        } else if (sink.inspector().preservesKeyOrder()
                && sink.records().id(record.raw()).isEmpty()) {
            sink.records().readablePart(record.raw()).ifPresent(part -> onHolds(holds -> holds.close(part)));
        }
    }

    void release(HeldRecord row) {
        onHolds(holds -> holds.close(row));
    }

    void markRejected(HeldRecord row) {
        onHolds(holds -> holds.markRejected(row));
    }

    private void onHolds(Consumer<HeldRecords> change) {
        sendDecisions();
        if (!isRehearsal) {
            sink.inspector().heldRecords().ifPresent(change);
        }
    }

    private DedupeTable table() {
        return sink.inspector().table().orElseThrow();
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    /** After a failure, released rows may be left. They block nothing, and the tasks remove them. */
    @Override
    public void close() {
        try (topic) {
            sendDecisions();
        } finally {
            closeTask();
        }
    }

    private void closeTask() {
        if (task != null) {
            task.close();
            task = null;
        }
    }
}
