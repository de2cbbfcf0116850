package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedConnect;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.SimulatedSink;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.RandomRuns;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * A simulated JDBC sink whose partition grows, is edited or moves to another cluster. Event n has the offset n in the
 * first log, so that the simulated table also takes offsets as its versions.
 */
final class TopicHistory implements SimulatedSink {

    static final TopicPartition PARTITION = new TopicPartition(Event.TOPIC, 0);
    static final int FIRST = 60;

    enum Protection {
        PRODUCER_IDS,
        PRODUCER_VERSIONS,
        OFFSET_VERSIONS
    }

    final SplittableRandom random;
    final List<Throwable> failures = new ArrayList<>();

    /** The records that the producers have sent, with their offsets in the first log. */
    final List<SinkRecord> sent = new ArrayList<>();

    FakeCluster cluster = new FakeCluster();

    /** The lowest offset that a task has got since the last start. */
    long lowestDelivered;

    /** The offsets to which tasks went back although both the stored and the committed offset were higher. */
    final List<Long> rewindsBelowStored = new ArrayList<>();

    /** The records that the connector's transform drops. */
    private final List<SinkRecord> dropped = new ArrayList<>();

    private final Map<String, Long> seen = new HashMap<>();
    private final Protection protection;
    private final Setup setup;
    private final Run run;
    private final JdbcSinkConfig config;
    private SimulatedConnect connect;

    private TopicHistory(Protection protection, long seed) {
        this.protection = protection;
        this.random = new SplittableRandom(seed);
        Setup.Mode mode = protection == Protection.PRODUCER_IDS ? Setup.Mode.STATEMENTS : Setup.Mode.VERSIONS;
        this.setup = new Setup(
                mode,
                1,
                random.nextInt(1, 4),
                1 << random.nextInt(5),
                0,
                true,
                false,
                true,
                false,
                0,
                0,
                false,
                false,
                false);
        SimulatedScheduler scheduler = new SimulatedScheduler(seed);
        List<Event> events =
                IntStream.range(FIRST, FIRST + 150).mapToObj(this::event).toList();
        this.run = new Run(new Scenario(seed, setup, events, List.of()), scheduler, new History(scheduler, true, seen));
        run.table.hasTrigger = random.nextInt(4) == 0;
        Map<String, String> props = setup.properties();
        if (protection == Protection.OFFSET_VERSIONS) {
            props.put("version.from", "offset");
        }
        this.config = JdbcSinkConfig.of(props);
    }

    /** Runs the steps with several seeds, which choose the sink's options and the order of its threads. */
    static void check(Protection protection, Consumer<TopicHistory> steps) {
        long first = Long.getLong("seed", SimulationTest.USUAL_SEED) * SimulationTest.SEEDS_APART;
        for (long seed = first; seed < first + Integer.getInteger("histories", RandomRuns.count(2, 8)); seed++) {
            TopicHistory history = new TopicHistory(protection, seed);
            try {
                history.run.scheduler.run(() -> {
                    history.cluster.beginAt(PARTITION, FIRST);
                    // The sink's claims cover the whole partition, although its first records have expired.
                    history.run.database.rows().put(PARTITION, new OffsetUpdates.Row(FIRST, 0));
                    steps.accept(history);
                });
            } catch (AssertionError broken) {
                System.out.println(String.join("\n", history.run.history.lines()));
                throw new AssertionError("seed " + seed + ", " + history.setup + ": " + broken.getMessage(), broken);
            }
        }
    }

    /**
     * Offsets as versions drop a record only if its row exists. Otherwise each event has its own row, which shows a
     * loss.
     */
    private Event event(int n) {
        return Event.valid(n, protection == Protection.OFFSET_VERSIONS ? n % 3 : n);
    }

    void produce(int count) {
        produce(count, Duration.ZERO);
    }

    /** Sends events from a producer whose clock is ahead by the given time, which may be negative. */
    void produce(int count, Duration ahead) {
        for (int i = 0; i < count; i++) {
            run.scheduler.sleep(SECOND / 100);
            int n = FIRST + sent.size();
            sent.add(SinkRecords.timestamped(
                    run.scheduler.millis() + ahead.toMillis(), event(n).record(n, setup.mode())));
            append(sent.get(sent.size() - 1));
        }
    }

    /**
     * Sends events of two kinds, with markers of transactions between them. A transform drops the frequent kind, and
     * the other kind arrives up to an hour late. Each event's number is its offset.
     */
    void produceMixed(int count) {
        for (int i = 0; i < count; i++) {
            run.scheduler.sleep(SECOND / 100);
            int n = (int) cluster.end(PARTITION);
            SinkRecord record = event(n).record(n, setup.mode());
            switch (random.nextInt(4)) {
                case 0 -> cluster.appendGap(PARTITION);
                case 1 ->
                    cluster.append(SinkRecords.timestamped(run.scheduler.millis() - random.nextInt(3_600_000), record));
                default -> {
                    dropped.add(SinkRecords.timestamped(run.scheduler.millis(), record));
                    cluster.appendDroppedByConnect(PARTITION);
                }
            }
        }
    }

    void removeTransform() {
        dropped.forEach(record -> cluster.log(PARTITION).set((int) record.kafkaOffset(), record));
    }

