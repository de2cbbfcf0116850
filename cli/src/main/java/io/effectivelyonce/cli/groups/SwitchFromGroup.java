package io.effectivelyonce.cli.groups;

import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.OffsetMover;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Starts a stopped sink at the offsets of a consumer group.
 *
 * @param onRisk receives each risk with its fix, and throws unless the operator has accepted risks
 */
public record SwitchFromGroup(Sink sink, ConsumerGroup group, BiConsumer<String, String> onRisk, Report report) {
    private static final Duration REBALANCE = Duration.ofSeconds(10);

    /**
     * Sets the offsets and resumes the sink, as far as that is still to do.
     *
     * @param confirms prints the plan, and returns whether to carry it out
     */
    public void run(Predicate<String> confirms) {
        // The group's offsets are final only once its readers have left.
        requireNoReaders();
        OffsetCopy copy = new OffsetCopy(sink, group, OffsetCopy.Direction.FROM_GROUP);
        copy.print(report);
        SkippedEventsCheck skips = new SkippedEventsCheck(sink, group, onRisk, report);
        PrintedCommand status = PrintedCommand.of("status", sink.name());
        if (!sink.connector().is("STOPPED")) {
            if (!copy.changes().isEmpty()) {
                throw CommandException.refused(sink.name() + " was started without the offsets of " + group
                        + ", and may repeat its work; PUT " + sink.connector().path("stop") + ", and run this again");
            }
            skips.afterResume(copy);
            report.message("Nothing is left to do: " + sink.name() + " was started, and isn't behind " + group
                    + ". Follow it with: " + status);
            return;
        }
        skips.beforeResume(copy);
        List<TopicPartition> unknown = copy.withoutOffset();
        if (!unknown.isEmpty()) {
            onRisk.accept(
                    group + " has no valid offset for the records in " + unknown + ", so " + sink.name()
                            + " could repeat them",
                    "check the group's name and the sink's topics");
        }
        boolean isCopied = copy.changes().isEmpty();
        if (!confirms.test((isCopied ? "only resume " : "set the new offsets, and resume ") + sink.name())) {
            return;
        }
        if (!isCopied) {
            sink.connect().requireAccessToOffsets(sink.connector());
            OffsetMover.to(copy.changes(), sink);
        }
        sink.connect().resume(sink.name());
        report.message("Resumed. Follow it with: " + status);
    }

    private void requireNoReaders() {
        List<String> topics = sink.topics();
        List<String> readers = Polling.until(REBALANCE, () -> group.readersOf(topics))
                .orElseThrow(() -> CommandException.refused(
                        group + " is rebalancing, so Kafka can't say which topics it reads; run this again"));
        if (!readers.isEmpty()) {
            throw CommandException.refused(
                    group + " still reads the topics of " + sink.name() + "; stop " + readers + ", and run this again");
        }
    }
}
