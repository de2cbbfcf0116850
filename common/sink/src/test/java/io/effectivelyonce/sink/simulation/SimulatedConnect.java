package io.effectivelyonce.sink.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.sink.testing.FakeCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A connector whose tasks run inside Kafka's own {@code WorkerSinkTask}, on simulated threads. Each task has a worker
 * of its own, and a task that ends is started again. At every offset commit, each earlier record must have an outcome
 * or be in the dead letter queue.
 *
 * <p>Its methods are to be called inside {@link SimulatedScheduler#run}, except for the constructor and the settings.
 */
public final class SimulatedConnect {
    final SimulatedScheduler scheduler;
    final History history;
    final FakeCluster cluster;
    final Map<String, String> config;
    final SimulatedSink sink;
    final ConsumerGroup group;
    final SimulatedDeadLetterQueue deadLetters;

    int maxInPoll = 12;
    boolean renamesTopics;
    boolean failsNextCommit;
    long slowCommitsUntil;

    /** How often records have arrived since the beginning. */
    int arrivals;

    private final List<TopicPartition> partitions;
    private final SimulatedScheduler.Jvm operator = new SimulatedScheduler.Jvm();
    private final List<SimulatedWorker> workers = new ArrayList<>();

    /** The current worker of each task; null while the connector is stopped. */
    private final SimulatedWorker[] tasks;

    private int pauses;

    /** The cluster must have the first records already, and the committed offsets at which the sink begins. */
    public SimulatedConnect(
            SimulatedScheduler scheduler,
            History history,
            FakeCluster cluster,
            List<TopicPartition> partitions,
            Map<String, String> config,
            int tasks,
            SimulatedSink sink) {
        this.scheduler = scheduler;
        this.history = history;
        this.cluster = cluster;
        this.partitions = partitions;
        this.config = config;
        this.sink = sink;
        this.tasks = new SimulatedWorker[tasks];
        this.deadLetters = new SimulatedDeadLetterQueue(scheduler, history, sink);
        this.group = new ConsumerGroup(
                cluster, partitions, tasks, record -> deadLetters.contains(record) || sink.hasOutcome(record));
    }

    /** Sets the most records that one poll returns. */
    public void pollAtMost(int records) {
        maxInPoll = records;
    }

    /** Adds a transform that puts {@code renamed.} in front of each topic. */
    public void renameTopics() {
        renamesTopics = true;
    }

    /** Ends the polls that wait, because the caller has appended records to the cluster. */
    public void recordsArrived() {
        arrivals++;
    }

    /** Lets a task take the partition that the caller has added to the list of partitions. */
    public void partitionAdded(TopicPartition partition) {
        group.add(partition, tasks.length);
    }

    /** Starts all tasks, at first or after {@link #stop}. */
    public void start() {
        for (int task = 0; task < tasks.length; task++) {
            replace(task, 0);
        }
    }

    /**
     * Stops the connector and waits for its tasks, so that the caller can change the committed offsets in the cluster.
     */
    public void stop() {
        List<SimulatedWorker> running = List.of(tasks);
        Arrays.fill(tasks, null);
        running.forEach(SimulatedWorker::requestStop);
        scheduler.await(() -> running.stream().allMatch(worker -> worker.ended), 60 * SECOND);
    }

    private void replace(int task, long delay) {
        SimulatedWorker worker = new SimulatedWorker(this, task, "task " + (char) ('A' + workers.size() % 26));
        tasks[task] = worker;
        workers.add(worker);
        scheduler.start(worker.jvm, () -> {
            scheduler.sleep(delay);
            worker.run();
            if (tasks[task] == worker) {
                replace(task, scheduler.random().nextLong(SECOND / 2));
            }
        });
    }

    /**
     * How long a fault with this choice lasts, in nanoseconds: from two milliseconds to four seconds for the choices 0
     * to 11.
     */
    public static long length(int choice) {
        return (SECOND / 500) << choice;
    }

    /** Makes a fault happen. The choice, from 0 and usually below 12, decides whom it hits and its {@link #length}. */
    public void inject(ConnectFault fault, int choice) {
        int task = choice % tasks.length;
        SimulatedWorker worker = tasks[task];
        TopicPartition partition = partitions.get(choice % partitions.size());
        long until = scheduler.now() + length(choice);
        switch (fault) {
            case CRASH -> {
                worker.jvm.dead = true;
                if (choice < 9) {
                    sink.disconnected(worker.jvm);
                }
                expelAndReplace(task, length(choice) / 4);
            }
            case RESTART -> worker.requestStop();
            case REBALANCE -> {
                group.move(partition, tasks.length);
                if (tasks.length == 1 || choice >= 9) {
                    Arrays.stream(tasks).forEach(each -> each.consumer.revokesAll = true);
                }
            }
            case LOST_PARTITIONS -> {
                worker.consumer.stuckUntil = until;
                expel(worker);
                group.move(partition, tasks.length);
            }
            case FROZEN_WORKER -> {
                worker.jvm.frozenUntil = until;
                expelAndReplace(task, 0);
            }
            case STUCK_TASK -> {
                worker.consumer.stuckUntil = until;
                expelAndReplace(task, 0);
            }
            case PAUSE -> pause(length(choice));
            case SEEK_BACK -> worker.seekBack();
            case LOST_OFFSET_COMMIT -> failsNextCommit = true;
            case SLOW_OFFSET_COMMITS -> slowCommitsUntil = until;
            case SLOW_DEAD_LETTERS -> deadLetters.slowUntil = until;
            case REFUSED_DEAD_LETTERS -> {
                deadLetters.refusesUntil = until;
                deadLetters.refusesAtOnce = choice % 2 == 0;
            }
        }
    }

    private void expel(SimulatedWorker worker) {
        worker.consumer.expelled = true;
        group.releaseAll(worker.consumer);
    }

    private void expelAndReplace(int task, long delay) {
        SimulatedWorker worker = tasks[task];
        expel(worker);
        worker.jvm.replaced = true;
        worker.requestStop();
        replace(task, delay);
    }

    private void pause(long nanos) {
        changePauses(1);
        scheduler.start(operator, () -> {
            scheduler.sleep(nanos);
            changePauses(-1);
        });
    }

    private void changePauses(int by) {
        pauses += by;
        Arrays.stream(tasks).filter(Objects::nonNull).forEach(worker -> worker.setPaused(isPaused()));
    }

    boolean isPaused() {
        return pauses > 0;
    }

    /** Whether the task of this worker has opened the partition and has not finished closing it. */
    public boolean isOpen(SimulatedScheduler.Jvm jvm, TopicPartition partition) {
        return workers.stream().anyMatch(worker -> worker.jvm == jvm && worker.open.contains(partition));
    }

    /** What Connect has yet to do before a run may end; empty if nothing. */
    public Optional<String> unfinished() {
        for (TopicPartition partition : partitions) {
            long committed = cluster.committed(partition);
            if (cluster.nextRecord(partition, committed) < cluster.end(partition)) {
                return Optional.of("an offset is never committed: " + partition + " stays at " + committed);
            }
        }
        return workers.stream().anyMatch(worker -> worker.consumer.leaving && !worker.ended && !worker.jvm.dead)
                ? Optional.of("a task doesn't stop")
                : Optional.empty();
    }
}
