package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.HeldRecordReader;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that select dead letters, and the search for them, whether they are open or closed. {@link ChosenRecords}
 * decides which of them a repair acts on.
 */
public final class DeadLetterSelection {
    /**
     * The sink's evidence, in which the selected dead letters are the wanted ones.
     *
     * @param notes say which dead letters the options could not select
     */
    public record Queue(SinkEvidence evidence, List<String> notes) {}

    /**
     * A summary of the selected dead letters.
     *
     * @param states how many of them are in each state
     * @param rows the stored rows of those that block their keys or wait
     */
    public record Found(Map<RecordState, Long> states, Set<HeldRecord> rows) {}

    @Mixin
    private EventSearch search = new EventSearch();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Select dead letters whose reason contains this text.")
    String reason = "";

    @Option(names = "--all", description = "Select all open dead letters.")
    boolean all;

    public boolean isGiven() {
        return all || !reason.isEmpty() || !search.isEmpty();
    }

    EventSearch search() {
        return search;
    }

    /** Returns whether the options leave out any dead letter, so that finding none may be the operator's mistake. */
    boolean isNarrowed() {
        return !search.isEmpty() || !reason.isEmpty();
    }

    public Queue read(Sink sink) {
        AtomicLong beforeSince = new AtomicLong();
        SinkEvidence evidence = new SinkEvidence(sink, original -> {
            boolean matches = matches(original, sink);
            beforeSince.addAndGet(matches && isBeforeSince(original) ? 1 : 0);
            return matches && !isBeforeSince(original);
        });
        List<String> notes = new ArrayList<>();
        if (beforeSince.get() > 0) {
            notes.add(beforeSince + " dead letters of " + sink.name() + " are left out by --since. It compares"
                    + " the event time, so they may have been rejected later, and may be open.");
        }
        if (evidence.queue().withoutHeaders() > 0) {
            notes.add(evidence.queue().withoutHeaders() + " records in the DLQ of " + sink.name()
                    + " are left out, because no headers identify their origin."
                    + " Set errors.deadletterqueue.context.headers.enable=true, and do a dry run of a replay: "
                    + PrintedCommand.of("replay", sink.name()).with("--from beginning"));
        }
        return new Queue(evidence, notes);
    }

    /** Passes each selected dead letter to the action, perhaps without its value. */
    public Found assess(Sink sink, SinkEvidence evidence, Consumer<Assessment> action) {
        Map<RecordState, Long> states = new EnumMap<>(RecordState.class);
        Set<HeldRecord> rows = new HashSet<>();
        new DeadLetterEvidence(evidence, sink.reader()).assess(each -> {
            if (each.rejection().orElseThrow().reason().contains(reason)) {
                states.merge(each.state(), 1L, Long::sum);
                each.hold().ifPresent(rows::add);
                action.accept(each);
            }
        });
        return new Found(states, rows);
    }

    /**
     * Returns all selected rows. A row's dead letter may be gone or still on its way, so the row itself or the record
     * in its topic can match the options too. Only a dead letter can match --reason.
     */
    public Set<HeldRecord> rows(Sink sink, SinkEvidence evidence, Found found) {
        Set<HeldRecord> selected = new HashSet<>(found.rows());
        if (!reason.isEmpty()) {
            return selected;
        }
        evidence.holds().all().stream().filter(row -> names(row, sink)).forEach(selected::add);
        List<HeldRecord> removed = new ArrayList<>();
        new HeldRecordReader(evidence, sink.reader()).withoutDeadLetter().forEach(held -> {
            Optional<ConsumerRecord<byte[], byte[]>> raw = held.record().map(Assessment::raw);
            if (raw.isEmpty()) {
                removed.add(held.row());
            } else if (matches(raw.get(), sink) && !isBeforeSince(raw.get())) {
                selected.add(held.row());
            }
        });
        // A row has only a hash of its key. So --key matches a removed record if it matches another one of that key.
        Set<HeldKey> matchedKeys = search.keys().isEmpty() ? Set.of() : Holds.keysOf(selected);
        removed.stream()
                .filter(row -> search.isEmpty() || matchedKeys.contains(row.key()))
                .filter(row -> !row.heldAt().isBefore(search.since()))
                .forEach(selected::add);
        return selected;
    }

    /** Returns whether --record or --id specifies the row. */
    boolean names(HeldRecord row, Sink sink) {
        return search.recordPositions().contains(Holds.positionOf(row))
                || row.eventId().filter(search.ids(sink.records())::contains).isPresent();
    }

    private boolean matches(ConsumerRecord<byte[], byte[]> record, Sink sink) {
        return search.isEmpty() || search.chooses(record, List.of(sink.records()));
    }

    private boolean isBeforeSince(ConsumerRecord<byte[], byte[]> record) {
        return search.since().isAfter(Instant.EPOCH)
                && record.timestamp() < search.since().toEpochMilli();
    }
}
