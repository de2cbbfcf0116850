package io.effectivelyonce.sink;

import static io.effectivelyonce.sink.testing.TaskScenario.FILTERED;
import static io.effectivelyonce.sink.testing.TaskScenario.OK;
import static io.effectivelyonce.sink.testing.TaskScenario.P0;
import static io.effectivelyonce.sink.testing.TaskScenario.P1;
import static io.effectivelyonce.sink.testing.TaskScenario.P2;
import static io.effectivelyonce.sink.testing.TaskScenario.UNREADABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.FakeDeadLetterQueue;
import io.effectivelyonce.sink.testing.TaskScenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Runs a task inside Connect step by step, and keeps the set of offsets that have an outcome. No commit may go beyond
 * an offset that is not in that set.
 *
 * <p>The check is strict: results for an ended assignment don't count, so the record must be delivered again.
 */
final class Interleaving {
    enum Kind {
        APPEND,
        POLL,
        SETTLE,
        FIND_FAULT,
        REPORT_COMPLETES,
        REPORT_FAILS,
        ASSIGN,
        REVOKE,
        LOSE,
        REBALANCE_EAGERLY,
        COMMIT,
        FAIL_NEXT_COMMIT,
        PAUSE_OR_RESUME,
        CONNECT_GOES_BACK,
        SERVER_FORGETS,
        ANOTHER_TASK_WORKS,
        STOP,
        CRASH
    }

    record Step(Kind kind, int place, int pick) {}

    private static final List<TopicPartition> PARTITIONS = List.of(P0, P1, P2);
    private static final Outcome[] WRITER_OUTCOMES = {
        Outcome.APPLIED, Outcome.DUPLICATE, Outcome.STALE, Outcome.FILTERED
    };
    private static final int ROUNDS_TO_THE_END = 500;

    private final TaskScenario scenario = TaskScenario.tolerant(TaskScenario.limitedTo(4));
    private final Map<TopicPartition, Set<Long>> withOutcome = new HashMap<>();
    private final List<PendingRecord<String>> open = new ArrayList<>();
    private final List<FakeDeadLetterQueue.Report> openReports = new ArrayList<>();
    private final Map<TopicPartition, Long> lastCommitted = new HashMap<>();
    private boolean failsAwaitedReports;
    private int acceptedBefore;
    private int reportedBefore;

    Interleaving() {
        scenario.reporter.whenAwaited(report -> {
            if (failsAwaitedReports) {
                fails(report);
            } else {
                completes(report);
            }
        });
        for (TopicPartition partition : PARTITIONS) {
            long first = firstOffset(partition);
            scenario.cluster.beginAt(partition, first);
            withOutcome.put(partition, LongStream.range(0, first).boxed().collect(Collectors.toSet()));
            lastCommitted.put(partition, first);
        }
    }

    private static long firstOffset(TopicPartition partition) {
        return 3L * partition.partition();
    }

    void run(List<Step> script) {
        for (Step step : script) {
            failsAwaitedReports = step.pick() % 5 == 4;
            survive(() -> take(step));
            collectNewRecordsAndReports();
            requireNoCommitBeyondAPendingRecord(step);
        }
    }

    /**
     * Completes all records, and checks that each has an outcome and that the committed offsets are the end offsets.
     */
    void runToTheEnd() {
        failsAwaitedReports = false;
        survive(() -> scenario.worker.setPaused(false));
        for (int round = 0; round < ROUNDS_TO_THE_END && !complete(); round++) {
            survive(() -> {
                PARTITIONS.forEach(this::assign);
                scenario.worker.poll(2);
                collectNewRecordsAndReports();
                List.copyOf(open).forEach(entry -> settle(entry, Outcome.APPLIED));
                List.copyOf(openReports).forEach(this::completes);
                scenario.worker.commit();
            });
            requireNoCommitBeyondAPendingRecord(round);
        }
        for (TopicPartition partition : PARTITIONS) {
            assertThat(firstWithoutOutcome(partition))
                    .as("first record of %s without an outcome", partition)
                    .isEqualTo(scenario.cluster.end(partition));
            assertThat(scenario.committed(partition))
                    .as("committed offset of %s", partition)
                    .isEqualTo(scenario.cluster.end(partition));
        }
    }

