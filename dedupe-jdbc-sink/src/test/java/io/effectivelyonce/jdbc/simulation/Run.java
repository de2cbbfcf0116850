package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.jdbc.simulation.MemoryDatabase.SECOND;

import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.simulation.ConnectFault;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedConnect;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.testing.FakeCluster;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One run of the real sink through a {@link Scenario}: the faults come one after the other, then they stop, and the
 * sink must finish.
 */
final class Run {
    static final LocalDate TODAY = LocalDate.ofInstant(SimulatedScheduler.BEGIN, ZoneOffset.UTC);
    static final LocalDate FIRST_CUTOFF = TODAY.minusDays(Setup.RETENTION_DAYS);

    /** How long the sink has after the last fault. */
    private static final int SECONDS_TO_FINISH = 300;

    /** Two checks of idle offsets fall into it. */
    private static final long LONG_OUTAGE = 65 * SECOND;

    /** Within this time every fault ends that doesn't keep the sink from finishing. */
    private static final long MAX_FAULT = 12 * SECOND;

    private static final int MAX_REPAIRS = 200;

    final SimulatedScheduler scheduler;
    final History history;
    final Checks checks;
    final HoldChecks holds;
    final RunSink sink;
    final MemoryDatabase database;
    final MemoryTable table;

    /** A {@link TopicHistory} replaces the connector at each start. */
    SimulatedConnect connect;

    private final Scenario scenario;
    private final FakeCluster cluster = new FakeCluster();
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final SimulatedScheduler.Jvm others = new SimulatedScheduler.Jvm();
    private final Producer producer;
    private final Operator operator;

    Run(Scenario scenario, SimulatedScheduler scheduler, History history) {
        Setup setup = scenario.setup();
        this.scenario = scenario;
        this.scheduler = scheduler;
        this.history = history;
        this.checks = new Checks(this, scenario);
        this.database = new MemoryDatabase(scheduler, history, new Commits());
        this.table = new MemoryTable(scheduler, database, checks::lacksParent);
        database.hasStandby = setup.standby();
        table.slowUntil = setup.slow() ? Long.MAX_VALUE : 0;
        this.holds = new HoldChecks(this, scenario);
        this.sink = new RunSink(this, setup.config());
        this.producer = new Producer(this, scenario);
        this.operator = new Operator(this, setup);
        while (scenario.events().stream().anyMatch(event -> event.partition() >= partitions.size())) {
            addPartition();
        }
        producer.takeFirstEvents().forEach(this::append);
        long ofAnotherSink = scenario.events().stream()
                .filter(event -> event.n() <= setup.begin())
                .count();
        cluster.commit(partitions.get(0), setup.first() + ofAnotherSink);
        this.connect =
                new SimulatedConnect(scheduler, history, cluster, partitions, setup.ofConnect(), setup.tasks(), sink);
        if (setup.renames()) {
            connect.renameTopics();
        }
    }

    TopicPartition addPartition() {
        TopicPartition partition = new TopicPartition(Event.TOPIC, partitions.size());
        partitions.add(partition);
        cluster.beginAt(partition, scenario.setup().first());
        return partition;
    }

    void append(Event event) {
        TopicPartition partition = partitions.get(event.partition());
        if (event.kind() == Event.Kind.GAP) {
            cluster.appendGap(partition);
        } else {
            SinkRecord record =
                    event.record(cluster.end(partition), scenario.setup().mode());
            cluster.append(record);
            sink.add(record, event);
        }
    }

