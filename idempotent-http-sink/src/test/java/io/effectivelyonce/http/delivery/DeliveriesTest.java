package io.effectivelyonce.http.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.OnUnknown;
import io.effectivelyonce.http.config.RetryConfig;
import io.effectivelyonce.http.credentials.NoCredentialsException;
import io.effectivelyonce.http.credentials.RequestCredentials;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The steps for a record, with a request log and a receiver that respond when the test says so. */
class DeliveriesTest {
    private static final TopicPartition PARTITION = new TopicPartition("mails", 0);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** HTTP headers can't contain it, so no request is sent. Instead, the test runs one of the {@link #answers}. */
    private static final DeliveryRequest REQUEST = new DeliveryRequest(
            "POST",
            URI.create("http://127.0.0.1/mails"),
            List.of(Map.entry("x", "a\nb")),
            new byte[1],
            "event",
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private final HttpSinkConfig config = new HttpSinkConfig(Map.of("http.api.url", "http://127.0.0.1/mails"));
    private final FakeSinkTaskContext context = new FakeSinkTaskContext(Map.of());
    private final DeliveryMetrics metrics = new DeliveryMetrics(TaskMetrics.of(context));
    private final PendingRecords<DeliveryRequest> records = new PendingRecords<>(REQUEST);
    private final Deque<Consumer<RequestLog.Answer>> claims = new ArrayDeque<>();
    private final List<RequestLog.Result> results = new ArrayList<>();
    private final Deque<Runnable> answers = new ArrayDeque<>();
    private LongSupplier clock = () -> 0;
    private boolean ready = true;
    private boolean fetchesToken;
    private Consumer<Optional<NoCredentialsException>> fetched;
    private int sent;

    private final RequestLog log = new RequestLog() {
        @Override
        public void begin(Delivery delivery, Consumer<Answer> then) {
            claims.add(then);
        }

        @Override
        public void end(Delivery delivery, Result result, Runnable then, Runnable lost) {
            results.add(result);
            then.run();
        }

        @Override
        public void flush() {}

        @Override
        public void close(Duration atMost) {}
    };

    private final RequestCredentials credentials = new RequestCredentials() {
        @Override
        public void prepare(Executor thread, Consumer<Optional<NoCredentialsException>> then) {
            if (fetchesToken) {
                fetched = then;
            } else {
                then.accept(Optional.empty());
            }
        }

        @Override
        public boolean areReady() {
            return ready;
        }

        @Override
        public List<Map.Entry<String, String>> headersFor(DeliveryRequest request) {
            sent++;
            return List.of();
        }

        @Override
        public boolean refused(int status, List<Map.Entry<String, String>> headers) {
            return false;
        }
    };

    private Deliveries deliveries(ReceiverHealth health, OptionalDouble perSecond) {
        Duration second = Duration.ofSeconds(1);
        Connections connections = new Connections(() -> new HttpSender(config.client(), second, second));
        return new Deliveries(
                health,
                new RequestRate(perSecond, 0),
                new RetryPolicy(
                        new RetryConfig(second, second, second, Optional.empty(), Optional.empty()),
                        Duration.ZERO,
                        false),
                log,
                new RequestSender(
                        connections, credentials, new AnswerClassifier(config.answers(), false), metrics, answers::add),
                new ReceiverInquiry(connections, credentials, answers::add),
                new UnknownRequests(OnUnknown.SKIP, metrics),
                new DeliveryResults(
                        new ResultQueue<>(),
                        ErrorTolerance.of(Map.of("errors.tolerance", "all"), context),
                        Optional.empty(),
                        metrics),
                () -> clock.getAsLong());
    }

    private static ReceiverHealth health(int most) {
        Duration second = Duration.ofSeconds(1);
        return new ReceiverHealth(most, new Backoff(second, second), second, 0);
    }

    private void add(Deliveries deliveries, int count) {
        records.assign(PARTITION);
        SinkRecords.topic("mails").mails(count).forEach(mail -> deliveries.add(List.of(records.deliver(mail))));
    }

    private static RequestLog.MaySend may(OptionalLong unknownSince) {
        return new RequestLog.MaySend(1_000 * SECOND, unknownSince, Optional.empty());
    }

    @Test
    void anUnknownRequestIsNotSentIfThePauseEndsWhileItIsReleased() {
        ReceiverHealth health = health(1);
        Deliveries deliveries = deliveries(health, OptionalDouble.empty());
        add(deliveries, 1);
        deliveries.proceed();
        health.pause(Optional.of(Duration.ofSeconds(1)), 0, 0);

        Deque<Long> times =
                new ArrayDeque<>(List.of(0L, SECOND / 2)); // when the log responds, and when the request is checked
        clock = () -> times.isEmpty() ? 10 * SECOND : times.remove();
        claims.remove().accept(may(OptionalLong.of(0)));

        assertThat(sent).isZero();
        assertThat(results).containsExactly(RequestLog.Result.UNKNOWN);
    }

    @Test
    void noMoreRequestsAreRecordedThanMayBeSentTogether() {
        Deliveries deliveries = deliveries(health(4), OptionalDouble.of(2));
        add(deliveries, 20);
        for (int i = 0; i < 20; i++) {
            long second = i * SECOND;
            clock = () -> second;
            deliveries.proceed();
            clock = () -> second + SECOND / 2; // the log takes as long as the receiver
            if (!claims.isEmpty()) {
                claims.remove().accept(may(OptionalLong.empty()));
            }
            clock = () -> second + SECOND;
            if (i < 5 && !answers.isEmpty()) {
                answers.remove().run();
            }
        }
        assertThat(answers).as("in flight during the pause").hasSize(4);
        int before = sent;
        while (!answers.isEmpty()) {
            answers.remove().run();
        }
        deliveries.proceed();
        assertThat(sent - before).as("sent at once after it").isEqualTo(1);
    }

    @Test
    void aRequestOfARevokedPartitionIsReleasedImmediately() {
        Deliveries deliveries = deliveries(health(1), OptionalDouble.empty());
        add(deliveries, 1);
        deliveries.proceed();
        records.revoke(PARTITION);
        claims.remove().accept(may(OptionalLong.empty()));

        assertThat(sent).isZero();
        assertThat(results).containsExactly(RequestLog.Result.NOT_DONE);
    }

    @Test
    void whileATokenIsFetchedAnswersAreHandledAndNothingIsRecorded() {
        Deliveries deliveries = deliveries(health(4), OptionalDouble.empty());
        add(deliveries, 1);
        deliveries.proceed();
        claims.remove().accept(may(OptionalLong.empty()));

        fetchesToken = true;
        add(deliveries, 2);
        deliveries.proceed();
        answers.remove().run();
        assertThat(deliveries.hasUnsettled()).isFalse();
        assertThat(claims).isEmpty();

        fetchesToken = false;
        fetched.accept(Optional.empty());
        deliveries.proceed();
        assertThat(claims).hasSize(2);
    }

    @Test
    void aRequestWhoseTokenWasRefusedMeanwhileIsReleased() {
        Deliveries deliveries = deliveries(health(4), OptionalDouble.empty());
        add(deliveries, 1);
        deliveries.proceed();
        ready = false;
        claims.remove().accept(may(OptionalLong.empty()));

        assertThat(sent).isZero();
        assertThat(results).containsExactly(RequestLog.Result.NOT_DONE);
    }

    @Test
    void aRecordWhosePartitionWasRevokedWhileATokenWasFetchedIsNotRecorded() {
        Deliveries deliveries = deliveries(health(4), OptionalDouble.empty());
        fetchesToken = true;
        add(deliveries, 1);
        deliveries.proceed();
        records.revoke(PARTITION);
        fetched.accept(Optional.empty());

        assertThat(claims).isEmpty();
    }
}