    private void take(Step step) {
        TopicPartition partition = PARTITIONS.get(step.place() % PARTITIONS.size());
        boolean assigned = scenario.worker.context().assignment().contains(partition);
        switch (step.kind()) {
            case APPEND -> append(partition, step.pick());
            case POLL -> scenario.worker.poll(step.pick() % 5);
            case SETTLE -> {
                if (!open.isEmpty()) {
                    settle(open.get(step.pick() % open.size()), WRITER_OUTCOMES[step.place() % WRITER_OUTCOMES.length]);
                }
            }
            case FIND_FAULT -> {
                if (!open.isEmpty()) {
                    scenario.writer.findsFault(
                            open.remove(step.pick() % open.size()), new RecordException("a column is missing"));
                }
            }
            case REPORT_COMPLETES -> {
                if (!openReports.isEmpty()) {
                    completes(openReports.get(step.pick() % openReports.size()));
                }
            }
            case REPORT_FAILS -> {
                if (!openReports.isEmpty()) {
                    fails(openReports.get(step.pick() % openReports.size()));
                }
            }
            case ASSIGN -> assign(partition);
            case REVOKE -> {
                if (assigned) {
                    scenario.worker.revoke(partition);
                }
            }
            case LOSE -> {
                if (assigned) {
                    scenario.worker.lose(partition);
                }
            }
            case REBALANCE_EAGERLY -> rebalanceEagerly();
            case COMMIT -> scenario.worker.commit();
            case FAIL_NEXT_COMMIT -> scenario.worker.failNextCommit();
            case PAUSE_OR_RESUME -> scenario.worker.setPaused(step.pick() % 2 == 0);
            case CONNECT_GOES_BACK -> scenario.worker.goBackToLastCommitted();
            case SERVER_FORGETS -> {
                if (assigned) {
                    serverForgets(partition, step.pick());
                }
            }
            case ANOTHER_TASK_WORKS -> {
                if (!assigned) {
                    anotherTaskWorks(partition, step.pick());
                }
            }
            case STOP -> {
                scenario.worker.stop();
                restart();
            }
            case CRASH -> restart();
        }
    }

    private void append(TopicPartition partition, int pick) {
        long offset = scenario.cluster.end(partition);
        switch (pick % 8) {
            case 0 -> {
                scenario.cluster.append(partition, FILTERED);
                withOutcome.get(partition).add(offset);
            }
            case 1 -> {
                scenario.cluster.appendDroppedByConnect(partition);
                withOutcome.get(partition).add(offset);
            }
            case 2 -> scenario.cluster.append(partition, UNREADABLE);
            case 3, 4 -> scenario.cluster.appendUnderAnotherTopic(partition, "renamed", OK);
            default -> scenario.cluster.append(partition, OK);
        }
    }

    private void settle(PendingRecord<String> entry, Outcome outcome) {
        open.remove(entry);
        scenario.writer.settles(entry, outcome);
        if (entry.assignment().isActive()) {
            withOutcome.get(entry.assignment().partition()).add(entry.offset());
        }
    }

    private void completes(FakeDeadLetterQueue.Report report) {
        openReports.remove(report);
        report.completes();
        withOutcome
                .get(new TopicPartition(
                        report.record().originalTopic(), report.record().originalKafkaPartition()))
                .add(report.record().originalKafkaOffset());
    }

    private void fails(FakeDeadLetterQueue.Report report) {
        openReports.remove(report);
        report.fails(new TimeoutException("no broker"));
    }

