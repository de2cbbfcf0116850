package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordTemplateTest {
    private static final SinkRecord RECORD = new SinkRecord(
            "shop.public.orders",
            0,
            null,
            "k",
            null,
            Map.of("id", "a/b", "part", 7, "why??not", "because"),
            0,
            1_796_083_199_999L,
            TimestampType.CREATE_TIME);

    @ParameterizedTest
    @CsvSource({
        "${value.id}-${part}, a/b-7",
        "${key} of ${topic.table}, k of orders",
        "${timestamp.yyyy-MM-dd HH:mm}, 2026-11-30 23:59",
        "${name ?? dear customer}, dear customer",
        "${timestamp.MMpppd}, 11 30",
        "${part ?? 1}, 7",
        "${why??not}, because",
        "${name?}, none",
        "${paid??}, none",
        "${`a??b`}, none",
        "$5 {a}, $5 {a}"
    })
    void placeholdersAreFilledFromTheRecord(String template, String text) {
        assertThat(RecordTemplate.parse(template)
                        .fill(each -> Objects.toString(each.select(RECORD).value(), "none")))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"pdd", "pdestamp"})
    void refusesUnusableTimePattern(String pattern) {
        assertThatThrownBy(() -> RecordTemplate.parse("${timestamp." + pattern + "}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("remove the letter p");
    }

    @Test
    void rejectsTimeWiderThanItsPadding() {
        Placeholder day = Placeholder.parse("timestamp.pd");

        assertThatThrownBy(() -> day.select(RECORD))
                .isInstanceOf(RecordException.class)
                .hasMessageContainingAll("${timestamp.pd}", "remove the letter p");
    }

    @Test
    void anUnclosedPlaceholderIsRefused() {
        assertThatThrownBy(() -> RecordTemplate.parse("a${value.id"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("position 2");
    }
}
