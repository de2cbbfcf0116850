package io.effectivelyonce.elasticsearch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import java.util.Map;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexNameFormatTest {
    @Test
    void theTopicIsLowerCasedAndTheRestStaysAsItIs() {
        assertThat(IndexNameFormat.parse("${topic}").of(record("Outbox.Event", "berlin")))
                .isEqualTo("outbox.event");
        assertThat(IndexNameFormat.parse("shop-${value.region}-${topic}").of(record("Products", "berlin")))
                .isEqualTo("shop-berlin-products");
        assertThat(IndexNameFormat.parse("products").of(record("Outbox", "berlin")))
                .isEqualTo("products");
    }

    @Test
    void aTableOfChangeCaptureGivesItsTopicOrItsName() {
        SinkRecord row = record("Shop.public.Articles", "berlin");
        assertThat(IndexNameFormat.parse("${topic}").of(row)).isEqualTo("shop.public.articles");
        assertThat(IndexNameFormat.parse("cdc-${topic.table}").of(row)).isEqualTo("cdc-articles");
        assertThat(IndexNameFormat.parse("${topic.table}").forTopic("orders")).contains("orders");
    }

    @Test
    void charactersThatCanNotBeginAnIndexNameAreRemovedFromTheTopic() {
        assertThat(IndexNameFormat.parse("${topic}").of(record("_Orders", "berlin")))
                .isEqualTo("orders");
        assertThat(IndexNameFormat.parse("a${topic}").of(record("-orders", "berlin")))
                .isEqualTo("a-orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Berlin", "ber lin", "a/b", "a*", "a:b", "a,b", "a\ud800"})
    void rejectsIllegalNameWithoutShowingIt(String region) {
        assertThatThrownBy(() -> IndexNameFormat.parse("shop-${value.region}").of(record("t", region)))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("index.name.format")
                .hasMessageNotContaining(region);
    }

    @Test
    void timesAreThoseOfTheRecordInUtc() {
        IndexNameFormat name = IndexNameFormat.parse("orders-${timestamp.yyyy-MM-dd}");
        SinkRecord record =
                new SinkRecord("t", 0, null, "k", null, Map.of(), 0, 1_796_083_199_999L, TimestampType.CREATE_TIME);
        assertThat(name.of(record)).isEqualTo("orders-2026-11-30");
        assertThat(name.forTopic("t")).isEmpty();
        assertThatThrownBy(() -> name.of(record("t", "x"))).isInstanceOf(RecordException.class);
    }

    @Test
    void capitalLettersForTheYearMeanTheYearUnlessThereIsAWeek() {
        long lastMondayOf2024 = 1_735_516_800_000L;
        SinkRecord record =
                new SinkRecord("t", 0, null, "k", null, Map.of(), 0, lastMondayOf2024, TimestampType.CREATE_TIME);
        assertThat(IndexNameFormat.parse("log-${timestamp.YYYY.MM.dd}").of(record))
                .isEqualTo("log-2024.12.30");
        assertThat(IndexNameFormat.parse("log-${timestamp.YYYY.ww}").of(record)).isEqualTo("log-2025.01");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-${timestamp.qqqqqqq}", "a-${timestamp.MMM}", "a-${timestamp}", "a-${offset}"})
    void formatsWithAnInvalidTimeOrSelectorAreRefused(String format) {
        assertThatThrownBy(() -> IndexNameFormat.parse(format)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shortNamesOptionalValuesAndDefaultsWorkAsInOtherTemplates() {
        assertThat(IndexNameFormat.parse("${region}${floor?}-${header.tenant ?? all}")
                        .of(record("t", "berlin")))
                .isEqualTo("berlin-all");
    }

    @Test
    void aMissingFieldMakesTheRecordInvalid() {
        assertThatThrownBy(() -> IndexNameFormat.parse("shop-${header.tenant}").of(record("t", "berlin")))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("header.tenant");
    }

    @Test
    void aFormatThatDependsOnRecordsHasNoNameForATopic() {
        assertThat(IndexNameFormat.parse("a-${topic}").forTopic("B")).contains("a-b");
        assertThat(IndexNameFormat.parse("a-${key.id}").forTopic("B")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "-a", "_a", "+a", "A", "a b", "a#b", "a|b", "a\"b"})
    void illegalNamesAreFound(String name) {
        assertThat(IndexNameFormat.illegal(name)).isPresent();
    }

    @Test
    void namesOfUpTo255BytesAreLegal() {
        assertThat(IndexNameFormat.illegal("ä".repeat(127) + "x")).isEmpty();
        assertThat(IndexNameFormat.illegal("ä".repeat(128))).isPresent();
    }

    private static SinkRecord record(String topic, String region) {
        return new SinkRecord(topic, 0, null, "k", null, Map.of("region", region), 0);
    }
}
