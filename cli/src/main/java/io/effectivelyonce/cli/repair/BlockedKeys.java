package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.AssessedWrite;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.WriteEffect;
import io.effectivelyonce.cli.evidence.WriteEffect.Writer;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Plans the steps that unblock keys after a redrive or a dismissal. The tasks keep running, and add a waiting row for
 * each record of a blocked key that arrives meanwhile. A key is therefore unblocked in this order:
 *
 * <ol>
 *   <li>The backlog is written while the tasks are running: by the redrive's own step, or by {@link #writeBacklog}
 *       after a dismissal.
 *   <li>If more records have arrived, the connector is stopped, and those few are written too ({@link #planArrivals}).
 *   <li>If an interrupted run has left the connector stopped, it is resumed ({@link EarlierStop}).
 *   <li>If an older dead letter still keeps a key blocked, it is reported ({@link #nameEarlierRecords}).
 * </ol>
 *
 * <p>Each step reads the sink's rows again, and skips the keys for which a write has failed.
 */
final class BlockedKeys {
    /** One round is enough, unless the connector can't be stopped, or another command has resumed it. */
    private static final int MAX_ROUNDS = 6;

    private final RepairRequest request;
    private final Sink sink;

    /** The blocked keys of the chosen records. */
    private final Set<HeldKey> keys;

    private final Map<HeldKey, RecordPosition> starts;
    private final EarlierStop earlierStop;

    BlockedKeys(RepairRequest request, ChosenRecords chosen) {
        this.request = request;
        this.sink = request.sink();
        this.keys = Holds.keysOf(chosen.rows()).stream()
                .filter(chosen.evidence().holds().keys()::contains)
                .collect(Collectors.toSet());
        this.starts = chosen.starts();
        this.earlierStop = EarlierStop.of(request, chosen.evidence());
    }

    Set<HeldKey> keys() {
        return keys;
    }

    /** Returns the end of a plan's summary, which says what may happen to the connector. */
    Optional<String> summary() {
        return earlierStop
                .summary()
                .or(() -> Optional.of("stop " + sink.name() + " briefly if more records arrive for a blocked key")
                        .filter(any -> !keys.isEmpty()));
    }

    /** Returns steps 2 to 4. A test run changes no row and no connector, so it has none of them. */
    List<Step> finish() {
        Step arrivals = new Step.Replan(failed -> planArrivals(failed, /* round= */ 0));
        return request.isRehearsal()
                ? List.of()
                : Stream.concat(Stream.of(arrivals), lastSteps().stream()).toList();
    }

    /** Adds steps 3 and 4 to the plan of a run that finds no open record, as after an interrupted run. */
    Plan finishAfter(Plan noneIsOpen) {
        String summary = earlierStop.summary().orElse("");
        List<Step> steps = request.isRehearsal() ? List.of() : lastSteps();
        return new Plan(noneIsOpen.sections(), List.of(), summary, steps, Optional.empty(), noneIsOpen.exitCode());
    }

    private List<Step> lastSteps() {
        return List.of(new Step.Replan(failed -> earlierStop.end()), new Step.Replan(this::nameEarlierRecords));
    }

    // Step 1.

    /** A dismissal has no flag that accepts a risk, so each key stops at its first record with one. */
    Step writeBacklog() {
        return new Step.Replan(failed -> {
            OpenRecords waiting = readWaiting(failed);
            Map<RecordPosition, String> risks = unacceptedRisks(waiting);
            return write(waiting, record -> Optional.ofNullable(risks.get(record.position())));
        });
    }

    /**
     * To save memory, only the first risk of a key keeps its text. The later ones must still be refused, because the
     * first record may turn out to be closed or a duplicate.
     */
    private Map<RecordPosition, String> unacceptedRisks(OpenRecords waiting) {
        Map<RecordPosition, String> risks = new HashMap<>();
        Set<HeldKey> keysWithRisk = new HashSet<>();
        waiting.assessWrites(
                OpenRecords.Item::record,
                write -> unacceptedRisk(write).ifPresent(risk -> {
                    RecordPosition position = write.record().position();
                    boolean isFirst = keysWithRisk.add(
                            waiting.sequences().at(position).orElseThrow().key());
                    risks.put(position, isFirst ? risk : "writing it has a risk that the flags don't accept");
                }));
        return risks;
    }

    // Step 2.

    private Plan planArrivals(Set<HeldKey> failed, int round) {
        Set<HeldKey> left = without(keys, failed);
        boolean hasArrivals = !left.isEmpty() && ((round == 0 && mayGetRow(left)) || hasWaiting(failed));
        if (!hasArrivals) {
            return Plan.nothing(ExitCodes.OK);
        }
        if (round >= MAX_ROUNDS) {
            return Plan.nothing(
                    ExitCodes.ATTENTION,
                    Section.message("More records keep arriving, so a key is still blocked. Stop " + sink.name()
                            + ", redrive the key again, and resume it."));
        }
        // No later record can have passed one that has just arrived, so the stop lasts for no search of the topics.
        Step writeArrivals = new Step.Replan(
                failedKeys -> write(readWaiting(failedKeys), record -> unacceptedRisk(AssessedWrite.inTurn(record))));
        return Plan.of(List.of(
                new Step.StopBriefly(List.of(writeArrivals)),
                new Step.Replan(failedKeys -> planArrivals(failedKeys, round + 1))));
    }

    /** The stored rows are checked first, because {@link #readWaiting} reads the whole dead letter queue. */
    private boolean hasWaiting(Set<HeldKey> failed) {
        return !Holds.of(sink).readyAmong(without(keys, failed)).isEmpty()
                && readWaiting(failed).size() > 0;
    }

    /**
     * Returns whether a task may be about to add a row, because it found a key blocked just before the last write. The
     * row's record is then in the topic already, after the committed offset and without a claim. A key that still has
     * its blocking record doesn't count.
     */
    private boolean mayGetRow(Set<HeldKey> repaired) {
        Holds holds = Holds.of(sink);
        Set<HeldKey> unblocked = repaired.stream()
                .filter(key -> holds.of(key).isEmpty() || holds.first(key).isWaiting())
                .collect(Collectors.toSet());
        SinkOffsets offsets = sink.offsets();
        List<OffsetRange> uncommitted =
                sink.reader().ranges(unblocked.stream().map(HeldKey::topic).collect(Collectors.toSet())).stream()
                        .map(range -> range.notBefore(offsets.committed().getOrDefault(range.partition(), 0L)))
                        .toList();
        Predicate<ConsumerRecord<byte[], byte[]>> hasKey =
                raw -> sink.records().heldKey(raw).filter(unblocked::contains).isPresent();
        Predicate<List<ConsumerRecord<byte[], byte[]>>> needNoRow =
                batch -> sink.records().lookUp(batch.stream().filter(hasKey).toList()).stream()
                        .allMatch(each -> each.isKnownToTarget() || each.isDropped());
        return !sink.reader().allBatchesMatch(uncommitted, needNoRow);
    }

    // Step 4.

    /** Such a record was rejected by a converter or a transform, so it has no stored row. */
    private Plan nameEarlierRecords(Set<HeldKey> failed) {
        Set<HeldKey> selected = without(starts.keySet(), failed);
        Set<HeldKey> ready =
                selected.isEmpty() ? Set.of() : Holds.keysOf(Holds.of(sink).readyAmong(selected));
        if (ready.isEmpty()) {
            return Plan.nothing(ExitCodes.OK);
        }
        Holds sequences = readWaiting(failed).sequences();
        List<Section> advice = sequences.keys().stream()
                .filter(ready::contains)
                .map(sequences::first)
                .filter(first -> !first.isWaiting())
                .map(Holds::positionOf)
                .map(position -> Section.message("A key stays blocked, because its earlier record " + position
                        + " is still open. Dismiss that record, or do a dry run of: " + redriveOf(position, sink)))
                .toList();
        return Plan.nothing(ExitCodes.okIf(advice.isEmpty())).after(advice);
    }

    // What the steps share.

    /** Reads the records of those keys that wait for nothing but their redrive. */
    private OpenRecords readWaiting(Set<HeldKey> failed) {
        SinkEvidence evidence = new SinkEvidence(sink, original -> false);
        Holds sequences =
                new KeySequences(evidence, sink.reader()).read(/* isChosen= */ position -> false, List.of(), starts);
        return new OpenRecords(
                evidence, sink.reader(), sequences, List.of(), List.of(), sequences.readyAmong(without(keys, failed)));
    }

    private Plan write(OpenRecords waiting, Function<Assessment, Optional<String>> unacceptedRisk) {
        Function<Assessment, Writes.Action> action = record -> unacceptedRisk
                .apply(record)
                .<Writes.Action>map(risk -> new Writes.Refuse(
                        risk + ". To continue, do a dry run of: " + redriveOf(record.position(), sink)))
                .orElseGet(() -> new Writes.Apply(record.evidence(), Decision.Kind.REDRIVEN));
        return Plan.of(List.of(new Step.Write(waiting, action)));
    }

    private Optional<String> unacceptedRisk(AssessedWrite write) {
        WriteEffect effect = WriteEffect.of(write, Writer.REDRIVE);
        return effect.risk().filter(risk -> !request.accepted().includes(effect.neededFlag()));
    }

    static PrintedCommand redriveOf(RecordPosition position, Sink sink) {
        return PrintedCommand.of("dead-letters redrive", sink.name()).with("--record", position);
    }

    private static Set<HeldKey> without(Set<HeldKey> keys, Set<HeldKey> failed) {
        return keys.stream().filter(key -> !failed.contains(key)).collect(Collectors.toSet());
    }
}
