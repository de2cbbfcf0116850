package io.effectivelyonce.http.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.delivery.table.RequestStatus;
import io.effectivelyonce.delivery.table.SimulatedDatabase;
import io.effectivelyonce.sink.simulation.ConnectFault;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedConnect;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.SimulatedSink;
import io.effectivelyonce.sink.testing.FakeCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * One run of the real sink through a {@link Scenario}: the faults come one after the other, then they end, and the sink
 * must finish.
 */
final class Run implements SimulatedSink {
    /** How long the sink has after the last fault has ended. */
    private static final long TIME_TO_FINISH = 300 * SECOND;

    private final Scenario scenario;
    private final SimulatedScheduler scheduler;
    private final History history;
    private final Checks checks;
    private final Receiver receiver;
    private final SimulatedDatabase database;
    private SimulatedConnect connect;
    private final Map<String, String> config;
    private FakeCluster cluster;
    private final List<TopicPartition> partitions =
            List.of(new TopicPartition(Event.TOPIC, 0), new TopicPartition(Event.TOPIC, 1));
    private final List<SimulatedScheduler.Jvm> workers = new ArrayList<>();
    private final SimulatedScheduler.Jvm operator = new SimulatedScheduler.Jvm();
    private long faultsEnd;
    private int templates;

    Run(Scenario scenario, SimulatedScheduler scheduler, History history) {
        Setup setup = scenario.setup();
        this.scenario = scenario;
        this.scheduler = scheduler;
        this.history = history;
        this.checks = new Checks(scheduler, scenario);
        this.receiver = new Receiver(scheduler, history, setup, checks);
        this.database = new SimulatedDatabase(scheduler, history, checks);
        this.config = setup.properties();
        database.decide(Checks.EARLIER_EVENT, RequestStatus.SENT);
        useNewCluster(setup.first());
    }

    /** Puts all events into a cluster whose partitions begin at this offset. The sink will read them from there. */
    private void useNewCluster(long first) {
        cluster = new FakeCluster();
        partitions.forEach(partition -> cluster.beginAt(partition, first));
        scenario.events()
                .forEach(event -> cluster.append(event.record(cluster.end(partitions.get(event.partition())))));
        connect = new SimulatedConnect(
                scheduler,
                history,
                cluster,
                partitions,
                config,
                scenario.setup().tasks(),
                this);
    }

    /** Returns the guarantee that was broken; empty if all have held. */
    Optional<AssertionError> run() {
        try {
            scheduler.run(() -> {
                connect.start();
                for (Fault fault : scenario.faults()) {
                    int due = history.steps() + fault.after();
                    scheduler.await(() -> history.steps() >= due, 3 * SECOND);
                    history.note("FAULT", fault.kind().name(), fault.choice());
                    inject(fault.kind(), fault.choice());
                }
                finish();
            });
            return Optional.empty();
        } catch (AssertionError broken) {
            return Optional.of(broken);
        }
    }

    private void inject(Fault.Kind fault, int choice) {
        long length = SimulatedConnect.length(choice);
        faultsEnd = Math.max(faultsEnd, scheduler.now() + length);
        switch (fault) {
            case RECEIVER_DOWN, BUSY, LOST_REQUESTS, LOST_RESPONSES, ERRORS_AFTER_WORK, LATE_WORK, HANGING_REQUESTS ->
                receiver.begin(Receiver.Trouble.valueOf(fault.name()), length);
            case MAINTENANCE_PAGE, CUT_PAGES, CUT_SUCCESSES -> {
                // The replies of a mail server have no body.
                if (!scenario.setup().claimsLate()) {
                    receiver.begin(Receiver.Trouble.valueOf(fault.name()), length);
                }
            }
            case SLOW_RESPONSE, LOST_RESPONSE, LATE_COMMIT ->
                database.arm(SimulatedDatabase.Mishap.valueOf(fault.name()), length);
            case DATABASE_DOWN -> database.goDown(length);
            case FAILOVER ->
                database.failOver(scenario.setup().synchronous() ? 0 : 1 + choice)
                        .forEach(checks::lostInFailover);
            case PAUSED_WORKER -> {
                if (!workers.isEmpty()) {
                    SimulatedScheduler.Jvm worker = workers.get(Math.max(0, workers.size() - 1 - choice % 2));
                    worker.frozenUntil = Math.max(worker.frozenUntil, scheduler.now() + length);
                }
            }
            case REPLAY -> {
                connect.stop();
                if (choice % 2 == 0) {
                    partitions.forEach(partition -> cluster.commit(partition, cluster.nextRecord(partition, 0)));
                } else {
                    history.note("operator", "moves to a mirror", choice);
                    useNewCluster(choice);
                }
                connect.start();
            }
            case NEW_TEMPLATE -> {
                config.put("request.body", Setup.template(++templates));
                connect.inject(ConnectFault.RESTART, choice);
            }
            default -> connect.inject(ConnectFault.valueOf(fault.name()), choice);
        }
    }

    /** Waits for the end of the faults too, because a worker that was frozen may still send a request then. */
    private void finish() {
        scheduler.sleep(Math.max(0, faultsEnd - scheduler.now()));
        long end = scheduler.now() + TIME_TO_FINISH;
        do {
            scheduler.sleep(SECOND);
            if (scheduler.now() > end) {
                throw new AssertionError(connect.unfinished().orElseThrow());
            }
        } while (connect.unfinished().isPresent());
    }

    @Override
    public SinkTask newTask(String name, SimulatedScheduler.Jvm jvm) {
        workers.add(jvm);
        String task = name + workers.size(); // the letters repeat
        return scenario.setup().newTask(task, scheduler, receiver::receive, database);
    }

    @Override
    public void delivered(SinkRecord record) {
        checks.read(Event.idOf(record));
    }

    @Override
    public boolean hasOutcome(SinkRecord record) {
        return checks.hasOutcome(Event.idOf(record));
    }

    @Override
    public void rejected(SinkRecord record, Throwable error) {
        checks.rejected(Event.idOf(record), error);
    }

    /**
     * The task has stopped at an unknown request. An operator waits until the receiver is done with it, asks, and
     * records the truth.
     */
    @Override
    public void taskFailed(Throwable error) {
        checks.taskFailed(error);
        scheduler.start(
                operator, () -> scenario.events().stream().map(Event::id).forEach(this::decide));
    }

    private void decide(String event) {
        scheduler.await(() -> !checks.isAtReceiver(event), 10 * SECOND);
        if (!checks.isAtReceiver(event) && database.status(event).equals(Optional.of(RequestStatus.UNKNOWN))) {
            RequestStatus truth = checks.hasEffect(event) ? RequestStatus.SENT : RequestStatus.NOT_DONE;
            history.note("operator", "decides", List.of(event, truth));
            database.decide(event, truth);
        }
    }
}
