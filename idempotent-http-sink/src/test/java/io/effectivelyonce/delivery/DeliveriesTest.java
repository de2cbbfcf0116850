package io.effectivelyonce.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.RequestStatus;
import io.effectivelyonce.delivery.table.RequestStore;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.delivery.HttpStatuses;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps for a record, with a clock, a request log and a sender that respond when the test says so. */
class DeliveriesTest {
    private static final TopicPartition PARTITION = new TopicPartition("mails", 0);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final ClaimResponse GIVEN = new ClaimResponse.Given(1, Optional.empty(), Optional.empty(), false);
    private static final AttemptResult OK = AttemptResult.of(AttemptOutcome.DELIVERED, "200", "");
    private static final DeliveryRequest REQUEST = new DeliveryRequest(
            "POST",
            URI.create("http://127.0.0.1/mails"),
            List.of(),
            new byte[1],
            "event",
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private final FakeSinkTaskContext context = new FakeSinkTaskContext(Map.of());
    private final PendingRecords<DeliveryRequest> records = new PendingRecords<>(REQUEST);
    private final Deque<Consumer<ClaimResponse>> claims = new ArrayDeque<>();
    private final List<RequestStatus> results = new ArrayList<>();
    private final Deque<Consumer<AttemptResult>> inFlight = new ArrayDeque<>();
    private final ResultQueue<DeliveryRequest> outcomes = new ResultQueue<>(Scheduler.system());
    private final SinkRecords mails = SinkRecords.topic("mails");
    private Deliveries<DeliveryRequest> deliveries;
    private long now;
    private boolean ready = true;
    private boolean fetchesToken;
    private boolean withoutToken;
    private DeliveryResults<DeliveryRequest> passedOn;
    private Runnable fetched;

    private final RequestStore store = new RequestStore() {
        @Override
        public void claim(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
            claims.add(then);
        }

        @Override
        public void lookUp(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
            then.accept(GIVEN);
        }

        @Override
        public void storeResult(
                DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {
            results.add(status);
            then.accept(true);
        }
    };

    private final Sender<DeliveryRequest> sender = new Sender<>() {
        @Override
        public Statuses statuses() {
            return new HttpStatuses();
        }

        @Override
        public void close() {}

        @Override
        public void prepare(Delivery<DeliveryRequest> delivery, Runnable prepared, Consumer<AttemptResult> failed) {
            if (withoutToken) {
                failed.accept(AttemptResult.of(AttemptOutcome.PAUSED, "credentials", "no token"));
            } else if (fetchesToken) {
                fetched = prepared;
            } else {
                prepared.run();
            }
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void send(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
            inFlight.add(then);
        }

        @Override
        public void reconcile(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
            throw new AssertionError("not configured");
        }

        @Override
        public void delivered(Delivery<DeliveryRequest> delivery) {}
    };

    private void start(int count, Map<String, String> options) {
        Map<String, String> config = new HashMap<>(Map.of(
                "http.api.url",
                "http://127.0.0.1/mails",
                "delivery.table",
                "deliveries",
                "delivery.consumer",
                "mailer",
                "delivery.connection.url",
                "jdbc:postgresql://127.0.0.1/unused"));
        config.putAll(options);
        passedOn = new DeliveryResults<>(
                outcomes,
                ErrorTolerance.of(
                        Map.of("errors.tolerance", options.getOrDefault("errors.tolerance", "all")), context));
        deliveries = new Deliveries<>(
                new HttpSinkConfig(RequiredOptions.addedTo(config)),
                store,
                sender,
                passedOn,
                new DeliveryMetrics(TaskMetrics.of(context)),
                () -> now,
                new SplittableRandom(Long.getLong("seed", 22)));
        records.assign(PARTITION);
        add(count);
    }

    private void add(int count) {
        deliveries.add(mails.mails(count).stream().map(records::deliver).toList());
        deliveries.proceed();
    }

    private void grantClaims() {
        deliveries.proceed();
        while (!claims.isEmpty()) {
            claims.remove().accept(GIVEN);
        }
    }

    /** Answers the requests that are due, and lets a minute pass. */
    private void answerAll(AttemptOutcome outcome, int status) {
        answerAll(outcome, status, 60 * SECOND);
    }

    private void answerAll(AttemptOutcome outcome, int status, long thenNanos) {
        grantClaims();
        while (!inFlight.isEmpty()) {
            inFlight.remove().accept(AttemptResult.of(outcome, Integer.toString(status), "status " + status));
        }
        now += thenNanos;
    }

    @Test
    void onlyRefusalsCountTowardsTheThird() {
        start(1, Map.of());
        answerAll(AttemptOutcome.FAILED, 500);
        answerAll(AttemptOutcome.FAILED, 500);
        answerAll(AttemptOutcome.REFUSED, 400);
        answerAll(AttemptOutcome.REFUSED, 400);
        assertThat(results).hasSize(4).containsOnly(RequestStatus.NOT_DONE);

        answerAll(AttemptOutcome.REFUSED, 400);
        assertThat(results).endsWith(RequestStatus.REJECTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "FORBIDDEN", "PAUSED", "DELAYED"})
    void theTimeoutOfARecordStandsStillDuringAnOutageOrAPause(AttemptOutcome outage) {
        start(1, Map.of("record.retry.timeout.ms", "90000"));
        answerAll(AttemptOutcome.FAILED, 500);
        answerAll(AttemptOutcome.FAILED, 500);
        for (int minute = 0; minute < 10; minute++) {
            answerAll(outage, 503);
        }
        answerAll(AttemptOutcome.FAILED, 500);
        assertThat(results).containsOnly(RequestStatus.NOT_DONE);

        answerAll(AttemptOutcome.FAILED, 500);
        assertThat(results).endsWith(RequestStatus.REJECTED);
    }

    @ParameterizedTest
    @CsvSource({"4, 4", "5, 0"})
    void fiveDifferentRecordsInARowAreNotRejected(int count, int rejected) {
        start(count, Map.of("record.retry.timeout.ms", "1000"));
        for (int minute = 0; minute < 30; minute++) {
            answerAll(AttemptOutcome.REFUSED, 422);
        }
        assertThat(results).filteredOn(RequestStatus.REJECTED::equals).hasSize(rejected);
    }

    @Test
    void theSilenceAfterARejectionIsNoOutage() {
        start(1, Map.of("retry.timeout.ms", "600000"));
        for (int minute = 0; minute < 60; minute++) {
            answerAll(AttemptOutcome.REFUSED, 422);
        }
        add(1);
        answerAll(AttemptOutcome.FAILED, 500);

        assertThat(results).endsWith(RequestStatus.REJECTED, RequestStatus.NOT_DONE);
        assertThat(outcomes.failure()).isEmpty();
    }

    @Test
    void anUnknownRequestThatIsReleasedForAPauseStaysUnknown() {
        start(2, Map.of());
        claims.remove().accept(GIVEN);
        inFlight.remove().accept(AttemptResult.of(AttemptOutcome.PAUSED, "429", "status 429"));
        claims.remove()
                .accept(new ClaimResponse.Given(
                        2,
                        Optional.of(new ClaimResponse.Doubt(Duration.ZERO, Optional.empty(), Optional.empty())),
                        Optional.empty(),
                        false));

        assertThat(inFlight).isEmpty();
        assertThat(results).containsExactly(RequestStatus.NOT_DONE, RequestStatus.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"'', 5, 33", "Idempotency-Key, 5, 129", "'', 200, 1", "Idempotency-Key, 200, 1"})
    void requestsAreRecordedAheadOnlyForAFastReceiver(String keyHeader, long millis, int recorded) {
        start(500, Map.of("idempotency.key.header", keyHeader));
        grantClaims();
        now += Duration.ofMillis(millis).toNanos();
        inFlight.remove().accept(OK);
        deliveries.proceed();

        assertThat(claims).hasSize(recorded);
    }

    @Test
    void noMoreRequestsAreRecordedThanMayBeSentTogether() {
        start(20, Map.of("max.in.flight.requests", "4", "max.requests.per.second", "2"));
        grantClaims();
        inFlight.remove().accept(OK);
        for (int i = 0; i < 9; i++) {
            now += SECOND;
            grantClaims();
        }
        assertThat(inFlight).hasSize(4);
        while (!inFlight.isEmpty()) {
            inFlight.remove().accept(OK);
        }
        grantClaims();
        assertThat(inFlight).as("sent at once afterwards").hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"-1, 1", "0, 0"})
    void aRequestIsSentOnlyWithinTheTimeOfItsClaim(long nanosAfterEnd, int sent) {
        start(1, Map.of());
        now += DeliveryConfig.SEND_WITHIN.toNanos() + nanosAfterEnd;

        grantClaims();

        assertThat(inFlight).hasSize(sent);
    }

    @Test
    void theKeyWindowBeginsWithTheFirstAttemptInDoubt() {
        start(1, Map.of("idempotency.key.header", "Idempotency-Key", "key.window.ms", "150000"));
        AttemptResult lost = AttemptResult.inDoubt(AttemptOutcome.UNAVAILABLE, "none", "");
        for (int minute = 0; minute < 3; minute++) {
            grantClaims();
            inFlight.remove().accept(lost);
            now += 60 * SECOND;
        }

        grantClaims();

        assertThat(inFlight).isEmpty();
        assertThat(results).hasSize(4).containsOnly(RequestStatus.UNKNOWN);
    }

    @Test
    void aRequestOfARevokedPartitionIsReleasedImmediately() {
        start(1, Map.of());
        records.revoke(PARTITION);
        grantClaims();

        assertThat(inFlight).isEmpty();
        assertThat(results).containsExactly(RequestStatus.NOT_DONE);
    }

    @Test
    void whileATokenIsFetchedAnswersAreHandledAndNothingIsRecorded() {
        start(1, Map.of());
        grantClaims();

        fetchesToken = true;
        add(2);
        inFlight.remove().accept(OK);
        assertThat(deliveries.hasUnfinished()).isFalse();
        assertThat(claims).isEmpty();

        fetchesToken = false;
        fetched.run();
        deliveries.proceed();
        assertThat(claims).hasSize(2);
    }

    @Test
    void aRequestWhoseTokenWasRefusedMeanwhileIsReleased() {
        start(1, Map.of());
        ready = false;
        grantClaims();

        assertThat(inFlight).isEmpty();
        assertThat(results).containsExactly(RequestStatus.NOT_DONE);
    }

    @Test
    void refusesSecondClaimInOneTurn() {
        fetchesToken = true;
        start(1, Map.of());
        fetched.run();

        assertThatIllegalStateException().isThrownBy(fetched::run).withMessageContaining("from CLAIMING to CLAIMING");
        assertThat(claims).hasSize(1);
    }

    @Test
    void skipsRecordRevokedDuringTokenFetch() {
        fetchesToken = true;
        start(1, Map.of());
        records.revoke(PARTITION);
        fetched.run();

        assertThat(claims).isEmpty();
    }

    @Test
    void rejectsLoneFailureDespiteLaterOutage() {
        start(1, Map.of());
        answerAll(AttemptOutcome.REFUSED, 422, 1);
        add(10);
        answerAll(AttemptOutcome.DELIVERED, 200, 1);
        add(5);
        for (int minute = 0; minute < 60; minute++) {
            answerAll(AttemptOutcome.REFUSED, 422);
        }

        assertThat(results).filteredOn(RequestStatus.SENT::equals).hasSize(10);
        assertThat(results).containsOnlyOnce(RequestStatus.REJECTED);
    }

    @Test
    void forgetsFatalRecordOnRevocation() {
        start(1, Map.of("errors.tolerance", "none"));
        answerAll(AttemptOutcome.INVALID, 422);
        add(1);
        assertThat(claims).isEmpty();

        records.revoke(PARTITION);
        deliveries.dropRevoked();
        records.assign(PARTITION);
        add(1);

        assertThat(claims).hasSize(1);
    }

    /** So many records would otherwise make all wait for one probe after the other. */
    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "PAUSED", "FAILED"})
    void rejectsEachRecordAfterItsAttempts(AttemptOutcome outcome) {
        start(6, Map.of("record.max.attempts", "4", "retry.backoff.ms", "1000"));
        for (int seconds : new int[] {1, 2, 4}) {
            failAll(outcome);
            now += seconds * SECOND - 1;
            grantClaims();
            assertThat(inFlight).isEmpty();
            now++;
        }
        assertThat(results).hasSize(18).containsOnly(RequestStatus.NOT_DONE);

        failAll(outcome);
        assertThat(results).filteredOn(RequestStatus.REJECTED::equals).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({"PAUSED, NOT_DONE", "FORBIDDEN, NOT_DONE", "REFUSED, REJECTED"})
    void countsNoRequestedPause(AttemptOutcome outcome, RequestStatus status) {
        start(1, Map.of("record.max.attempts", "1"));
        grantClaims();
        inFlight.remove().accept(AttemptResult.of(outcome, "400", "").withPause(Optional.of(Duration.ofSeconds(1))));

        assertThat(results).containsExactly(status);
    }

    /** Refusals lower the limit of requests in flight, so this takes several rounds. */
    private void failAll(AttemptOutcome outcome) {
        for (int round = 0; round < 6; round++) {
            answerAll(outcome, 503, 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"skip, 1, FILTERED", "skip, 4, FILTERED", "resend, 1, REJECTED"})
    void leavesUnknownAttemptToItsOption(String onUnknown, String attempts, Outcome outcome) {
        start(1, Map.of("record.max.attempts", attempts, "behavior.on.unknown", onUnknown));
        grantClaims();
        inFlight.remove().accept(AttemptResult.inDoubt(AttemptOutcome.UNAVAILABLE, "none", ""));
        now += 60 * SECOND;
        grantClaims();
        passedOn.flush();

        assertThat(inFlight).isEmpty();
        assertThat(results).containsExactly(RequestStatus.UNKNOWN);
        assertThat(outcomes.takeResults())
                .singleElement()
                .isInstanceOf(outcome == Outcome.REJECTED ? WriteResult.Rejected.class : WriteResult.Done.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void countsAttemptsWithoutToken(boolean wasSent) {
        withoutToken = true;
        start(1, Map.of("record.max.attempts", "2"));
        assertThat(claims).isEmpty();
        now += SECOND;
        deliveries.proceed();
        claims.remove().accept(wasSent ? new ClaimResponse.Sent(Instant.EPOCH, Optional.empty()) : GIVEN);

        assertThat(inFlight).isEmpty();
        assertThat(results).isEqualTo(wasSent ? List.of() : List.of(RequestStatus.REJECTED));
    }
}
