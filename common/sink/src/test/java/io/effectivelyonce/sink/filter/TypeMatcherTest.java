package io.effectivelyonce.sink.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.testing.LogCapture;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypeMatcherTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ORDER_PAID         | OrderPaid
            order.paid         | order-paid
            OrderPaid          | com.shop.OrderPaid
            order_paid         | com.shop.Events$OrderPaid
            OrderPaid          | App\\Events\\OrderPaid
            OrderPaid          | "com.shop.OrderPaid"
            SeatHeld           | Seats.SeatHeld, Seats
            shop:OrderPaid     | OrderPaid
            D                  | d
            """)
    void failsForAnotherSpellingOfListedType(String listed, String sent) {
        TypeMatcher matcher = matcher(Map.of("when.in", listed + ",Other"));
        assertThat(matcher.matches(record(listed))).isTrue();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> matcher.matches(record(sent)))
                    .hasMessageContainingAll("when.in lists '" + listed + "'", "add similar-types to accept.risks")
                    .isInstanceOfSatisfying(
                            RecordException.class, e -> assertThat(e.reaction()).isEqualTo(Reaction.FAIL));
        }
        assertThat(matcher(Map.of("when.in", listed + ",`" + sent + "`")).matches(record(sent)))
                .isTrue();
        assertThat(matcher(Map.of("when.in", listed, "accept.risks", "similar-types"))
                        .matches(record(sent)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "OrderPaid, OrderPlaced",
        "Paid, OrderPaid",
        "order.v1, order.v2",
        "created, order.created",
        "com.shop.Paid, com.bank.Paid",
        "1.5, 15",
        "1, -1",
        "A+, A-",
        "C, C#",
        "$, %",
        "OrderPaid, ann@example.OrderPaid"
    })
    void skipsOtherTypesSilently(String listed, String sent) {
        TypeMatcher matcher = matcher(Map.of("when.in", listed));

        assertThat(LogCapture.during(
                        () -> assertThat(matcher.matches(record(sent))).isFalse()))
                .isEmpty();
    }

    @Test
    void skipsSimilarTypeThatAnotherOptionLists() {
        TypeMatcher matcher = matcher(Map.of("when.in", "Paid", "statements.refund.when.in", "Refund.Paid"));

        assertThat(matcher.matches(record("Refund.Paid"))).isFalse();
    }

    private static TypeMatcher matcher(Map<String, String> options) {
        Map<String, String> props = new HashMap<>(options);
        props.put("when.from", "value.type");
        return new TypeMatcher("when.in", EventFilter.condition(props));
    }

    private static SinkRecord record(String type) {
        return new SinkRecord("orders", 0, null, "key", null, Map.of("type", type), 0);
    }

    @Test
    void namesEveryOptionThatLacksTheSpelling() {
        TypeMatcher matcher = matcher(Map.of("when.in", "Reserved,Erased", "delete.when.in", "Erased"));

        assertThatThrownBy(() -> matcher.matches(record("com.shop.Erased")))
                .hasMessageContaining("Add the record's type to delete.when.in and to when.in.");
    }

    @Test
    void failsIfOnlyAnotherOptionHasBothSpellings() {
        TypeMatcher matcher = matcher(Map.of("when.in", "Erased", "delete.when.in", "Erased,com.shop.Erased"));

        assertThatThrownBy(() -> matcher.matches(record("com.shop.Erased")))
                .hasMessageContaining("Add the record's type to when.in.");
    }
}
