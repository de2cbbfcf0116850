package io.effectivelyonce.http.integration.order;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class KeyOrderTest {
    private final SinkRecords mails = SinkRecords.newTopic();

    @Test
    void eachRecordIsOneRequestAndAsManyAreInFlightAsAllowed() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("max.in.flight.requests", "8"))) {
            task.put(mails.mails(100));
            await().until(() -> receiver.arrivals().size() == 8);
            task.staysPending(Duration.ofMillis(100));
            held.countDown();
            task.awaitOutcomes();

            assertThat(receiver.done()).hasSize(100).doesNotHaveDuplicates();
            assertThat(receiver.maxInParallel()).isEqualTo(8);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(100);
        }
    }

    /** Each record fails up to three times, in different ways. */
    @Test
    void recordsWithTheSameKeyTakeEffectInOrderWhateverFailsInBetween() {
        Random random = new Random(Long.getLong("seed", 22));
        Map<String, Integer> failures = new ConcurrentHashMap<>();
        try (Receiver receiver = Receiver.start().treating(mail -> {
                    synchronized (random) {
                        boolean fails = random.nextInt(3) == 0 && failures.merge(mail.key(), 1, Integer::sum) <= 3;
                        return fails
                                ? List.of(Reply.refused(500), Reply.lost(), Reply.cut(), Reply.refused(503))
                                        .get(random.nextInt(4))
                                : Reply.ok();
                    }
                });
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("retry.backoff.max.ms", "20"))) {
            List<SinkRecord> records = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                records.add(mails.mail("customer " + i % 7, Integer.toString(i)));
            }
            task.put(records).awaitOutcomes();

            Map<Integer, List<Integer>> byCustomer = new HashMap<>();
            receiver.done()
                    .forEach(text -> byCustomer
                            .computeIfAbsent(Integer.parseInt(text) % 7, customer -> new ArrayList<>())
                            .add(Integer.parseInt(text)));
            assertThat(receiver.done()).hasSize(200);
            assertThat(byCustomer.values())
                    .allSatisfy(texts -> assertThat(texts).isSorted().doesNotHaveDuplicates());
        }
    }

    @Test
    void aRecordThatIsRetriedHoldsUpOnlyItsOwnKey() {
        Set<String> broken = ConcurrentHashMap.newKeySet();
        broken.add("first of a");
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> broken.contains(mail.body()) ? Reply.refused(500) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.put(List.of(
                    mails.mail("a", "first of a"),
                    mails.mail("a", "second of a"),
                    mails.mail("b", "first of b"),
                    mails.mail("b", "second of b"),
                    mails.mail("c", "first of c")));
            await().untilAsserted(
                            () -> assertThat(receiver.done()).containsOnly("first of b", "second of b", "first of c"));
            task.staysPending(Duration.ofMillis(300));
            assertThat(task.deadLetters()).isEmpty();

            broken.clear();
            task.awaitOutcomes();

            assertThat(receiver.done()).hasSize(5).endsWith("first of a", "second of a");
        }
    }

    /** Unlike an overload, which holds up all records. */
    @ParameterizedTest
    @ValueSource(ints = {409, 429})
    void aConflictOrADelayHoldsUpOnlyItsOwnKey(int status) {
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> mail.body().equals("busy")
                                ? Reply.refused(status).with("Retry-After", "300")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("response.rules", "delay:429"))) {
            List<SinkRecord> records = new ArrayList<>(List.of(mails.mail("busy", "busy")));
            records.addAll(mails.mails(50));
            task.put(records);

            await().until(() -> receiver.done().size() == 50);
            assertThat(receiver.arrivals()).hasSize(51);
        }
    }

    @Test
    void aTemporaryConflictIsRetriedAfterTheRequestedPause() {
        AtomicInteger conflicts = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> conflicts.incrementAndGet() == 1
                                ? Reply.refused(409).with("Retry-After", "1")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.write(mails.mails(1));

            List<Receiver.Arrival> arrivals = receiver.arrivals();
            assertThat(arrivals).hasSize(2);
            assertThat(arrivals.get(1).nanos() - arrivals.get(0).nanos())
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
        }
    }

    @Test
    void recordsWithoutAKeyDontWaitForEachOther() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("max.in.flight.requests", "4"))) {
            task.put(List.of(mails.mail(null, "1"), mails.mail(null, "2"), mails.mail(null, "3")));
            await().until(() -> receiver.arrivals().size() == 3);
            held.countDown();
            task.awaitOutcomes();
        }
    }

    @Test
    void requestsRespectTheConfiguredRate() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("max.requests.per.second", "20"))) {
            long start = System.nanoTime();
            task.put(mails.mails(11)).awaitOutcomes();

            assertThat(System.nanoTime() - start)
                    .isGreaterThanOrEqualTo(Duration.ofMillis(500).toNanos());
        }
    }
}
