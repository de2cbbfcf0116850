package io.effectivelyonce.http.integration.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.IdempotentHttpSinkTask;
import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestTable;
import io.effectivelyonce.http.testing.Samples;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The shipped samples on a quiet topic, with a receiver that forgets its keys. Only the addresses and the type of event
 * are changed.
 */
class SamplesIT {
    private static final String STRIPE = "receivers/stripe.json";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private final SinkRecords topic = SinkRecords.newTopic();
    private final Receiver receiver = Receiver.start();

    @AfterEach
    void stop() {
        receiver.close();
    }

    private SinkTaskHarness start(String sample, String name) throws IOException {
        return start(sample, Map.of("name", name));
    }

    private SinkTaskHarness start(String sample, Map<String, String> changes) throws IOException {
        postgres.run(Samples.deliveryTable());
        Map<String, String> config = Samples.config(sample);
        Map<String, String> database = new TestTable(postgres).options("");
        config.replaceAll((option, value) -> option.startsWith("delivery.connection.") ? database.get(option) : value);
        config.put("http.api.url", receiver.url());
        config.replace("when.in", "SendInvoice");
        config.putAll(changes);
        return SinkTaskHarness.start(IdempotentHttpSinkTask::new, config);
    }

    private SinkRecord order(int number) {
        return SinkRecords.timestamped(
                System.currentTimeMillis(),
                topic.id(UUID.randomUUID())
                        .header("eventType", "SendInvoice")
                        .key("order-" + number)
                        .value(Map.of(
                                "orderId",
                                "order-" + number,
                                "to",
                                "ann",
                                "customer",
                                "cus_1",
                                "paymentMethod",
                                "pm_1",
                                "amountCents",
                                500)));
    }

    @ParameterizedTest
    @CsvSource({"sink-emails.json, 11", STRIPE + ", 11", "receivers/webhook.json, 0"})
    void aRefusalALateReplayAndANewNameDoubleNothing(String sample, int ids) throws IOException {
        receiver.treating(request -> request.body().contains("order-0")
                ? Reply.refused(422).saying("no such address")
                : Reply.ok().saying("{\"id\": \"x1\"}"));
        List<SinkRecord> orders = IntStream.range(0, 12).mapToObj(this::order).toList();
        try (SinkTaskHarness task = start(sample, "first")) {
            assertThat(task.write(orders).deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("status 422", "no such address"));
        }
        assertThat(receiver.arrivals()).hasSize(11 + 3);
        receiver.forgetKeys();
        try (SinkTaskHarness task = start(sample, Map.of("name", "renamed", "previous.name", "first"))) {
            task.write(orders);
            SinkRecord history = SinkRecords.timestamped(
                    Instant.now().minus(Duration.ofDays(30)).toEpochMilli(), order(12));
            assertThat(task.awaitFailureAt(history)).hasMessageContaining("behavior.on.too.old");
        }
        assertThat(receiver.done()).hasSize(11).doesNotHaveDuplicates();
        assertThat(postgres.rows("SELECT 1 FROM deliveries WHERE response ->> 'id' = 'x1'"))
                .hasSize(ids);
    }

    @Test
    void aStoredServerErrorIsNeverRepeatedAfterTheKeyWindow() throws IOException {
        receiver.treating(request -> Reply.done(500).with("Stripe-Should-Retry", "false"));
        SinkRecord payment = order(1);
        try (SinkTaskHarness task = start(STRIPE, "payments")) {
            assertThat(task.write(payment).deadLetters().get(0).reason()).contains("may have processed it");
        }
        receiver.forgetKeys();
        postgres.run("UPDATE deliveries SET in_doubt_since = in_doubt_since - interval '1 day'");
        try (SinkTaskHarness replay = start(STRIPE, "payments")) {
            assertThat(replay.awaitFailureAt(payment)).hasMessageContaining("it is unknown");
        }
        assertThat(receiver.done()).hasSize(1);
    }

    @Test
    void aDeclinedPaymentIsChargedByARedriveButNotByAReplay() throws IOException {
        receiver.treating(request -> Reply.refused(402));
        SinkRecord payment = order(1);
        try (SinkTaskHarness task = start(STRIPE, "payments")) {
            task.write(payment);
        }
        receiver.treating(request -> Reply.ok());
        try (SinkTaskHarness replay = start(STRIPE, "payments")) {
            assertThat(replay.write(payment).deadLetters())
                    .singleElement()
                    .satisfies(again -> assertThat(again.reason()).contains("rejected before"));
        }
        assertThat(receiver.done()).isEmpty();
        SinkRecord letter =
                payment.newRecord("dead", 0, null, payment.key(), null, payment.value(), payment.timestamp());
        letter.headers()
                .addString("__connect.errors.topic", topic.name())
                .addString("__connect.errors.partition", "0")
                .addString("__connect.errors.offset", "0");
        try (SinkTaskHarness redrive = start(STRIPE, Map.of("redrive.dead.letters", "true"))) {
            redrive.write(letter);
        }
        assertThat(receiver.done()).hasSize(1);
    }

    /** The receiver refuses a known key with another body, as Resend does. */
    @Test
    void redrivesSecondMailOfEventWithPrefix() throws IOException {
        Map<String, String> bodyByKey = new ConcurrentHashMap<>();
        receiver.treating(request -> bodyByKey.putIfAbsent(request.key(), request.body()) == null
                ? Reply.ok()
                : Reply.refused(409).saying("invalid_idempotent_request"));
        SinkRecord order = order(1);
        try (SinkTaskHarness first = start("sink-emails.json", Map.of())) {
            first.write(order);
        }
        receiver.forgetKeys();
        Map<String, String> copy = new HashMap<>(Map.of(
                "delivery.consumer",
                "warehouse",
                "request.body",
                "{\"to\": \"warehouse\", \"html\": \"${template.html}\"}"));
        try (SinkTaskHarness second = start("sink-emails.json", copy)) {
            assertThat(second.write(order).deadLetters().get(0).reason())
                    .containsSubsequence("probably delivered", "endpoint first", "corrected", "idempotency.key.prefix");
        }

        copy.putAll(Map.of("idempotency.key.prefix", "warehouse-", "redrive.dead.letters", "true"));
        try (SinkTaskHarness redrive = start("sink-emails.json", copy)) {
            redrive.write(SinkRecords.deadLetter(0, order));
        }

        assertThat(receiver.done()).hasSize(2).last().asString().contains("warehouse");
    }

    @Test
    void aReplayGetsPastAnyNumberOfAddressesThatWereRejectedBefore() throws IOException {
        receiver.treating(request -> Reply.refused(422));
        List<SinkRecord> orders = IntStream.range(0, 8).mapToObj(this::order).toList();
        try (SinkTaskHarness task = start("sink-emails.json", Map.of("response.rules", "reject:422"))) {
            task.write(orders);
        }
        try (SinkTaskHarness replay = start("sink-emails.json", Map.of("delivery.resend.rejected", "true"))) {
            assertThat(replay.write(orders).deadLetters()).hasSize(8);
        }
    }
}
