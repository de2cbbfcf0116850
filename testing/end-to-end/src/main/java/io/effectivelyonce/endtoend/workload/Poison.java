package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.endtoend.environment.Topic;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;

/**
 * The kinds of invalid records that no sink can apply. The sinks must reject them without a claim, and still apply the
 * other records of the same batch.
 */
public record Poison(String name, Topic topic, String value, Consumer<Headers> spoil) {
    static final List<Poison> KINDS = List.of(
            new Poison("ORDER_WITHOUT_ID", Topic.ORDERS, paid("5"), headers -> headers.remove("id")),
            new Poison(
                    "ORDER_WITH_AN_INVALID_ID", Topic.ORDERS, paid("5"), headers -> set(headers, "id", "not-a-uuid")),
            new Poison(
                    "ORDER_WITH_TWO_IDS",
                    Topic.ORDERS,
                    paid("5"),
                    headers -> headers.add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8))),
            new Poison("ORDER_WITH_INVALID_JSON", Topic.ORDERS, "{\"orderId\": ", headers -> {}),
            new Poison("ORDER_WITHOUT_A_VALUE", Topic.ORDERS, null, headers -> {}),
            new Poison(
                    "ORDER_WITHOUT_A_TOTAL",
                    Topic.ORDERS,
                    "{\"orderId\":\"poison\",\"customer\":\"eve\",\"lines\":[]}",
                    headers -> {}),
            new Poison("ORDER_WITH_TEXT_AS_TOTAL", Topic.ORDERS, paid("\"much\""), headers -> {}),
            // an exponent, because the JSON converter lets integers overflow at 64 bits before any sink sees them
            new Poison("ORDER_WITH_A_TOTAL_OUT_OF_RANGE", Topic.ORDERS, paid("1e300"), headers -> {}),
            new Poison(
                    "ORDER_WITH_A_NUL_CHARACTER",
                    Topic.ORDERS,
                    "{\"orderId\":\"poison\",\"customer\":\"e\\u0000ve\",\"totalCents\":5,\"lines\":[]}",
                    headers -> {}),
            new Poison(
                    "ORDER_WITH_A_LINE_WITHOUT_QUANTITY",
                    Topic.ORDERS,
                    "{\"orderId\":\"poison\",\"customer\":\"eve\",\"totalCents\":5,\"lines\":[{\"sku\":\"sku-001\"}]}",
                    headers -> {}),
            new Poison("PRODUCT_WITHOUT_A_VERSION", Topic.PRODUCTS, product("5"), headers -> headers.remove("version")),
            new Poison(
                    "PRODUCT_WITH_A_FRACTIONAL_VERSION",
                    Topic.PRODUCTS,
                    product("5"),
                    headers -> set(headers, "version", "1.5")),
            new Poison(
                    "PRODUCT_WITH_A_NEGATIVE_VERSION",
                    Topic.PRODUCTS,
                    product("5"),
                    headers -> set(headers, "version", "-1")),
            new Poison("PRODUCT_WITH_INVALID_JSON", Topic.PRODUCTS, "{\"name\": ", headers -> {}),
            new Poison("PRODUCT_THAT_IS_AN_ARRAY", Topic.PRODUCTS, "[1, 2]", headers -> {}),
            new Poison("PRODUCT_THAT_DOES_NOT_FIT_THE_MAPPING", Topic.PRODUCTS, product("\"much\""), headers -> {}));

    private static final String KEY = "poison-";

    /**
     * An invalid record with this number of characters. The control can apply such an order because it needs no event
     * id.
     */
    static Poison large(Topic topic, int characters) {
        String text = "x".repeat(characters);
        return topic == Topic.ORDERS
                ? new Poison(
                        "LARGE_ORDER_WITHOUT_ID",
                        topic,
                        "{\"orderId\":\"poison\",\"customer\":\"" + text + "\",\"totalCents\":5,\"lines\":[]}",
                        headers -> headers.remove("id"))
                : new Poison(
                        "LARGE_PRODUCT_WITHOUT_A_VERSION",
                        topic,
                        "{\"sku\":\"poison\",\"name\":\"" + text + "\",\"priceCents\":5}",
                        headers -> headers.remove("version"));
    }

    /** Whether a key belongs to an invalid record from here. */
    public static boolean isPoison(String key) {
        return key != null && key.startsWith(KEY);
    }

    /** Creates a record of this kind with a unique key. */
    ProducerRecord<String, String> record(int number, int partition) {
        ProducerRecord<String, String> record =
                new ProducerRecord<>(topic.title(), partition, KEY + number + "-" + name, value);
        set(record.headers(), "id", UUID.randomUUID().toString());
        set(record.headers(), "eventType", topic == Topic.ORDERS ? "OrderPaid" : "ProductChanged");
        set(record.headers(), "version", "1");
        spoil.accept(record.headers());
        return record;
    }

    private static void set(Headers headers, String name, String value) {
        headers.remove(name);
        headers.add(name, value.getBytes(StandardCharsets.UTF_8));
    }

    private static String paid(String total) {
        return "{\"orderId\":\"poison\",\"customer\":\"eve\",\"totalCents\":" + total + ",\"lines\":[]}";
    }

    private static String product(String price) {
        return "{\"sku\":\"poison\",\"name\":\"Poison\",\"priceCents\":" + price + "}";
    }
}
