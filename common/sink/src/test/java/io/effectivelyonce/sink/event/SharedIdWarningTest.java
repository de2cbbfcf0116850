package io.effectivelyonce.sink.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedIdWarningTest {
    private final EventIdExtractor ids =
            new EventIdExtractor(List.of(Selector.parse("value.orderId")), EventIdType.TEXT);
    private final SinkRecords orders = SinkRecords.topic("orders");

    private void read(int order, String type, String status) {
        ids.read(orders.header("eventType", type)
                .value(Map.of("orderId", "o-" + order, "status", status, "files", List.of(new byte[] {1}))));
    }

    @ParameterizedTest
    @CsvSource({"Changed,cancelled", "Cancelled,paid"})
    void anotherValueOrTypeUnderOneIdIsNamedAndACopyIsNot(String type, String status) {
        read(1, "Changed", "paid");
        assertThat(LogCapture.during(() -> read(1, "Changed", "paid"))).doesNotContain("same event id");
        assertThat(LogCapture.during(() -> read(1, type, status)))
                .contains("offset 2", "same event id in value.orderId", "set event.id.from")
                .doesNotContain(status);
    }

    @Test
    void onABusyTopicEventsThatLieFarApartAreStillCompared() {
        IntStream.range(0, 50_000).forEach(order -> read(order, "Changed", "paid"));
        assertThat(LogCapture.during(
                        () -> IntStream.range(10_000, 15_000).forEach(order -> read(order, "Changed", "cancelled"))))
                .containsOnlyOnce("same event id");
    }

    @Test
    void comparesTypesOnlyIfBothRecordsHaveOne() {
        Map<String, Object> value = Map.of("orderId", "o-1");

        assertThat(LogCapture.during(() -> {
                    ids.read(SinkRecords.row(0, "k", value));
                    ids.read(orders.header("eventType", "Paid").value(value));
                    ids.read(SinkRecords.row(2, "k", value));
                }))
                .doesNotContain("same event id");
        assertThat(LogCapture.during(
                        () -> ids.read(orders.header("eventType", "Shipped").value(value))))
                .contains("same event id");
    }

    @Test
    void ignoresMetadataOfSnapshot() {
        ids.read(orders.value(Map.of("orderId", "o-1", "__op", "c")));

        assertThat(LogCapture.during(() -> ids.read(orders.value(Map.of("orderId", "o-1", "__op", "r")))))
                .doesNotContain("same event id");
    }
}
