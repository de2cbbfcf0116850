package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class RecordTemplateTest {
    private static final SinkRecord RECORD = new SinkRecord(
            "shop.public.orders",
            0,
            null,
            "k",
            null,
            Map.of("id", "a/b", "part", 7),
            0,
            1_796_083_199_999L,
            TimestampType.CREATE_TIME);

    private static String filled(String template, UnaryOperator<String> encode) {
        return RecordTemplate.parse("http.url", template, List.of("value", "key"))
                .fill(RECORD, encode);
    }

    @Test
    void onlyValuesFromTheRecordAreEncoded() {
        assertThat(filled(
                        "https://api/${topic.table}/${value.id}?part=${value.part}&day=${timestamp.yyyy-MM-dd}",
                        value -> URLEncoder.encode(value, StandardCharsets.UTF_8)))
                .isEqualTo("https://api/orders/a%2Fb?part=7&day=2026-11-30");
    }

    @Test
    void aMissingValueIsReportedWithTheOptionThatNeedsIt() {
        assertThatThrownBy(() -> filled("${value.customer}", UnaryOperator.identity()))
                .isInstanceOf(RecordException.class)
                .hasMessage("value.customer, which http.url needs, is missing or null");
    }

    @Test
    void anUnclosedPlaceholderOrAnotherRootIsRefused() {
        assertThatThrownBy(() -> filled("a${value.id", UnaryOperator.identity()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("position 2");
        assertThatThrownBy(() -> filled("${header.id}", UnaryOperator.identity()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("value, key");
    }
}
