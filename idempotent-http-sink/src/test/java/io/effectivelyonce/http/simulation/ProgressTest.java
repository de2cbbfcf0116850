package io.effectivelyonce.http.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.simulation.Setup.Protection;
import io.effectivelyonce.sink.simulation.ConnectFault;
import io.effectivelyonce.sink.simulation.WithoutLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Good records keep flowing while faults last. All times are virtual. */
@ExtendWith(WithoutLog.class)
@Tag("system")
class ProgressTest {
    private static final long SEED = Long.getLong("seed", 22);
    private static final Duration FOREVER = Duration.ofDays(1_000);

    /** Two of the longest pauses, the lease of a task that has crashed, and time to read the topic. */
    private static final Duration BOUND = Duration.ofSeconds(100);

    static LongStream seeds() {
        return LongStream.range(0, SEED == 22 ? 8 : 200).map(run -> SEED * 1_000 + run);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void sendsGoodRecordsThroughFaults(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Protection[] protections = Protection.values();
        Protection protection = protections[Math.floorMod(seed, protections.length)];
        ProgressRun run = new ProgressRun(seed, protection, random.nextInt(1, 3), 1 << random.nextInt(5));
        run.run(() -> {
            for (int round = 0; round < 5; round++) {
                run.addFailing(random.nextInt(16), random.nextBoolean() ? FOREVER : Duration.ofMinutes(3));
                run.pass(Duration.ofMillis(1L << random.nextInt(17)));
                run.addGood(random.nextInt(2, 30));
                run.pass(Duration.ofMillis(random.nextInt(200)));
                switch (random.nextInt(4)) {
                    case 0 -> run.inject(ConnectFault.RESTART);
                    case 1 -> run.inject(ConnectFault.CRASH);
                    case 2 -> run.inject(ConnectFault.REBALANCE);
                    default -> run.replay();
                }
                run.requireGoodSentWithin(BOUND);
            }
        });
    }

    /** The longer topics have many times the records that a task can hold, and more failing ones too. */
    @ParameterizedTest
    @CsvSource({
        "LATE_CLAIMS, 12, 0",
        "LATE_CLAIMS, 40, 0",
        "LATE_CLAIMS, 12, 0.5",
        "TABLE, 12, 0",
        "KEYS_AND_TABLE, 40, 0"
    })
    void passesSentRecordsAfterRestart(Protection protection, int failing, String rate) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, 4);
        run.config.putAll(Map.of("max.buffered.records", "500", "max.requests.per.second", rate));

