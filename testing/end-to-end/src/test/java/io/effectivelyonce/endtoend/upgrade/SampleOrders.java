package io.effectivelyonce.endtoend.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.endtoend.environment.Publisher;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The records of {@link UpgradedSamplesIT}. Each order has one record in the topic of each sample sink. */
final class SampleOrders {
    /** An amount that a field of the type {@code short} can't take. */
    private static final int LARGE = 100_000;

    private static final String EVENT = """
            {"orderId": "order-%1$d", "name": "order-%1$d", "customer": "zoë", "to": "%2$s", "paymentMethod": "pm_1",
             "totalCents": %3$d, "amountCents": %3$d, "lines": [{"sku": "sku-%1$d", "quantity": 1, "priceCents": %3$d}]}""";

    private static final String KEY = """
            {"schema": {"type": "struct", "fields": [{"field": "id", "type": "int32"}]}, "payload": {"id": %d}}""";

    private static final String CHANGE = """
            {"schema": {"type": "struct", "name": "tables.public.orders.Envelope", "fields": [
                {"field": "before", "type": "struct", "optional": true, "fields": ROW},
                {"field": "after", "type": "struct", "optional": true, "fields": ROW},
                {"field": "op", "type": "string"}]},
             "payload": {"after": {"id": %d, "totalCents": %d}, "op": "c"}}""".replace("ROW", """
            [{"field": "id", "type": "int32"}, {"field": "totalCents", "type": "int32"}]""");

    private SampleOrders() {}

    static String event(int order) {
        return EVENT.formatted(order, "ann", 100);
    }

    static void publish(Publisher publisher, int order) {
        publishUnderKeyOf(publisher, order, order);
    }

    /** In the topic of orders, the record has another order's key. */
    static void publishUnderKeyOf(Publisher publisher, int order, int other) {
        publish(publisher, order, other, "ann", 100);
    }

    /** The SMTP sink rejects the order's recipient, and the indices reject its amount. */
    static void publishUnusual(Publisher publisher, int order) {
        publish(publisher, order, order, "no <address", LARGE);
    }

    private static void publish(Publisher publisher, int order, int key, String to, int cents) {
        String event = EVENT.formatted(order, to, cents);
        String change = CHANGE.formatted(order, cents);
        publisher.publish(List.of(
                record("outbox.event.order", "OrderPaid", key, event),
                record("outbox.event.email", "SendInvoice", order, event),
                record("outbox.event.payment", "PaymentRequested", order, event),
                record("outbox.event.product", "ProductChanged", order, event),
                record("products", "ProductChanged", order, event),
                new ProducerRecord<>("tables.public.orders", KEY.formatted(order), change),
                new ProducerRecord<>("tables.shop.orders", KEY.formatted(order), change)));
    }

    private static ProducerRecord<String, String> record(String topic, String type, int order, String value) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "order-" + order, value);
        record.headers()
                .add("id", UUID.randomUUID().toString().getBytes(UTF_8))
                .add("eventType", type.getBytes(UTF_8))
                .add("version", "1".getBytes(UTF_8));
        return record;
    }
}
