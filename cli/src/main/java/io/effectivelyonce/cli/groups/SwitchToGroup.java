package io.effectivelyonce.cli.groups;

import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.evidence.UncommittedEffects;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.UnfinishedWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Stops a sink, and copies its offsets to a consumer group. A sink commits only up to its first unfinished record, so
 * the risk is that the group's consumers repeat the later records that the sink has finished.
 *
 * @param onRisk receives each risk with its fix, and throws unless the operator has accepted risks
 */
public record SwitchToGroup(Sink sink, ConsumerGroup group, BiConsumer<String, String> onRisk, Report report) {
    private static final Duration LAST_COMMIT = Duration.ofMinutes(2);

    /**
     * Stops the sink and copies its offsets, as far as that is still to do.
     *
     * @param confirms prints the plan, and returns whether to carry it out
     */
    public void run(Predicate<String> confirms) {
        if (sink.connector().is("STOPPED")) {
            copyFromStoppedSink(confirms);
        } else {
            stopAndCopy(confirms);
        }
    }

    private void stopAndCopy(Predicate<String> confirms) {
        OffsetCopy planned = printPlan();
        requireNoMembers();
        requireAccessToTopics();
        checkUnfinishedWork();
        checkSkippedEvents(planned);
        checkGroupName(planned);
        if (!confirms.test("stop " + sink.name() + ", and copy the sink's last offsets to " + group)) {
            return;
        }
        // After a failure, the sink must not run beside a consumer that has started meanwhile.
        BooleanSupplier mayResume = () -> !CommandException.fails(this::requireNoMembers);
        sink.connect().stopFor(sink.connector(), () -> copyAfterStop(planned), mayResume);
        printNextStep();
    }

    private void copyFromStoppedSink(Predicate<String> confirms) {
        awaitLastCommit();
        OffsetCopy copy = printPlan();
        if (copy.changes().isEmpty()
                && copy.withoutOffset().isEmpty()
                && !group.members().isEmpty()) {
            report.message(
                    "Nothing is left to copy: " + sink.name() + " is stopped, and " + group + " isn't behind it.");
            return;
        }
        requireNoMembers();
        requireAccessToTopics();
        checkUnfinishedWork();
        checkLastCommit(copy);
        checkSkippedEvents(copy);
        checkGroupName(copy);
        if (copy.changes().isEmpty()) {
            report.message("Nothing is left to copy.");
            printNextStep();
        } else if (confirms.test("copy the sink's last offsets to " + group)) {
            group.commit(copy.changes());
            printNextStep();
        }
    }

    private void copyAfterStop(OffsetCopy planned) {
        awaitLastCommit();
        OffsetCopy copy = new OffsetCopy(sink, group, OffsetCopy.Direction.TO_GROUP);
        if (!copy.changes().equals(planned.changes())) {
            report.message("The sink has committed further offsets:");
            copy.print(report);
            checkSkippedEvents(copy);
        }
        checkLastCommit(copy);
        requireNoMembers();
        if (!copy.changes().isEmpty()) {
            group.commit(copy.changes());
        }
    }

    private OffsetCopy printPlan() {
        OffsetCopy copy = new OffsetCopy(sink, group, OffsetCopy.Direction.TO_GROUP);
        copy.print(report);
        return copy;
    }

    private void printNextStep() {
        report.message(sink.name() + " stays stopped. Start the consumers of " + group + ".");
    }

    private void requireAccessToTopics() {
        if (!sink.admin().mayRead(sink.topics())) {
            throw new CommandException(sink.consumerSettings().missingGrant("Read on the topics " + sink.topics()));
        }
    }

    private void checkUnfinishedWork() {
        UnfinishedWork work = new UnfinishedWork(sink);
        work.notices().forEach(notice -> report.message("The group won't finish this: " + notice));
        work.obstacle().ifPresent(this::riskRepeats);
    }

    private void checkSkippedEvents(OffsetCopy copy) {
        new SkippedEventsCheck(sink, group, onRisk, report).beforeCopyToGroup(copy);
    }

    /** This check must come last, so that an operator who accepts its risk with --force has seen the others. */
    private void checkGroupName(OffsetCopy copy) {
        if (copy.isUnknownGroup()) {
            onRisk.accept(
                    "if the listener has another group than " + group.name() + ", it would repeat the work of "
                            + sink.name(),
                    "check the group's name");
        }
    }

    private void requireNoMembers() {
        List<String> members = group.members();
        if (members.isEmpty()) {
            return;
        }
        throw CommandException.refused("Kafka sets no offsets for " + group + " while it has members: " + members
                + ". Stop them all, including those that read other topics, run this again, and then start them."
                + " Or specify a new group with --force, and configure the restored listener with that group");
    }

    /**
     * Connect can show a connector without tasks while they still finish. They commit before they leave their group.
     */
    private void awaitLastCommit() {
        ConsumerGroup tasks = new ConsumerGroup(sink.admin(), sink.group());
        if (Polling.until(LAST_COMMIT, () -> Optional.of(tasks.members()).filter(List::isEmpty))
                .isEmpty()) {
            throw new CommandException(tasks + " still has members; see the workers' logs, and run this again");
        }
    }

    private void checkLastCommit(OffsetCopy copy) {
        List<TopicPartition> unknown = copy.withoutOffset();
        if (!unknown.isEmpty()) {
            onRisk.accept(
                    sink.name() + " has no valid offset for the records in " + unknown + ", so " + group
                            + " could repeat them",
                    "if the sink has never run, start the group's consumers without this command");
        }
        List<OffsetRange> unread = copy.unread();
        if (sink.reader().firstOfEach(unread).isEmpty()) {
            return;
        }
        UnfinishedWork.waitAt(unread, sink).ifPresent(this::riskRepeats);
        Optional<List<RecordPosition>> handled =
                sink.check("the uncommitted writes", () -> UncommittedEffects.in(unread, sink), Optional.empty());
        if (handled.isEmpty()) {
            report.message(
                    "Records are left for " + group + ". No table shows here whether some were in flight when the"
                            + " sink stopped; the group would repeat those.");
        } else if (!handled.get().isEmpty()) {
            riskRepeats("has handled " + handled.get().get(0) + " without committing it");
        }
    }

    private void riskRepeats(String finding) {
        onRisk.accept(
                sink.name() + " " + finding + ", and " + group
                        + " would repeat whatever the sink has done beyond its offsets",
                "let the sink run until effectively-once status reports it as idle");
    }
}
