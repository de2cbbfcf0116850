package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose among the open dead letters. */
final class DeadLetterChoice {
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

    /** Whether a queue had records that can't be attributed. */
    boolean wasIncomplete() {
        return incomplete;
    }

    List<DeadLetterQueue.Open> of(Sink sink, Resolutions resolutions, Report report) {
        DeadLetterQueue queue = new DeadLetterQueue(
                sink, search.since(), original -> search.isEmpty() || search.chooses(original, List.of(sink.events())));
        if (queue.withoutHeaders() > 0) {
            incomplete = true;
            report.note(queue.withoutHeaders() + " records in the queue of " + sink.name()
                    + " are left out, because they don't say where they come from."
                    + " Set errors.deadletterqueue.context.headers.enable=true, and replay.");
        }
        return queue.open(resolutions).stream()
                .filter(open -> open.letter().reason().contains(reason))
                .toList();
    }
}
