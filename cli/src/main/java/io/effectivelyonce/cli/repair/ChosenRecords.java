package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The records on which a redrive or a dismissal acts. They are chosen from a {@link DeadLetterSelection} as follows:
 *
 * <ul>
 *   <li>A selected dead letter is chosen if it qualifies for the {@link Purpose}, which usually means that it is open.
 *   <li>A dismissal or a correction applies to a waiting record only if --record or --id specifies that record.
 *   <li>A closed dead letter selects the waiting records that remain behind it. Rerunning the same command therefore
 *       finishes a repair that was interrupted after the blocking record.
 * </ul>
 *
 * <p>A chosen record whose order matters is in {@code rows}, and any other in {@code deadLetters}.
 *
 * @param states how many selected dead letters are in each state
 * @param sequences the open records of each key whose order matters, from {@link KeySequences}
 * @param starts the record at which the repair of each selected blocked key starts, even if it is closed
 * @param omitsWaitingRecord whether a waiting record was left out, because the operator has not specified it
 */
record ChosenRecords(
        DeadLetterSelection selection,
        DeadLetterSelection.Queue queue,
        Map<RecordState, Long> states,
        Holds sequences,
        Map<HeldKey, RecordPosition> starts,
        List<Rejection> deadLetters,
        Set<HeldRecord> rows,
        boolean omitsWaitingRecord) {

    enum Purpose {
        REDRIVE,
        CORRECT,
        DISMISS;

        /** A dismissal also covers a record that the target lacks, and repeats a dismissal that has left no claim. */
        boolean isDue(Assessment record) {
            boolean lacksClaimOfDismissal = record.state() == RecordState.DISMISSED
                    && (record.evidence().interruptedDismissal().isPresent()
                            || record.evidence().hasLostClaimOfDismissal());
            return record.isOpen() || (this == DISMISS && (record.isMissing() || lacksClaimOfDismissal));
        }
    }

    private enum Standing {
        NOT_DUE,
        UNNAMED_WAITING,
        DUE_WITH_ROW,
        DUE_WITHOUT_ROW
    }

    /**
     * What is kept of a selected dead letter. Its value and headers would take too much memory.
     *
     * @param hasBlocked whether the sink itself has rejected the record, so that it blocks or has blocked its key
     */
    private record Selected(
            Rejection deadLetter,
            Standing standing,
            Optional<HeldKey> blockedKey,
            boolean isOpen,
            boolean hasBlocked) {}

    static ChosenRecords of(Sink sink, DeadLetterSelection selection, Purpose purpose) {
        if (!selection.isGiven()) {
            throw CommandException.usage("select dead letters with --id, --key, --record, --reason or --all");
        }
        DeadLetterSelection.Queue queue = selection.read(sink);
        SinkEvidence evidence = queue.evidence();
        KeySequences keys = new KeySequences(evidence, sink.reader());
        Predicate<Assessment> isNamed = record -> selection.search().names(record.raw(), sink.records());
        List<Selected> selected = new ArrayList<>();
        DeadLetterSelection.Found found = selection.assess(
                sink,
                evidence,
                record -> selected.add(new Selected(
                        record.rejection().orElseThrow(),
                        standingOf(record, purpose, isNamed),
                        keys.blockedKeyOf(record),
                        record.isOpen(),
                        hasBlocked(record.evidence()))));
        Set<HeldRecord> rows = selection.rows(sink, evidence, found);
        Map<HeldKey, RecordPosition> starts = purpose == Purpose.DISMISS
                ? startsOfDismissal(selected, rows, new DeadLetterEvidence(evidence, sink.reader()), keys)
                : firstOfEachKey(selected, rows);

        List<Rejection> withoutRow = selected.stream()
                .filter(each -> each.standing() == Standing.DUE_WITHOUT_ROW)
                .map(Selected::deadLetter)
                .toList();
        Set<RecordPosition> positions =
                withoutRow.stream().map(Rejection::original).collect(Collectors.toSet());
        Holds sequences = keys.read(positions::contains, List.of(), starts);
        List<Rejection> unordered = new ArrayList<>();
        for (Rejection each : withoutRow) {
            // A stored row at this position would belong to another record, from before the topic was recreated.
            sequences
                    .at(each.original())
                    .filter(row -> evidence.holds().at(each.original()).isEmpty())
                    .ifPresentOrElse(rows::add, () -> unordered.add(each));
        }
        rows.addAll(leftBehind(selected, sequences));
        boolean omitsWaitingRecord = selected.stream().anyMatch(each -> each.standing() == Standing.UNNAMED_WAITING);
        return new ChosenRecords(
                selection, queue, found.states(), sequences, starts, unordered, rows, omitsWaitingRecord);
    }

    private static Standing standingOf(Assessment record, Purpose purpose, Predicate<Assessment> isNamed) {
        if (!purpose.isDue(record)) {
            return Standing.NOT_DUE;
        }
        if (purpose != Purpose.REDRIVE && record.evidence().isWaiting() && !isNamed.test(record)) {
            return Standing.UNNAMED_WAITING;
        }
        return record.hold().isPresent() ? Standing.DUE_WITH_ROW : Standing.DUE_WITHOUT_ROW;
    }

    /** The DLQ retains the task's own reason, whereas a failed redrive replaces it in the record's evidence. */
    private static boolean hasBlocked(RecordEvidence record) {
        return !record.isWaiting()
                && !record.sink()
                        .queue()
                        .rejection(record.fingerprint())
                        .orElseThrow()
                        .precedesSink();
    }

    /** A redrive starts at the first selected record of each blocked key. */
    private static Map<HeldKey, RecordPosition> firstOfEachKey(List<Selected> selected, Set<HeldRecord> rows) {
        Map<HeldKey, RecordPosition> first = new HashMap<>();
        for (Selected each : selected) {
            each.blockedKey()
                    .ifPresent(key -> first.merge(key, each.deadLetter().original(), ChosenRecords::earlier));
        }
        rows.forEach(row -> first.merge(row.key(), Holds.positionOf(row), ChosenRecords::earlier));
        return first;
    }

    /**
     * A dismissal applies only what has waited behind a blocking record, so it starts at that record, open or closed.
     * If no blocking record is open or selected, the dismissal starts at the first waiting record.
     */
    private static Map<HeldKey, RecordPosition> startsOfDismissal(
            List<Selected> selected, Set<HeldRecord> rows, DeadLetterEvidence deadLetters, KeySequences keys) {
        Holds stored = deadLetters.sink().holds();
        Map<HeldKey, RecordPosition> starts = new HashMap<>();
        for (Selected each : selected) {
            each.blockedKey()
                    .filter(key -> each.hasBlocked())
                    .ifPresent(key -> starts.merge(key, each.deadLetter().original(), ChosenRecords::later));
        }
        if (starts.keySet().stream().anyMatch(key -> stored.of(key).stream().allMatch(HeldRecord::isWaiting))) {
            // The selected record may have blocked its key earlier, and only the DLQ shows the latest block.
            List<Rejection> blocking = deadLetters.sink().queue().all().stream()
                    .filter(each -> !each.precedesSink() && !each.isOfWaitingRecord())
                    .toList();
            deadLetters
                    .pages(blocking)
                    .flatMap(List::stream)
                    .forEach(record -> keys.blockedKeyOf(record)
                            .filter(key -> starts.containsKey(key) && hasBlocked(record.evidence()))
                            .ifPresent(key -> starts.merge(key, record.position(), ChosenRecords::later)));
        }
        for (HeldKey key : firstOfEachKey(selected, rows).keySet()) {
            stored.of(key).stream()
                    .filter(row -> !row.isWaiting())
                    .forEach(row -> starts.merge(key, Holds.positionOf(row), ChosenRecords::later));
            starts.putIfAbsent(key, Holds.positionOf(stored.first(key)));
        }
        return starts;
    }

    private static RecordPosition earlier(RecordPosition one, RecordPosition other) {
        return other.precedes(one) ? other : one;
    }

    private static RecordPosition later(RecordPosition one, RecordPosition other) {
        return one.precedes(other) ? other : one;
    }

    /** Returns the first waiting record of each key that has a closed dead letter, unless an open one precedes it. */
    private static List<HeldRecord> leftBehind(List<Selected> selected, Holds sequences) {
        return selected.stream()
                .filter(each -> !each.isOpen())
                .flatMap(each -> each.blockedKey().stream())
                .map(sequences::first)
                .filter(HeldRecord::isWaiting)
                .toList();
    }

    SinkEvidence evidence() {
        return queue.evidence();
    }

    /** Returns the rows to dismiss or to correct. */
    Set<HeldRecord> withoutUnnamedWaiting(Sink sink) {
        return rows.stream()
                .filter(row -> !row.isWaiting() || selection.names(row, sink))
                .collect(Collectors.toSet());
    }

    /** Returns the plan with the selection's notes. A repair is refused unless all earlier decisions can be read. */
    Plan planIfDecisionsAreKnown(Supplier<Plan> planner) {
        return evidence()
                .decisions()
                .readError()
                .map(why -> Plan.refused("nothing was changed: " + why))
                .orElseGet(planner)
                .after(queue.notes().stream().map(Section::message).toList());
    }

    /**
     * Returns the plan if nothing is chosen. That is a success only if the operator has named nothing, or only records
     * that an earlier run has closed.
     */
    Plan noneIsOpen(Map<RecordState, Long> found, Predicate<RecordState> isLeftByEarlierRun) {
        Section table = Section.table("found", ReplayPlan.states(found));
        if (omitsWaitingRecord) {
            String note =
                    "Only waiting records are selected. To dismiss or correct a waiting record, use --record or --id.";
            return Plan.nothing(ExitCodes.ATTENTION, table, Section.message(note));
        }
        boolean isRepeated = !found.isEmpty() && found.keySet().stream().allMatch(isLeftByEarlierRun);
        return Plan.nothing(
                ExitCodes.okIf(!selection.isNarrowed() || isRepeated),
                table,
                Section.message("No such dead letter is open."));
    }
}
