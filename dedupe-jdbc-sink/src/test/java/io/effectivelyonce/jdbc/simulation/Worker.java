package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.jdbc.writer.JdbcSinkWriter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.StartedSinkTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** A worker with one task, which it runs in the steps of Connect's {@code WorkerSinkTask}. */
final class Worker implements SinkTaskContext {
    private static final long COMMIT_INTERVAL = 2 * MemoryDatabase.SECOND;

    /** What the consumer and Connect keep for an assigned partition. */
    private static final class Position {
        final Partition partition;
        int next;
        int delivered;
        int lastCommitted;
        boolean paused;

        Position(Partition partition) {
            this.partition = partition;
            seek(partition.committed);
        }

        void seek(int offset) {
            next = offset;
            delivered = offset;
            lastCommitted = offset;
        }

        boolean hasRecords() {
            return !paused && next < partition.end;
        }
    }

    final SimulatedScheduler.Jvm jvm = new SimulatedScheduler.Jvm();

    /** The group has given its partitions to others, and it doesn't know that yet. */
    boolean expelled;

    boolean stopping;
    boolean ended;
    boolean revokesAll;
    boolean seeksBack;
    long stuckUntil;

    private final Life life;
    private final SimulatedScheduler scheduler;
    private final int number;
    private final String name;
    private final Map<String, String> props;
    private final Map<TopicPartition, Position> positions = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> rewinds = new HashMap<>();
    private StartedSinkTask<JdbcEvent> task;
    private long timeout = Long.MAX_VALUE;
    private long nextCommit;

    /** @param number the task's number, which its successors have too */
    Worker(Life life, int number, String name) {
        this.life = life;
        this.scheduler = life.scheduler;
        this.number = number;
        this.name = name;
        this.props = life.properties;
        jvm.skew = scheduler.random().nextBoolean() ? 0 : scheduler.random().nextLong(3 * MemoryDatabase.SECOND);
    }

    void run() {
        task = start();
        nextCommit = scheduler.now() + COMMIT_INTERVAL;
        try {
            while (!stopping || expelled) {
                iterate();
            }
        } catch (ConnectException e) {
            life.history.note(name, "fails", e.getMessage());
            life.checks.taskFailed(e);
        }
        revoke(List.copyOf(positions.values()));
        task.stop();
        life.history.note(name, "has stopped", "");
        ended = true;
        life.restartLater(number, this);
    }

    private StartedSinkTask<JdbcEvent> start() {
        JdbcSinkConfig config = life.config;
        ErrorTolerance tolerance = ErrorTolerance.of(props, this);
        AtomicInteger writers = new AtomicInteger();
        JdbcSinkWriter writer = new JdbcSinkWriter(
                config,
                () -> new MemorySessionSource(life, name + "." + writers.incrementAndGet(), jvm, config),
                Optional.empty(),
                scheduler,
                tolerance,
                name,
                TaskMetrics.detached());
        RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(config);
        RecordConverter<JdbcEvent> interrupted = record -> {
            if (scheduler.random().nextInt(16) == 0) {
                step(MemoryDatabase.SECOND / 100);
            }
            return converter.convert(record);
        };
        return new StartedSinkTask<>(this, interrupted, writer, tolerance, writer.limits(), new OutcomeMetrics());
    }

    /** Lets other threads run, and faults come. */
    private void step(long atMost) {
        life.history.step();
        scheduler.sleep(scheduler.random().nextLong(atMost));
        if (scheduler.now() < stuckUntil) {
            scheduler.sleep(stuckUntil - scheduler.now());
        }
    }

    private void iterate() {
        if (scheduler.now() >= nextCommit) {
            nextCommit = scheduler.now() + COMMIT_INTERVAL;
            commit(preCommit(positions.values()));
        }
        long wait = Math.min(timeout, nextCommit - scheduler.now());
        timeout = Long.MAX_VALUE;
        rewind();
        scheduler.await(() -> stopping || isRebalanceDue() || hasRecords(), wait);
        if (scheduler.now() < stuckUntil) {
            step(1);
        }
        if (isRebalanceDue()) {
            rebalance();
        }
        List<SinkRecord> records = poll();
        if (!records.isEmpty()) {
            step(MemoryDatabase.SECOND / 200);
            life.history.note(name, "gets records", new Offsets(records));
        }
        task.put(records);
        positions.values().forEach(position -> position.delivered = position.next);
    }

    private record Offsets(List<SinkRecord> records) {
        @Override
        public String toString() {
            return records.stream()
                    .map(record -> record.kafkaPartition() + "@" + record.kafkaOffset())
                    .collect(Collectors.joining(" "));
        }
    }

    private boolean hasRecords() {
        for (Position position : positions.values()) {
            if (position.hasRecords()) {
                return true;
            }
        }
        return false;
    }

    private void rewind() {
        rewinds.forEach((partition, offset) -> positions.get(partition).seek(offset.intValue()));
        rewinds.clear();
        if (seeksBack) {
            seeksBack = false;
            for (Position position : positions.values()) {
                position.seek(position.lastCommitted);
                life.checks.begunAnew(position.partition);
            }
        }
    }

