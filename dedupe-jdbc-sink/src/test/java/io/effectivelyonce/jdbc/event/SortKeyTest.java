package io.effectivelyonce.jdbc.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;

class SortKeyTest {

    private static SortKey key(Object... values) {
        return SortKey.of(Arrays.stream(values)
                .map(value -> SelectedValue.of(value instanceof byte[] ? Schema.BYTES_SCHEMA : null, value))
                .toList());
    }

    @Test
    void nullIsBeforeNumbersAndNumbersAreBeforeStrings() {
        List<SortKey> keys = new ArrayList<>(List.of(
                key("9"), key("10"), key(10L), key(9), key(new BigDecimal("9.5")), key((Object) null), key(1.5f)));
        keys.sort(null);
        assertThat(keys)
                .containsExactly(
                        key((Object) null),
                        key(1.5f),
                        key(9),
                        key(new BigDecimal("9.5")),
                        key(10L),
                        key("10"),
                        key("9"));
        assertThat(key(-12)).isLessThan(key(-1.2));
        assertThat(key(new BigDecimal("-1.2"))).isLessThan(key(0));
        assertThat(key("a", 1)).isLessThan(key("a", 2));
        assertThat(key(Double.NaN)).isGreaterThan(key(Double.MAX_VALUE));
    }

    @Test
    void equalValuesOfDifferentClassesHaveTheSameSortKey() {
        assertThat(key(7)).isEqualByComparingTo(key(7L)).isEqualByComparingTo(key(new BigDecimal("7.0")));
        assertThat(key((Object) new byte[] {1, 2})).isEqualByComparingTo(key((Object) new byte[] {1, 2}));
    }
}
