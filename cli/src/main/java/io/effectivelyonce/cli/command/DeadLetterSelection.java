package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select dead letters, and the search for the selected ones. */
final class DeadLetterSelection {
    @Mixin
    EventSearch search = new EventSearch();

    @Option(names = "--reason", paramLabel = "TEXT", description = "Only dead letters whose reason contains this.")
    String reason = "";

    @Option(names = "--all", description = "Every open dead letter.")
    boolean all;

    /** How many of the selected records that have been assessed are in each state. */
    final Map<RecordState, Long> states = new EnumMap<>(RecordState.class);

    boolean isGiven() {
        return all || !reason.isEmpty() || !search.isEmpty();
    }

    /** Reads the sink's evidence for the selected dead letters, and reports the dead letters that are left out. */
    SinkEvidence read(Sink sink, Report report) {
        AtomicLong earlier = new AtomicLong();
        SinkEvidence evidence = new SinkEvidence(sink, original -> {
            boolean chosen = search.isEmpty() || search.chooses(original, List.of(sink.records()));
            boolean isEarlier = search.since().isAfter(Instant.EPOCH)
                    && original.timestamp() < search.since().toEpochMilli();
            earlier.addAndGet(chosen && isEarlier ? 1 : 0);
            return chosen && !isEarlier;
        });
        if (earlier.get() > 0) {
            report.message(
                    earlier + " dead letters of " + sink.name() + " are left out by --since. It goes by the time of"
                            + " the event, so they may have been rejected later, and may be open.");
        }
        if (evidence.queue().withoutHeaders() > 0) {

            report.message(evidence.queue().withoutHeaders() + " records in the queue of " + sink.name()
                    + " are left out, because they don't say where they come from."
                    + " Set errors.deadletterqueue.context.headers.enable=true, and plan a replay with: "
                    + PrintedCommand.of("replay", sink.name()).with("--from beginning"));
        }
        return evidence;
    }

    /** Gives the action the evidence for each selected dead letter, open or not, and perhaps without its value. */
    void assess(DeadLetterEvidence deadLetters, Consumer<RecordEvidence> action) {
        deadLetters.assess(each -> {
            if (each.rejection().orElseThrow().reason().contains(reason)) {
                states.merge(each.state(), 1L, Long::sum);
                action.accept(each);
            }
        });
    }

    /** Returns the selected dead letters that meet the condition. */
    List<Rejection> matching(DeadLetterEvidence deadLetters, Predicate<RecordEvidence> condition) {
        List<Rejection> found = new ArrayList<>();
        assess(
                deadLetters,
                each -> each.rejection().filter(queued -> condition.test(each)).ifPresent(found::add));
        return found;
    }

    /**
     * Reads like {@link #read}, for changing the selected dead letters. That is refused unless all earlier decisions
     * can be read.
     */
    SinkEvidence readToChange(Sink sink, Report report) {
        if (!isGiven()) {
            throw CommandException.usage("choose dead letters with --id, --key, --record, --reason or --all");
        }
        SinkEvidence evidence = read(sink, report);
        evidence.decisions().readError().ifPresent(why -> {
            throw CommandException.refused("nothing was changed: " + why);
        });
        return evidence;
    }

    /**
     * Reports that no selected dead letter is open. That is a success only if none was named, or an earlier run has
     * closed them.
     */
    int noneIsOpen(Predicate<RecordState> wanted, Report report) {
        report.table("found", ReplayPlan.states(states));
        report.message("No such dead letter is open.");
        return ExitCodes.okIf((search.isEmpty() && reason.isEmpty())
                || (!states.isEmpty() && states.keySet().stream().allMatch(wanted)));
    }
}