    private List<SinkRecord> poll() {
        List<SinkRecord> records = new ArrayList<>();
        int most = scheduler.random().nextInt(1, life.mostInPoll + 1);
        for (Position position : positions.values()) {
            boolean fetched = positions.size() == 1 || scheduler.random().nextInt(4) > 0;
            while (fetched && records.size() < most && position.hasRecords()) {
                while (position.partition.records.get(position.next) == null) {
                    position.next++;
                }
                life.checks.delivered(position.partition.events.get(position.next));
                records.add(position.partition.records.get(position.next++));
            }
        }
        return records;
    }

    private boolean isRebalanceDue() {
        for (Partition partition : life.partitions) {
            if (partition.holder == this ? partition.task != number : isFreeFor(partition)) {
                return true;
            }
        }
        return expelled || revokesAll;
    }

    private boolean isFreeFor(Partition partition) {
        return partition.holder == null && partition.task == number && !stopping;
    }

    private void rebalance() {
        if (expelled) {
            life.history.note(name, "has lost its partitions", "");
            task.close(List.copyOf(positions.keySet()));
            positions.clear();
            expelled = false;
        }
        revoke(positions.values().stream()
                .filter(position -> revokesAll || position.partition.task != number)
                .toList());
        revokesAll = false;
        List<TopicPartition> added = new ArrayList<>();
        for (Partition partition : life.partitions) {
            if (isFreeFor(partition)) {
                partition.holder = this;
                life.checks.begunAnew(partition);
                positions.put(partition.name, new Position(partition));
                added.add(partition.name);
                life.history.note(name, "is assigned", partition.name + " at " + partition.committed);
            }
        }
        task.open(added);
    }

    private void revoke(List<Position> revoked) {
        if (revoked.isEmpty()) {
            return;
        }
        List<TopicPartition> names =
                revoked.stream().map(position -> position.partition.name).toList();
        life.history.note(name, "gives up", names);
        Map<TopicPartition, OffsetAndMetadata> safe = preCommit(revoked);
        task.close(names);
        commit(safe);
        for (Position position : revoked) {
            positions.remove(position.partition.name);
            if (position.partition.holder == this) {
                position.partition.holder = null;
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> preCommit(Collection<Position> of) {
        Map<TopicPartition, OffsetAndMetadata> delivered = new HashMap<>();
        of.forEach(position -> delivered.put(position.partition.name, new OffsetAndMetadata(position.delivered)));
        return delivered.isEmpty() ? delivered : task.preCommit(delivered);
    }

    /** If anything has changed, Connect commits the last offset again for partitions that the task has left out. */
    private void commit(Map<TopicPartition, OffsetAndMetadata> safe) {
        if (safe.entrySet().stream()
                .allMatch(each -> each.getValue().offset() == positions.get(each.getKey()).lastCommitted)) {
            return;
        }
        step(MemoryDatabase.SECOND / 200);
        if (life.database.takeFault(Fault.Kind.LOST_OFFSET_COMMIT)) {
            life.history.note(name, "loses an offset commit", "");
            return;
        }
        for (Position position : positions.values()) {
            OffsetAndMetadata offset = safe.get(position.partition.name);
            if (position.partition.holder == this) {
                position.lastCommitted = offset == null ? position.lastCommitted : (int) offset.offset();
                position.partition.committed = position.lastCommitted;
                life.history.note(name, "commits to Kafka", position.partition.name + " at " + position.lastCommitted);
                life.checks.offsetCommitted(position.partition);
            }
        }
    }

    @Override
    public ErrantRecordReporter errantRecordReporter() {
        return (record, error) -> {
            Event event = life.partitions.get(record.kafkaPartition()).events.get((int) record.kafkaOffset());
            life.history.note(name, "reports a dead letter", error.getMessage());
            life.checks.rejected(event, error);
            CompletableFuture<Void> report = new CompletableFuture<>();
            boolean refused = scheduler.now() < life.refusesDeadLettersUntil;
            if (refused && life.dropsDeadLetters) {
                life.history.note(name, "drops a dead letter", "");
                return CompletableFuture.completedFuture(null);
            }
            scheduler.start(jvm, () -> {
                scheduler.sleep(scheduler.random().nextLong(MemoryDatabase.SECOND / 4));
                if (refused) {
                    life.history.note(name, "has a dead letter refused", "");
                    report.completeExceptionally(new IllegalStateException("the queue refuses it"));
                } else {
                    life.checks.inQueue(event);
                    report.complete(null);
                }
            });
            return report;
        };
    }

    @Override
    public Map<String, String> configs() {
        return props;
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {
        offsets.forEach(this::offset);
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        life.history.note(name, "rewinds", partition + " to " + offset);
        rewinds.put(partition, offset);
    }

    @Override
    public void timeout(long millis) {
        timeout = millis * 1_000_000;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return positions.keySet();
    }

    @Override
    public void pause(TopicPartition... partitions) {
        List.of(partitions).forEach(partition -> positions.get(partition).paused = true);
    }

    @Override
    public void resume(TopicPartition... partitions) {
        List.of(partitions).forEach(partition -> positions.get(partition).paused = false);
    }

    @Override
    public void requestCommit() {
        nextCommit = 0;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        throw new UnsupportedOperationException("the metrics are detached");
    }
}
