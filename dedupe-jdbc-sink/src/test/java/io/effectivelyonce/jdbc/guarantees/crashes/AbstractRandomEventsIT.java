package io.effectivelyonce.jdbc.guarantees.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.RandomRuns;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random logs, cut into random polls, with crashes at random places, against a model that applies each event once in
 * order.
 */
public abstract class AbstractRandomEventsIT extends SuitePart {
    private static final int HOPELESS = 5_000;

    protected AbstractRandomEventsIT(ServerUnderTest server) {
        super(server);
    }

    /** An event between two polls. */
    enum Interruption {
        NOTHING,
        TASK_STOPS,
        TASK_BECOMES_ZOMBIE,
        BACKEND_DIES
    }

    /** One event of the log. Its key is the account, whose trail shows the order of its events. */
    record Payment(int event, int amount) {
        int account() {
            return 1 + event % 2;
        }
    }

    record Poll(int size, Interruption after) {}

    static LongStream seeds() {
        return new SplittableRandom(Long.getLong("seed", 22)).longs(RandomRuns.count(2, 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theResultIsAsIfEachEventWereAppliedOnceInOrder(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Payment> log = Stream.generate(() ->
                        new Payment(random.nextInt(1, 61), random.nextInt(10) == 0 ? HOPELESS : random.nextInt(1, 100)))
                .limit(random.nextInt(20, 121))
                .toList();
        List<Poll> polls = Stream.generate(() -> new Poll(random.nextInt(26), Interruption.values()[random.nextInt(4)]))
                .limit(random.nextInt(2, 9))
                .toList();

        deliver(log, polls, setup(random));
        assertThat(db.rows("SELECT id, balance, trail FROM accounts ORDER BY id"))
                .isEqualTo(expected(log));
        assertThat(db.count("payments")).isEqualTo(applied(log).size());
        assertThat(db.count("processed_events")).isEqualTo(applied(log).size());
    }

    private void deliver(List<Payment> log, List<Poll> polls, JdbcSinkProperties setup) {
        List<SinkTaskHarness> zombies = new ArrayList<>();
        // Each task has its own view of the topic, in which it goes back if it finds that another task has written.
        FakeCluster topic = new FakeCluster();
        SinkTaskHarness task = setup.start(topic, 0);
        long committed = 0;
        int at = 0;
        for (Poll poll : polls) {
            int end = Math.min(log.size(), at + poll.size());
            topic.append(records(log, at, end));
            task.poll();
            at = end;
            committed = Math.max(committed, task.committable());
            if (poll.after() == Interruption.BACKEND_DIES) {
                server.terminateOthers();
            } else if (poll.after() != Interruption.NOTHING) {
                if (poll.after() == Interruption.TASK_STOPS) {
                    task.stop();
                } else {
                    zombies.add(task);
                }
                at = (int) committed;
                topic = new FakeCluster().append(records(log, 0, at));
                task = setup.start(topic, committed);
            }
        }
        topic.append(records(log, at, log.size()));
        task.awaitOutcomes();
        zombies.add(task);
        zombies.forEach(SinkTaskHarness::awaitOutcomes);
        zombies.forEach(SinkTaskHarness::stop);
    }

    private List<SinkRecord> records(List<Payment> log, int from, int to) {
        List<SinkRecord> records = new ArrayList<>();
        for (int offset = from; offset < to; offset++) {
            Payment payment = log.get(offset);
            SinkRecord record = SinkRecords.event(
                    offset,
                    SinkRecords.id(payment.event()),
                    "Paid",
                    Map.of(
                            "account",
                            payment.account(),
                            "amount",
                            payment.amount(),
                            "at",
                            "2020-11-" + (10 + payment.event() % 9) + "T23:59:59Z"));
            records.add(SinkRecords.keyed("account " + payment.account(), record));
        }
        return records;
    }

    private List<Payment> applied(List<Payment> log) {
        Set<Integer> seen = new HashSet<>();
        List<Payment> applied = new ArrayList<>();
        for (Payment payment : log) {
            if (payment.amount() < HOPELESS && seen.add(payment.event())) {
                applied.add(payment);
            }
        }
        return applied;
    }

    private List<String> expected(List<Payment> log) {
        List<String> rows = new ArrayList<>();
        for (int account = 1; account <= 2; account++) {
            long balance = 0;
            StringBuilder trail = new StringBuilder();
            for (Payment payment : applied(log)) {
                if (payment.account() == account) {
                    balance += payment.amount();
                    trail.append(payment.amount()).append(' ');
                }
            }
            rows.add(account + " " + balance + " " + trail);
        }
        return rows;
    }

    private JdbcSinkProperties setup(SplittableRandom random) {
        JdbcSinkProperties setup = server.payments()
                .set("batch.size", Integer.toString(random.nextInt(1, 21)))
                .set("writers", Integer.toString(random.nextInt(1, 4)))
                .set("batch.order", random.nextBoolean() ? "statement" : "event")
                .set("offsets.mode", random.nextBoolean() ? "table" : "none")
                .set("event.id.type", random.nextBoolean() ? "text" : "uuid");
        return random.nextBoolean()
                ? setup
                : setup.set("dedupe.table.layout", server.pick("daily", "plain"))
                        .set(
                                "dedupe.retention.ms",
                                Long.toString(Duration.ofDays(36_500).toMillis()))
                        .set("event.time.from", "value.at");
    }
}
