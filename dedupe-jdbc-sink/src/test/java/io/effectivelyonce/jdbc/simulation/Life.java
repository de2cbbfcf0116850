package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.jdbc.simulation.MemoryDatabase.SECOND;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** One run of the real sink through a {@link Scenario}: the faults come one after the other, then they stop, and the sink must finish. */
final class Life {
    static final LocalDate TODAY = LocalDate.ofInstant(SimulatedScheduler.BEGIN, ZoneOffset.UTC);
    static final LocalDate FIRST_CUTOFF = TODAY.minusDays(Setup.RETENTION_DAYS);

    /** How long the sink has after the last fault. */
    private static final int SECONDS_TO_FINISH = 300;

    /** Two checks of idle offsets fall into it. */
    private static final long LONG_OUTAGE = 65 * SECOND;

    final SimulatedScheduler scheduler;
    final History history;
    final Checks checks;
    final MemoryDatabase database;
    final MemoryTable table;
    final JdbcSinkConfig config;
    final Map<String, String> properties;
    final List<Partition> partitions = new ArrayList<>();

    int mostInPoll = 12;
    long refusesDeadLettersUntil;
    boolean dropsDeadLetters;

    private final Scenario scenario;
    private final SimulatedScheduler.Jvm others = new SimulatedScheduler.Jvm();
    private final Worker[] tasks;
    private final List<Worker> workers = new ArrayList<>();

    Life(Scenario scenario, SimulatedScheduler scheduler, History history) {
        Setup setup = scenario.setup();
        this.scenario = scenario;
        this.scheduler = scheduler;
        this.history = history;
        this.properties = setup.properties();
        this.config = setup.config();
        this.checks = new Checks(this, scenario);
        this.database = new MemoryDatabase(scheduler, history, this::committing);
        this.table = new MemoryTable(scheduler, database, checks::lacksParent);
        this.tasks = new Worker[setup.tasks()];
        table.slowUntil = setup.slow() ? Long.MAX_VALUE : 0;
        for (Event event : scenario.events()) {
            while (partitions.size() <= event.partition()) {
                partitions.add(new Partition(partitions.size()));
            }
            partitions.get(event.partition()).add(event, setup.mode());
        }
        partitions.forEach(partition -> partition.task = partition.name.partition() % tasks.length);
        Partition first = partitions.get(0);
        first.begin = (int) first.events.stream()
                .filter(event -> event.n() <= setup.begin())
                .count();
        first.committed = first.begin;
    }

    /** A life that keeps the text of its history. */
    static Life of(Scenario scenario) {
        SimulatedScheduler scheduler = new SimulatedScheduler(scenario.schedule());
        return new Life(scenario, scheduler, new History(scheduler, true, new HashMap<>()));
    }

