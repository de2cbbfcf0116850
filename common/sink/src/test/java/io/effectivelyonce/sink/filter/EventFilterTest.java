package io.effectivelyonce.sink.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.testing.LogCapture;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class EventFilterTest {
    private final RecordConverter<String> filter = EventFilter.around(
            Map.of("when.in", "Placed, Paid", "when.from", "value.type"), record -> new Converted<>("", 0));

    @Test
    void onlyTheChosenTypesAndTombstonesPass() {
        assertThat(passes(Map.of("type", "Paid"))).isTrue();
        assertThat(passes(null)).isTrue();
        assertThat(passes(Map.of("type", "Cancelled"))).isFalse();
        assertThat(passes(Map.of())).isFalse();
    }

    @Test
    void eachFilteredTypeIsNamedOnce() {
        String log = logOf(Stream.of("Cancelled", "Shipped", "Cancelled", "Paid", "ann@example.com"));

        assertThat(log)
                .doesNotContain("WARN")
                .containsOnlyOnce("'Cancelled' at value.type")
                .containsOnlyOnce("'Shipped'")
                .doesNotContain("Paid", "ann@");
    }

    @Test
    void aListedTypeThatNeverComesIsNamedWithTheSimilarOne() {
        assertThat(logOf(Stream.of("PLACED"))).contains("when.in lists the type 'Placed'", "similar type 'PLACED'");
    }

    @Test
    void theNumberOfWarningsIsBounded() {
        String log = logOf(IntStream.range(0, 1_000).mapToObj(number -> "Type" + number));

        assertThat(log)
                .contains("'Type49'")
                .doesNotContain("'Type50'")
                .containsOnlyOnce("Further types are not logged");
    }

    private String logOf(Stream<String> types) {
        return LogCapture.during(() -> types.forEach(type -> passes(Map.of("type", type))));
    }

    private boolean passes(Object value) {
        return filter.convert(new SinkRecord("orders", 0, null, "key", null, value, 0)) instanceof Converted;
    }

    @Test
    void namesQuotesAroundType() {
        assertThat(logOf(Stream.of("\"Paid\"")))
                .contains("'\"Paid\"' at value.type (the text has quotes", "of this record (the text has quotes");
    }
}