        for (int n = 0; n < failing; n++) {
            run.addFailing(1, FOREVER);
            run.addSent(120);
        }
        run.addGood(10);
        run.run(() -> run.requireGoodSentWithin(BOUND));
    }

    /** The other partition is read during the pauses of the failing record, and also during its slow attempts. */
    @ParameterizedTest
    @CsvSource({"KEYS, 10", "KEYS, 1900", "TABLE, 10", "TABLE, 300", "KEYS_AND_TABLE, 300", "LATE_CLAIMS, 10"})
    void passesKeyThatFillsTask(Protection protection, int latencyMillis) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, 4);
        run.config.put("max.buffered.records", "100");
        run.latency = Duration.ofMillis(latencyMillis);
        run.addFailingWithOneKey(300);

        run.run(() -> {
            for (int round = 0; round < 20; round++) {
                run.pass(Duration.ofMillis(2_500));
                run.addGoodToSecondPartition(2);
                run.requireGoodSentWithin(run.latency.plusSeconds(1));
            }
        });
    }

    /**
     * The records that fill the task come just after a report of the held-up records, and nothing else happens before
     * the next attempt.
     */
    @Test
    void passesKeyThatFillsTaskDuringLongPause() {
        ProgressRun run = new ProgressRun(SEED, Protection.KEYS, 1, 4);
        run.config.putAll(
                Map.of("max.buffered.records", "100", "retry.backoff.ms", "600000", "retry.backoff.max.ms", "600000"));
        run.addFailingWithOneKey(1);

        run.run(() -> {
            run.pass(Duration.ofSeconds(30));
            run.addFailingWithOneKey(1);
            run.pass(Duration.ofMillis(20));
            run.addFailingWithOneKey(300);
            run.pass(Duration.ofSeconds(1));
            run.addGoodToSecondPartition(2);
            run.requireGoodSentWithin(Duration.ofSeconds(2));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"KEYS", "LATE_CLAIMS"})
    void resumesAfterOutageBesideFailingRecords(Protection protection) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, 4);
        run.run(() -> {
            for (int n = 0; n < 40; n++) {
                run.addFailing(1, FOREVER);
                run.addGood(2);
            }
            run.pass(Duration.ofMinutes(1));
            run.status = () -> ProgressRun.DOWN;
            run.addGood(6);
            run.pass(Duration.ofMinutes(2));
            run.status = () -> 200;
            run.requireGoodSentWithin(BOUND);
        });
    }

    @ParameterizedTest
    @CsvSource({"LATE_CLAIMS, ''", "KEYS, ''", "TABLE, wait:429", "KEYS, delay:429", "KEYS_AND_TABLE, retry:429"})
    void rejectsNothingWhileThrottled(Protection protection, String rules) {
        ProgressRun run = new ProgressRun(SEED, protection, 2, 16);
        run.config.putAll(Map.of("record.max.attempts", "4", "retry.backoff.ms", "1000", "response.rules", rules));
        Map<Long, Integer> bySecond = new HashMap<>();
        run.status = () -> bySecond.merge(run.second(), 1, Integer::sum) > 20 ? 429 : 200;
        run.addGood(300);
        run.run(() -> run.requireGoodSentWithin(Duration.ofMinutes(rules.startsWith("delay") ? 10 : 1)));
    }

    /**
     * Such a record pauses the others at first, and again after a restart, but on a topic that has been quiet at most
     * one good record waits for one pause.
     *
     * <p>Between pauses, new records and retries take turns. So each throttled record can cause two pauses before the
     * first good record is tried. A success lets only one of them wait alone, so each further one can cause two more.
     */
    @ParameterizedTest
    @CsvSource({
        "KEYS, 16, 1, 429, 30, -1",
        "KEYS, 1, 1, 429, 30, 4",
        "KEYS, 16, 10, 429, 30, -1",
        "KEYS, 16, 3, 429, 0, -1",
        "KEYS, 4, 1, 403, 30, 4",
        "KEYS, 4, 1, 500, 30, -1",
        "KEYS, 4, 1, 502, 30, -1",
        "KEYS, 4, 3, 503, 0, -1",
        "TABLE, 4, 1, 503, 30, 4",
        "KEYS_AND_TABLE, 16, 3, 429, 30, 4",
        "LATE_CLAIMS, 4, 3, 429, 0, 4"
    })
    void passesThrottledRecords(
            Protection protection, int inFlight, int throttled, int status, int retryAfter, String maxAttempts) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, inFlight);
        run.config.put("record.max.attempts", maxAttempts);
        run.failingStatus = status;
        run.retryAfter = retryAfter;
        run.addFailing(throttled, FOREVER);
        int maxPauses = 2 * throttled + 2 * (throttled - 1);
        run.run(() -> {
            for (int start = 0; start < 2; start++) {
                run.addGood(300);
                run.requireGoodSentWithin(Duration.ofSeconds(35L * maxPauses));
                int delayed = 0;
                for (int n = 0; n < 5; n++) {
                    run.pass(Duration.ofSeconds(100));
                    long added = run.second();
                    run.addGood(1);
                    run.requireGoodSentWithin(Duration.ofSeconds(35));
                    delayed += run.second() - added > 2 ? 1 : 0;
                }
                assertThat(delayed).as("the good records that have waited").isLessThanOrEqualTo(1);
                run.inject(ConnectFault.RESTART);
            }
        });
    }

    /**
     * The limits on requests are a quarter to two thirds above what the server would get if every refusal paused all
     * records. The hourly quota has a wider limit. When a quota runs out, successes and refusals arrive in any order,
     * so a few records are taken to have limits of their own. If the last ten records are such, each repeats its
     * request after every Retry-After of the last hour, which makes up to 1,200 requests. With a quota of one, each
     * success lets one more record repeat on its own, and the random pauses decide how early that begins.
     */
    @ParameterizedTest
    @CsvSource({
        "KEYS, 16, 429, 1, 20, 1, 300, 590",
        "KEYS, 16, 429, 0, 20, 1, 300, 890",
        "KEYS, 16, 429, 30, 1, 30, 16, 117",
        "KEYS, 1, 429, 30, 1, 30, 30, 73",
        "KEYS, 16, 403, 30, 2, 30, 100, 1090",
        "KEYS, 16, 429, 30, 20, 3600, 70, 1600",
        "TABLE, 16, 503, 10, 5, 10, 100, 370",
        "LATE_CLAIMS, 4, 429, 0, 30, 60, 150, 277",
        "LATE_CLAIMS, 4, 429, 0, 1, 60, 20, 370"
    })
    void pausesAllAtLimitOfServer(
            Protection protection,
            int inFlight,
            int status,
            int retryAfter,
            int quota,
            int seconds,
            int records,
            int maxRequests) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, inFlight);
        run.config.putAll(Map.of("record.max.attempts", "4", "record.retry.timeout.ms", "1000"));
        Map<Long, Integer> byPeriod = new HashMap<>();
        run.status = () -> byPeriod.merge(run.second() / seconds, 1, Integer::sum) > quota ? status : 200;
        run.retryAfter = retryAfter;
        run.addGood(records);
        run.run(() -> run.requireGoodSentWithin(Duration.ofSeconds(2L * seconds * records / quota)));
        assertThat(run.attempts).isLessThanOrEqualTo(maxRequests);
    }

    /** One accepted mail shows that the server works, so the time limit needs no further traffic. */
    @ParameterizedTest
    @CsvSource({"1, 1", "4, 1", "4, 8"})
    void passesDeferredMailsAndEndsThem(int inFlight, int deferred) {
        ProgressRun run = new ProgressRun(SEED, Protection.LATE_CLAIMS, 1, inFlight);
        run.config.put("record.retry.timeout.ms", "600000");
        run.failingStatus = 452;
        run.addFailing(deferred, FOREVER);
        run.run(() -> {
            for (int restart = 0; restart < 2; restart++) {
                run.inject(ConnectFault.RESTART);
                run.pass(Duration.ofMinutes(1));
                run.addGood(3);
                run.requireGoodSentWithin(deferred == 1 ? Duration.ofSeconds(2) : BOUND);
            }
            run.pass(Duration.ofMinutes(9));
            assertThat(run.rejected).isEmpty();
            run.pass(Duration.ofMinutes(3));
            assertThat(run.rejected).hasSize(deferred);
        });
    }

    @Test
    void waitsForMailServerThatIsFullAgain() {
        ProgressRun run = new ProgressRun(SEED, Protection.LATE_CLAIMS, 1, 4);
        run.config.put("record.retry.timeout.ms", "600000");
        int onlyAcceptedAttempt = 20;
        run.status = () -> run.attempts == onlyAcceptedAttempt ? 200 : 452;
        run.addGood(3);
        run.run(() -> {
            run.pass(Duration.ofMinutes(5));
            run.addGood(1);
            run.pass(Duration.ofMinutes(20));
            run.status = () -> 200;
            run.requireGoodSentWithin(BOUND);
        });
    }

    /** Eight attempts are made before five have failed, and then one after each pause. That makes about 27. */
    @ParameterizedTest
    @CsvSource({"LATE_CLAIMS, 0", "LATE_CLAIMS, 500", "KEYS, 0", "TABLE, 500", "TABLE, 400", "KEYS_AND_TABLE, 503"})
    void makesFewAttemptsDuringOutage(Protection protection, int status) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, 4);
        run.status = () -> status;
        for (int n = 0; n < 50; n++) {
            run.addGood(2);
            run.addSent(protection == Protection.KEYS ? 0 : 1);
        }
        run.run(() -> {
            run.pass(Duration.ofMinutes(5));

            assertThat(run.attempts).isLessThanOrEqualTo(31);
            run.status = () -> 200;
            run.requireGoodSentWithin(Duration.ofSeconds(35));
        });
    }

    @ParameterizedTest
    @CsvSource({"LATE_CLAIMS, 0", "KEYS, 0", "KEYS_AND_TABLE, 503"})
    void countsAttemptsDuringOutage(Protection protection, int status) {
        ProgressRun run = new ProgressRun(SEED, protection, 1, 4);
        run.config.putAll(Map.of("record.max.attempts", "4", "retry.backoff.ms", "1000"));
        run.status = () -> status;
        run.addGood(20);
        run.run(() -> run.pass(Duration.ofSeconds(10)));
        assertThat(run.rejected).hasSize(20);
        assertThat(run.attempts).isEqualTo(80);
    }
}
