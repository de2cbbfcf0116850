package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose among the open dead letters. */
final class DeadLetterSelection {
    @Mixin
    EventSearch search = new EventSearch();

    @Option(names = "--reason", paramLabel = "TEXT", description = "Only dead letters whose reason contains this.")
    String reason = "";

    @Option(names = "--all", description = "Every open dead letter.")
    boolean all;

    private boolean incomplete;

    boolean isGiven() {
        return all || !reason.isEmpty() || !search.isEmpty();
    }

    void require() {
        if (!isGiven()) {
            throw CommandException.usage("choose dead letters with --id, --key, --record, --reason or --all");
        }
    }

    /** Whether there may be open dead letters that could not be found. */
    boolean wasIncomplete() {
        return incomplete;
    }

    /** Reads the evidence, with the chosen dead letters. */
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
            report.note(earlier + " dead letters of " + sink.name() + " are left out by --since. It goes by the time of"
                    + " the event, so they may have been rejected later, and may be open.");
        }
        if (evidence.queue().withoutHeaders() > 0) {
            incomplete = true;
            report.note(evidence.queue().withoutHeaders() + " records in the queue of " + sink.name()
                    + " are left out, because they don't say where they come from."
                    + " Set errors.deadletterqueue.context.headers.enable=true, and replay.");
        }
        return evidence;
    }

    /** The chosen dead letters, open or not. */
    List<RecordEvidence> of(SinkEvidence evidence) {
        return evidence.deadLetters().stream()
                .filter(each -> each.rejection().orElseThrow().reason().contains(reason))
                .toList();
    }

    /** The same for a command that changes them, which must know what was decided before. */
    List<RecordEvidence> toChange(SinkEvidence evidence) {
        evidence.decisions().readError().ifPresent(why -> {
            throw CommandException.refused("nothing was changed: " + why);
        });
        return of(evidence);
    }

    /** Says that nothing was done. That is success only if nothing was named, or an earlier run has done it all. */
    int noneIsOpen(List<RecordEvidence> chosen, Predicate<RecordState> wanted, Report report) {
        report.table("found", ReplayPlan.states(chosen));
        report.note("No such dead letter is open.");
        return ExitCodes.okIf((search.isEmpty() && reason.isEmpty())
                || (!chosen.isEmpty()
                        && chosen.stream().map(RecordEvidence::state).allMatch(wanted)));
    }
}