    private void committing(Map<Object, Object> writes) {
        checks.committing(writes);
        if (writes.keySet().stream()
                .anyMatch(
                        key -> key instanceof TopicPartition row && row.topic().endsWith("(writer 2)"))) {
            history.note("database", "stores the marker of a second writer", "");
        }
        if (partitions.stream().anyMatch(each -> writes.containsKey(each.name) && database.get(each.name) == null)) {
            // without its first row, a partition whose commits were lost looks like one that the consumer has yet to
            // begin
            database.replicate();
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
                finish(SECONDS_TO_FINISH);
            });
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(broken);
        }
    }

    void begin() {
        if (scenario.setup().retention()) {
            Map<Object, Object> cutoff = Map.of(MemorySession.CUTOFF, FIRST_CUTOFF);
            checks.committing(cutoff);
            database.rows().putAll(cutoff);
        }
        for (int task = 0; task < tasks.length; task++) {
            replace(task, 0);
        }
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
            Optional<String> unfinished = checks.unfinished();
            if (second > seconds && unfinished.isPresent()) {
                throw new AssertionError(unfinished.get());
            }
            boolean replacedRuns =
                    workers.stream().anyMatch(worker -> worker.stopping && !worker.ended && !worker.jvm.dead);
            if (second > seconds && replacedRuns) {
                throw new AssertionError("a task doesn't stop");
            }
            finished = unfinished.isEmpty() && !database.isDown() && !replacedRuns ? finished + 1 : 0;
        }
    }

    private void replace(int task, long delay) {
        Worker worker = new Worker(this, task, "task " + (char) ('A' + workers.size() % 26));
        tasks[task] = worker;
        workers.add(worker);
        scheduler.start(worker.jvm, () -> {
            scheduler.sleep(delay);
            worker.run();
        });
    }

    /** Called when a task has ended. */
    void restartLater(int task, Worker ended) {
        if (tasks[task] == ended) {
            replace(task, scheduler.random().nextLong(SECOND / 2));
        }
    }

    private void expel(int task, long delay) {
        Worker worker = tasks[task];
        worker.expelled = true;
        worker.jvm.replaced = true;
        worker.stopping = true;
        partitions.stream().filter(each -> each.holder == worker).forEach(each -> each.holder = null);
        replace(task, delay);
    }

    void inject(Fault.Kind fault, int choice) {
        int task = choice % tasks.length;
        Worker worker = tasks[task];
        Partition partition = partitions.get(choice % partitions.size());
        // from a millisecond to four seconds
        long length = (SECOND / 500) << choice;
        long until = scheduler.now() + length;
        switch (fault) {
            case CRASH -> {
                worker.jvm.dead = true;
                if (choice < 9) { // otherwise its machine has gone, and the database doesn't notice
                    database.disconnect(worker.jvm);
                }
                expel(task, length / 4);
            }
            case RESTART -> worker.stopping = true;
            case REBALANCE -> {
                partition.task = (partition.task + 1) % tasks.length;
                worker.revokesAll = tasks.length == 1 || choice >= 9;
            }
            case FROZEN_WORKER -> {
                worker.jvm.frozenUntil = until;
                expel(task, 0);
            }
            case STUCK_TASK -> {
                worker.stuckUntil = until;
                expel(task, 0);
            }
            case SEEK_BACK -> worker.seeksBack = true;
            case REPLAY -> replay(partition, choice / 3);
            case REFUSED_DEAD_LETTERS -> {
                checks.allowFailure();
                refusesDeadLettersUntil = until;
                dropsDeadLetters = choice % 2 == 0;
            }
            case OUTAGE -> database.goDown(choice == 11 ? LONG_OUTAGE : length);
            case FAILOVER ->
                checks.lost(database.failOver(scenario.setup().offsets() ? 1 + choice / 2 : 0, choice % 2 == 0));
            case LOCKED_ROW -> inBackground(client -> hold(client, new MemoryTable.Row(choice % 2), length));
            case SLOW_SERVER -> table.slowUntil = Math.max(table.slowUntil, until);
            case MIGRATION ->
                inBackground(client -> {
                    hold(client, MemoryTable.LOCK, length / 8);
                    table.version++;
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
            case LOST_OFFSET_COMMIT, LOST_CONNECTION, LOST_COMMIT_ANSWER, SLOW_COMMIT, DEADLOCK, COMBINED_WRITE_FAILS ->
                database.arm(fault);
        }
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
            client.write(MemorySession.CUTOFF, ((LocalDate) client.read(MemorySession.CUTOFF)).plusDays(days));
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

    /** As through Connect's REST API: the connector is stopped, and the offset is set in the table and then in Kafka. */
    private void replay(Partition partition, int quarters) {
        List<Worker> running = List.of(tasks);
        Arrays.fill(tasks, null);
        running.forEach(worker -> worker.stopping = true);
        scheduler.await(() -> running.stream().allMatch(worker -> worker.ended), 60 * SECOND);
        OffsetUpdates.Row row = (OffsetUpdates.Row) database.get(partition.name);
        // never forward, not even past commits that were lost
        int offset = (int) Math.min(partition.committed, row == null ? partition.committed : row.next()) * quarters / 4;
        boolean set = !scenario.setup().offsets()
                || (row != null
                        && asOperator(client -> {
                            client.send("sets an offset", offset, () -> {
                                client.write(partition.name, new OffsetUpdates.Row(offset, 0));
                                return null;
                            });
                            client.commit();
                        }));
        partition.committed = set ? offset : partition.committed;
        for (int task = 0; task < tasks.length; task++) {
            replace(task, 0);
        }
    }
}
