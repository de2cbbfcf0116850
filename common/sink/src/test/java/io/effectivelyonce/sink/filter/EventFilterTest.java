package io.effectivelyonce.sink.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.testing.LogCapture;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventFilterTest {
    private RecordConverter<String> filter = filter(Map.of("when.in", "Placed, Paid", "when.from", "value.type"));

    private static RecordConverter<String> filter(Map<String, String> props) {
        return EventFilter.around(props, record -> new Converted<>("", 0));
    }

    @Test
    void onlyTheChosenTypesAndTombstonesPass() {
        assertThat(passes(Map.of("type", "Paid"))).isTrue();
        assertThat(passes(null)).isTrue();
        assertThat(passes(Map.of("type", "Cancelled"))).isFalse();
    }

    @Test
    void rejectsUntypedRecordsUntilTheyAreAHundredInARow() {
        IntStream.range(0, 99).forEach(count -> assertThat(untyped().reaction()).isEqualTo(Reaction.REJECT));
        passes(Map.of("type", "Cancelled"));
        IntStream.range(0, 99).forEach(count -> assertThat(untyped().reaction()).isEqualTo(Reaction.REJECT));
        passes(null);

        RecordException hundredth = untyped();

        assertThat(hundredth.reaction()).isEqualTo(Reaction.FAIL);
        assertThat(hundredth).hasMessageContainingAll("no type at value.type", "set when.from", "untyped-records");
    }

    private RecordException untyped() {
        return catchThrowableOfType(RecordException.class, () -> passes(Map.of("kind", "Paid")));
    }

    @ParameterizedTest
    @CsvSource({"value.type, value.type, true", "value.type, '', true", "value.region, value.type, false"})
    void passesDeleteEventUnlessAnotherFieldExcludesIt(String from, String deleteFrom, boolean passes) {
        filter = filter(Map.of(
                "when.in",
                "Reserved,eu",
                "when.from",
                from,
                "delete.when.in",
                "Erased",
                "delete.when.from",
                deleteFrom));

        assertThat(passes(Map.of("type", "Erased", "region", "us"))).isEqualTo(passes);
        assertThat(passes(Map.of("type", "Rated", "region", "us"))).isFalse();
    }

    @Test
    void passesDeleteEventThatAlsoHasTypeHeader() {
        filter = filter(Map.of("when.in", "Reserved", "when.from", "value.type", "delete.when.in", "Erased"));
        SinkRecord erased = recordOf(Map.of("type", "Erased"));
        erased.headers().addString("eventType", "Erased");

        assertThat(filter.convert(erased)).isInstanceOf(Converted.class);
    }

    @Test
    void readsNoDeleteTypeFromUnwantedRecord() {
        filter = filter(Map.of(
                "when.in",
                "Paid",
                "when.from",
                "value.type",
                "delete.when.in",
                "gone",
                "delete.when.from",
                "value.status"));

        assertThat(passes(Map.of("type", "Rated", "status", Map.of("stars", 5))))
                .isFalse();
    }

    @Test
    void failsAtMadeUpTypeOnlyIfSinkStoresDeletes() {
        Map<String, String> props = Map.of("when.in", "eu", "when.from", "value.region");
        Object delete = Map.of("region", "", "__deleted", "true");
        filter = filter(props);
        assertThat(passes(delete)).isFalse();

        filter = EventFilter.around(props, new RecordConverter<String>() {
            @Override
            public Conversion<String> convert(SinkRecord record) {
                return new Converted<>("", 0);
            }

            @Override
            public boolean storesEveryRecord() {
                return true;
            }
        });

        assertThat(passes(Map.of("region", "eu", "__deleted", "false"))).isTrue();
        assertThatThrownBy(() -> passes(delete)).hasMessageContaining("when.from reads value.region");
    }

    @Test
    void filtersUntypedRecordsOnRequest() {
        filter = filter(Map.of("when.in", "Paid", "accept.risks", "untyped-records"));

        assertThat(passes(Map.of())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Seats.SeatHeld, Seats", "Envelope`1[[Held, Seats]], Bus", "\"PAID\"", "App\\Paid", "Last"})
    void listsTypeWithCommaInBackticks(String type) {
        String types = "`Seats.SeatHeld, Seats`, \"PAID\" ,`Envelope`1[[Held, Seats]], Bus` ,App\\Paid,`Last`";
        filter = filter(Map.of("when.in", types, "when.from", "value.type"));

        assertThat(passes(Map.of("type", type))).isTrue();
        assertThat(passes(Map.of("type", "Seats"))).isFalse();
    }

    @Test
    void advisesBackticks() {
        assertThatThrownBy(() -> passes(Map.of("type", "Paid, Shop"))).hasMessageContaining("with backticks around");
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
        return filter.convert(recordOf(value)) instanceof Converted;
    }

    private static SinkRecord recordOf(Object value) {
        return new SinkRecord("orders", 0, null, "key", null, value, 0);
    }

    @Test
    void namesQuotesAroundType() {
        assertThatThrownBy(() -> passes(Map.of("type", "\"Paid\"")))
                .hasMessageContaining("'\"Paid\"' at value.type (the text has quotes");
    }
}