    private void assign(TopicPartition partition) {
        if (!scenario.worker.context().assignment().contains(partition)) {
            scenario.worker.assign(partition);
            detectLostCommits(partition);
        }
    }

    private void rebalanceEagerly() {
        TopicPartition[] all = scenario.worker.context().assignment().toArray(TopicPartition[]::new);
        scenario.worker.revokeAndAssignAgain(all);
        for (TopicPartition partition : all) {
            detectLostCommits(partition);
        }
    }

    /**
     * The server loses its latest commits, and the writer reports that at the next put. Everything is committed before,
     * because until then the task rightly trusts the earlier results.
     */
    private void serverForgets(TopicPartition partition, int pick) {
        scenario.worker.poll(0);
        scenario.worker.commit();
        requireNoCommitBeyondAPendingRecord("the commit before the server forgets");
        long most = Math.min(scenario.committed(partition), firstWithoutOutcome(partition));
        long offset = firstOffset(partition) + pick % (most - firstOffset(partition) + 1);
        if (offset == scenario.committed(partition)) {
            return; // no committed offset is affected, so there is nothing to detect
        }
        withOutcome.get(partition).removeIf(one -> one >= offset && needsAnOutcome(partition, one));
        scenario.writer.forgetsFrom(partition, offset);
        scenario.worker.poll(pick % 3);
    }

    /** For a new partition the writer compares the server's offset with the committed one. */
    private void detectLostCommits(TopicPartition partition) {
        long remembered = firstWithoutOutcome(partition);
        if (remembered < scenario.committed(partition)) {
            scenario.writer.forgotBefore(partition, remembered);
        }
    }

    private void anotherTaskWorks(TopicPartition partition, int pick) {
        long from = Math.min(scenario.committed(partition), firstWithoutOutcome(partition));
        long to = Math.min(scenario.cluster.end(partition), from + pick % 4);
        for (long offset = from; offset < to; offset++) {
            withOutcome.get(partition).add(offset);
        }
        scenario.cluster.commit(partition, to);
    }

    /** If the task or Connect fails, Connect tries to commit once more, and the task is restarted. */
    private void survive(Runnable steps) {
        try {
            steps.run();
        } catch (ConnectException e) {
            collectNewRecordsAndReports();
            survive(() -> {
                scenario.worker.stop();
                restart();
            });
        }
    }

    private void restart() {
        scenario.startTask();
        open.clear();
        acceptedBefore = 0;
        PARTITIONS.forEach(this::assign);
    }

    private void collectNewRecordsAndReports() {
        List<PendingRecord<String>> accepted = scenario.writer.accepted();
        open.addAll(accepted.subList(acceptedBefore, accepted.size()));
        acceptedBefore = accepted.size();
        List<FakeDeadLetterQueue.Report> reports = scenario.reporter.reports();
        openReports.addAll(reports.subList(reportedBefore, reports.size()));
        reportedBefore = reports.size();
    }

    private boolean needsAnOutcome(TopicPartition partition, long offset) {
        SinkRecord record = scenario.cluster.log(partition).get((int) offset);
        return record != null && !record.value().equals(FILTERED);
    }

    private long firstWithoutOutcome(TopicPartition partition) {
        long offset = 0;
        while (withOutcome.get(partition).contains(offset)) {
            offset++;
        }
        return offset;
    }

    private boolean complete() {
        return PARTITIONS.stream()
                .allMatch(partition -> scenario.committed(partition) == scenario.cluster.end(partition)
                        && firstWithoutOutcome(partition) == scenario.cluster.end(partition));
    }

    private void requireNoCommitBeyondAPendingRecord(Object when) {
        for (TopicPartition partition : PARTITIONS) {
            long committed = scenario.committed(partition);
            if (committed != lastCommitted.put(partition, committed)) {
                assertThat(committed)
                        .as("committed offset of %s after %s", partition, when)
                        .isLessThanOrEqualTo(firstWithoutOutcome(partition));
            }
        }
    }
}