    boolean mayLoseCommits() {
        return scenario.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.FAILOVER);
    }

    long storedOffset(TopicPartition partition) {
        return database.get(partition) instanceof OffsetUpdates.Row row ? row.next() : 0;
    }

    /** A run that keeps the text of its history. */
    static Run of(Scenario scenario) {
        SimulatedScheduler scheduler = new SimulatedScheduler(scenario.schedule());
        return new Run(scenario, scheduler, new History(scheduler, true, new HashMap<>()));
    }

    private final class Commits implements MemoryDatabase.Observer {
        @Override
        public void sending(SimulatedScheduler.Jvm client, Map<Object, Object> writes) {
            checks.sendingCommit(writes, partition -> connect.isOpen(client, partitions.get(partition)));
        }

        @Override
        public void committing(Map<Object, Object> writes) {
            checks.committing(writes);
            holds.committing(writes);
            if (writes.keySet().stream()
                    .anyMatch(key ->
                            key instanceof TopicPartition row && row.topic().endsWith("(writer 2)"))) {
                history.note("database", "stores the counter of a second writer", "");
            }
            if (partitions.stream().anyMatch(each -> writes.containsKey(each) && database.get(each) == null)) {
                // Without its first row, a partition whose commits were lost looks like one that the consumer has yet
                // to begin.
                database.replicate();
            }
        }

        @Override
        public void safe() {
            checks.safe();
        }

        @Override
        public void readingHolds(List<HeldKey> keys) {
            holds.reading(keys);
        }
    }

    /** Returns the guarantee that was broken; empty if all have held. */
    Optional<AssertionError> run() {
        try {
            scheduler.run(() -> {
                begin();
                for (Fault fault : scenario.faults()) {
                    int due = history.steps() + fault.after();
                    scheduler.await(() -> history.steps() >= due, 3 * SECOND);
                    history.note("FAULT", fault.kind().name(), fault.choice());
                    inject(fault.kind(), fault.choice());
                }
                producer.send(Integer.MAX_VALUE);
                finish(SECONDS_TO_FINISH);
                if (scenario.setup().holds()) {
                    finishHolds();
                }
            });
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(broken);
        }
    }

    /** The operator closes all dead letters, with or without replays before and after. Then every key must be free. */
    private void finishHolds() {
        holds.requireFewReads(partitions.size());
        database.disarm();
        scheduler.sleep(scenario.faults().isEmpty() ? 0 : MAX_FAULT);
        if (scheduler.random().nextInt(4) == 0) {
            holds.requireRenewedMetrics();
        }
        if (scheduler.random().nextInt(3) == 0 && !holds.open().isEmpty()) {
            if (!scenario.faults().isEmpty()) {
                // A task that has ended early may not have marked its followers as reported. This replay does that.
                replayAll();
            }
            holds.requireNoNewsFrom(this::replayAll);
        }
        closeDeadLetters();
        if (scheduler.random().nextInt(3) == 0) {
            replayAll();
            holds.requireNoneHeldAgain();
            closeDeadLetters();
        }
        producer.sendToEachKey();
        finish(SECONDS_TO_FINISH);
        holds.requireNoneHeld();
        holds.requireNoStatementIn(() -> {
            producer.sendToEachKey();
            finish(SECONDS_TO_FINISH);
        });
    }

    private void closeDeadLetters() {
        for (int round = 0; round < MAX_REPAIRS && !holds.open().isEmpty(); round++) {
            Fault.Kind repair = scheduler.random().nextBoolean() ? Fault.Kind.CORRECTION : Fault.Kind.DISMISSAL;
            asOperator(client -> operator.repair(client, repair, 0));
        }
    }

    private void replayAll() {
        connect.stop();
        partitions.forEach(partition -> setOffset(partition, 0));
        connect.start();
        finish(SECONDS_TO_FINISH);
        // The writers look for confirmed followers once a second.
        scheduler.sleep(2 * SECOND);
    }

    void begin() {
        if (scenario.setup().retention()) {
            Map<Object, Object> cutoff = Map.of(MemorySession.CUTOFF, FIRST_CUTOFF);
            checks.committing(cutoff);
            database.rows().putAll(cutoff);
        }
        connect.start();
    }

    /** After a while, an operator also mends what the sink may wait for. The result must then last. */
    void finish(int seconds) {
        int finished = 0;
        for (int second = 0; finished < 2; second++) {
            scheduler.sleep(SECOND);
            if (second == 2) {
                table.hasAllPartitions = true;
                table.hasParent |= !scenario.setup().tolerant();
                table.hasCheck = scenario.setup().tolerant();
            }
            Optional<String> unfinished =
                    checks.unfinished().or(holds::unfinished).or(connect::unfinished);
            if (second > seconds && unfinished.isPresent()) {
                throw new AssertionError(unfinished.get());
            }
            finished = unfinished.isEmpty() && !database.isDown() ? finished + 1 : 0;
        }
    }

    void inject(Fault.Kind fault, int choice) {
        long length = SimulatedConnect.length(choice);
        long until = scheduler.now() + length;
        switch (fault) {
            case REPLAY -> replay(partitions.get(choice % partitions.size()), choice / 3);
            case REFUSED_DEAD_LETTERS -> {
                checks.allowFailure();
                connect.inject(ConnectFault.REFUSED_DEAD_LETTERS, choice);
            }
            case SLOW_STANDBY -> {
                database.standbyBehindUntil = until + 2 * length;
                awaitDelay(length);
            }
            case OUTAGE -> {
                database.goDown(choice == 11 ? LONG_OUTAGE : length);
                database.loseUnflushed().ifPresent(checks::lost);
            }
            case FAILOVER -> {
                boolean losesCommits =
                        scenario.setup().offsets() || scenario.setup().standby();
                checks.lost(database.failOver(losesCommits ? 1 + choice / 2 : 0, choice % 2 == 0));
            }
            case LOCKED_ROW -> inBackground(client -> hold(client, new MemoryTable.Row(choice % 2), length));
            case SLOW_SERVER -> {
                table.slowUntil = Math.max(table.slowUntil, until);
                awaitDelay(length);
            }
            case MIGRATION, TRIGGER ->
                inBackground(client -> {
                    hold(client, MemoryTable.LOCK, length / 8);
                    table.version++;
                    table.hasTrigger |= fault == Fault.Kind.TRIGGER;
                });
            case MISSING_TABLE -> {
                checks.allowFailure();
                table.missingUntil = until;
            }
            case REFUSING_TABLE -> {
                checks.allowFailure();
                table.refusesUntil = until;
            }
            case PARENT_ARRIVES -> table.hasParent = true;
            case CLEANUP -> inBackground(client -> cleanUp(client, 1 + choice / 4));
            case LOST_CONNECTION, LOST_COMMIT_ANSWER, SLOW_COMMIT, DEADLOCK, COMBINED_WRITE_FAILS ->
                database.arm(fault);
            case MORE_EVENTS -> producer.send(1 + choice);
            case MORE_PARTITIONS -> producer.addPartition(choice);
            case CORRECTED_EVENT -> {
                scheduler.await(holds::hasHadHead, SECOND);
                producer.correctHead(choice);
            }
            case REDRIVE, CORRECTION, DISMISSAL -> {
                scheduler.await(holds::hasHadHead, SECOND);
                inBackground(client -> operator.repair(client, fault, choice));
            }
            default -> connect.inject(ConnectFault.valueOf(fault.name()), choice);
        }
    }

    /** Waits until the database keeps a request waiting, so that the next fault can come during that request. */
    private void awaitDelay(long atMost) {
        int before = database.delays;
        scheduler.await(() -> database.delays > before, atMost);
    }

    private interface Work {
        void run(MemoryDatabase.Client client) throws SQLException;
    }

    private void inBackground(Work work) {
        scheduler.start(others, () -> asOperator(work));
    }

    /** Returns whether the work has succeeded. */
    private boolean asOperator(Work work) {
        MemoryDatabase.Client client = database.connect("operator", others);
        try {
            work.run(client);
            return true;
        } catch (SQLException e) {
            return false;
        } finally {
            client.close();
        }
    }

    private static void hold(MemoryDatabase.Client client, Object key, long nanos) throws SQLException {
        client.send("locks", key, () -> {
            client.lock(key, true);
            client.work(nanos);
            return null;
        });
    }

    /** As {@link ClaimsCleaner} does: the cutoff is committed before a claim is deleted. */
    private void cleanUp(MemoryDatabase.Client client, int days) throws SQLException {
        client.send("moves the cutoff", days, () -> {
            client.lock(MemorySession.CUTOFF, true);
            LocalDate moved = ((LocalDate) client.read(MemorySession.CUTOFF)).plusDays(days);
            // A run with holds ends with events of today, which must not be too old.
            client.write(MemorySession.CUTOFF, scenario.setup().holds() && moved.isAfter(TODAY) ? TODAY : moved);
            return null;
        });
        client.commit();
        client.send("deletes claims", "", () -> {
            LocalDate cutoff = (LocalDate) client.read(MemorySession.CUTOFF);
            for (Event event : scenario.events()) {
                MemorySession.Claim claim = new MemorySession.Claim(event.n());
                if (client.read(claim) instanceof LocalDate day && day.isBefore(cutoff)) {
                    client.write(claim, null);
                }
            }
            return null;
        });
        client.commit();
    }

    /**
     * As through Connect's REST API: the connector is stopped, and the offset is set in the table and then in Kafka.
     */
    private void replay(TopicPartition partition, int quarters) {
        connect.stop();
        setOffset(partition, quarters);
        connect.start();
    }

    private void setOffset(TopicPartition partition, int quarters) {
        long committed = cluster.committed(partition);
        OffsetUpdates.Row row = (OffsetUpdates.Row) database.get(partition);
        // never forward, not even past commits that were lost
        long most = Math.min(committed, row == null ? committed : row.next());
        // Users replay to offset 0 also if the topic begins later.
        long offset = quarters == 0
                ? 0
                : Math.min(
                        most,
                        scenario.setup().first() + (most - scenario.setup().first()) * quarters / 4);
        boolean set = !scenario.setup().offsets()
                || (row != null
                        && asOperator(client -> {
                            client.send("sets an offset", offset, () -> {
                                client.write(partition, new OffsetUpdates.Row(offset, 0));
                                clearCheckpoint(client, partition);
                                return null;
                            });
                            client.commit();
                        }));
        cluster.commit(partition, set ? offset : committed);
    }

    /** As {@code OffsetsTable.alter} does, so that a record which the sink has never seen doesn't look like a move. */
    private static void clearCheckpoint(MemoryDatabase.Client client, TopicPartition partition) throws SQLException {
        for (String suffix : List.of(" (newest)", " (read until)")) {
            client.write(new TopicPartition(partition.topic() + suffix, partition.partition()), null);
        }
    }
}
