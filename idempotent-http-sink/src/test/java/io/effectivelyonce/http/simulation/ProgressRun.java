package io.effectivelyonce.http.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.delivery.table.RequestStatus;
import io.effectivelyonce.delivery.table.SimulatedDatabase;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.sink.simulation.ConnectFault;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedConnect;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.SimulatedSink;
import io.effectivelyonce.sink.testing.FakeCluster;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * A run in which faults don't end and the topic grows. The sink has its default pauses, and most records have a key of
 * their own.
 */
final class ProgressRun implements SimulatedSink {
    /** The status that stands for a receiver to which no connection is possible. */
    static final int DOWN = 0;

    private static final int PARTITIONS = 2;

    final SimulatedScheduler scheduler;
    final SimulatedDatabase database;
    final Map<String, String> config;
    final Set<String> rejected = new HashSet<>();

    /** The status that the receiver gives to an attempt for an event which doesn't fail by itself. */
    Supplier<Integer> status = () -> 200;

    /** The status for the events that fail by themselves. */
    int failingStatus = 500;

    /** The seconds in the header Retry-After of each failure; 0 leaves the header out. */
    int retryAfter;

    Duration latency = Duration.ofMillis(10);
    int attempts;

    private final Setup setup;

    private final SimulatedScheduler.Jvm network = new SimulatedScheduler.Jvm();
    private final FakeCluster cluster = new FakeCluster();
    private final List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
            .mapToObj(n -> new TopicPartition(Event.TOPIC, n))
            .toList();

    private final SimulatedConnect connect;
    private final Map<String, Long> failsUntil = new HashMap<>();
    private final Set<String> sent = new HashSet<>();
    private final Set<String> unsentGood = new HashSet<>();
    private int events;

    ProgressRun(long seed, Setup.Protection protection, int tasks, int inFlight) {
        setup = new Setup(
                protection, OnUnknown.RESEND, tasks, inFlight, 86_400, true, false, true, 0, Setup.Method.POST);
        config = setup.properties();
        config.remove("retry.backoff.max.ms");
        config.put("response.rules", "retry:500");
        scheduler = new SimulatedScheduler(seed);
        History history = new History(scheduler, false, new HashMap<>());
        database = new SimulatedDatabase(scheduler, history, new SimulatedDatabase.Observer() {});
        connect = new SimulatedConnect(scheduler, history, cluster, partitions, config, tasks, this);
        connect.pollAtMost(100);
    }

    /** Starts the connector and takes these steps. */
    void run(Runnable steps) {
        scheduler.run(() -> {
            connect.start();
            steps.run();
        });
    }

    void addGood(int count) {
        IntStream.range(0, count).forEach(n -> unsentGood.add(add()));
    }

    /** Adds records that get {@link #failingStatus} for this time. */
    void addFailing(int count, Duration time) {
        IntStream.range(0, count).forEach(n -> failsUntil.put(add(), scheduler.now() + time.toNanos()));
    }

    /** Adds records with one key to the first partition. They get {@link #failingStatus} for ever. */
    void addFailingWithOneKey(int count) {
        IntStream.range(0, count).forEach(n -> failsUntil.put(add(0, 0), Long.MAX_VALUE));
    }

    void addGoodToSecondPartition(int count) {
        IntStream.range(0, count).forEach(n -> unsentGood.add(add(1, events + 1)));
    }

    /** Adds records that an earlier task has sent without committing their offsets. */
    void addSent(int count) {
        for (int n = 0; n < count; n++) {
            String event = add();
            sent.add(event);
            database.decide(event, RequestStatus.SENT);
        }
    }

    private String add() {
        return add((events + 1) % PARTITIONS, events + 1);
    }

    private String add(int partition, int key) {
        events++;
        Event event = new Event(events, partition, key, false);
        cluster.append(event.record(cluster.end(partitions.get(event.partition())), Event.TIME.plusMillis(events)));
        return event.id();
    }

    void inject(ConnectFault fault) {
        connect.inject(fault, scheduler.random().nextInt(12));
    }

    void replay() {
        connect.stop();
        partitions.forEach(partition -> cluster.commit(partition, 0));
        connect.start();
    }

    void pass(Duration time) {
        scheduler.sleep(time.toNanos());
    }

    long second() {
        return scheduler.now() / SECOND;
    }

    void requireGoodSentWithin(Duration bound) {
        scheduler.await(() -> unsentGood.isEmpty() || !rejected.isEmpty(), bound.toNanos());
        assertThat(rejected).as("the dead letters").isEmpty();
        assertThat(unsentGood).as("the good records that wait after %s", bound).isEmpty();
    }

    private void receive(SimulatedSender.Request request, Consumer<HttpResult> respond) {
        String event = request.key().orElse(request.event());
        boolean hasEffect = request.method().equals("POST");
        // A mail server refuses a recipient before the final dot.
        int answer = hasEffect && setup.claimsLate() ? 200 : answer(event);
        scheduler.start(network, () -> {
            pass(latency);
            if (hasEffect && answer == 200) {
                sent.add(event);
                unsentGood.remove(event);
            }
            respond.accept(
                    answer == DOWN
                            ? new HttpResult.NoResponse(HttpResult.Failure.NOT_CONNECTED, "no connection")
                            : response(answer));
        });
    }

    private HttpResult response(int answer) {
        Map<String, List<String>> headers = answer == 200 || retryAfter == 0
                ? Map.of()
                : Map.of("Retry-After", List.of(Integer.toString(retryAfter)));
        return new HttpResult.Response(answer, HttpHeaders.of(headers, (name, value) -> true), new byte[0], true);
    }

    private int answer(String event) {
        attempts++;
        int ofAll = status.get();
        return ofAll == 200 && scheduler.now() < failsUntil.getOrDefault(event, 0L) ? failingStatus : ofAll;
    }

    @Override
    public SinkTask newTask(String name, SimulatedScheduler.Jvm jvm) {
        return setup.newTask(name, scheduler, this::receive, database);
    }

    @Override
    public boolean hasOutcome(SinkRecord record) {
        return sent.contains(Event.idOf(record));
    }

    @Override
    public void rejected(SinkRecord record, Throwable error) {
        rejected.add(Event.idOf(record));
    }

    @Override
    public void taskFailed(Throwable error) {
        throw new AssertionError(error);
    }
}