    /** Returns the offsets of the records that the transform lets pass, but whose effect the database lacks. */
    List<Integer> unapplied() {
        return IntStream.range(FIRST, (int) cluster.end(PARTITION))
                .filter(n -> cluster.log(PARTITION).get(n) != null && !isApplied(n))
                .boxed()
                .toList();
    }

    /** Appends a copy of a record that was sent, with its timestamp. */
    void append(SinkRecord record) {
        cluster.append(SinkRecords.timestamped(
                record.timestamp(), event((int) record.kafkaOffset()).record(cluster.end(PARTITION), setup.mode())));
    }

    /** Copies all records to a new log that begins at this offset. The group's offset is translated, or missing. */
    void mirror(long firstOffset, boolean translated) {
        long unread = cluster.end(PARTITION) - cluster.committed(PARTITION);
        cluster = new FakeCluster();
        cluster.beginAt(PARTITION, firstOffset);
        sent.forEach(this::append);
        cluster.commit(PARTITION, translated ? cluster.end(PARTITION) - unread : firstOffset);
    }

    /** Sets the offset as the REST API does. */
    void alterOffset(long offset) {
        run.database.rows().put(PARTITION, new OffsetUpdates.Row(offset, run.scheduler.millis()));
        if (protection != Protection.OFFSET_VERSIONS) {
            removeCheckpoint();
        }
        cluster.commit(PARTITION, offset);
    }

    void removeCheckpoint() {
        run.database.rows().keySet().removeIf(TopicHistory::isCheckpoint);
    }

    static boolean isCheckpoint(Object key) {
        return key instanceof TopicPartition row && row.topic().matches(".* [(](read until|newest)[)]");
    }

    Map<Object, Object> backUp() {
        return new HashMap<>(run.database.rows());
    }

    void restore(Map<Object, Object> backup) {
        run.database.goDown(SECOND / 10);
        run.database.replicate();
        run.database.rows().clear();
        run.database.rows().putAll(backup);
    }

    void start() {
        lowestDelivered = Long.MAX_VALUE;
        connect = new SimulatedConnect(
                run.scheduler, run.history, cluster, List.of(PARTITION), setup.ofConnect(), 1, this);
        run.connect = connect;
        connect.start();
    }

    /** Lets a few faults hit the running task, each after a few of its steps. */
    void disturb() {
        List<Fault.Kind> faults = List.of(
                Fault.Kind.CRASH,
                Fault.Kind.REBALANCE,
                Fault.Kind.LOST_CONNECTION,
                Fault.Kind.LOST_COMMIT_ANSWER,
                Fault.Kind.FAILOVER);
        run.database.replicate();
        for (int left = random.nextInt(4); left > 0; left--) {
            int due = run.history.steps() + random.nextInt(30);
            run.scheduler.await(() -> run.history.steps() >= due, 15 * SECOND);
            run.inject(faults.get(random.nextInt(faults.size())), random.nextInt(8));
        }
    }

    /** Makes a task get the partition anew, and lets that task run for up to five seconds. */
    void reassign() {
        List<Fault.Kind> faults = List.of(Fault.Kind.REBALANCE, Fault.Kind.RESTART, Fault.Kind.CRASH);
        run.inject(faults.get(random.nextInt(faults.size())), random.nextInt(8));
        run.scheduler.sleep(random.nextLong(5 * SECOND));
    }

    /** Waits for longer than the sink needs to check an idle partition, unless the task fails. */
    void settle() {
        run.scheduler.await(() -> !failures.isEmpty(), 70 * SECOND);
    }

    void stop() {
        settle();
        connect.stop();
    }

    /** Runs the connector until it has nothing to do. */
    void drain() {
        start();
        stop();
    }

    /** Sends events, and runs the connector until it has read them. */
    void consume(int count) {
        produce(count);
        drain();
    }

    long rewinds() {
        return seen.getOrDefault("rewinds", 0L);
    }

    boolean isApplied(int n) {
        return run.database.get(new MemoryTable.Row(event(n).key())) instanceof Integer version && version >= n;
    }

    /**
     * Requires that nothing is lost, and that a further start reads nothing again. {@link Checks} refuses a second
     * effect.
     */
    void assertComplete() {
        assertThat(failures).isEmpty();
        assertThat(IntStream.range(FIRST, FIRST + sent.size()).filter(n -> !isApplied(n)))
                .as("lost events")
                .isEmpty();
        assertThat(cluster.committed(PARTITION)).isEqualTo(cluster.end(PARTITION));
        long before = rewinds();
        drain();
        assertThat(rewinds()).as("rewinds after a further start").isEqualTo(before);
    }

    @Override
    public SinkTask newTask(String name, SimulatedScheduler.Jvm jvm) {
        return new SimulatedTask(run, config, name, jvm);
    }

    /** An operator's skip passes records too, so these histories check the outcomes at their end. */
    @Override
    public boolean hasOutcome(SinkRecord record) {
        return true;
    }

    @Override
    public void taskFailed(Throwable error) {
        failures.add(error);
    }

    @Override
    public void wentBelowCommitted(TopicPartition partition, long offset) {
        if (offset < run.storedOffset(partition)) {
            rewindsBelowStored.add(offset);
        }
    }

    @Override
    public void disconnected(SimulatedScheduler.Jvm jvm) {
        run.database.disconnect(jvm);
    }

    @Override
    public void delivered(SinkRecord record) {
        lowestDelivered = Math.min(lowestDelivered, record.kafkaOffset());
    }
}
