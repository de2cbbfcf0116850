package io.effectivelyonce.jdbc.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.event.SortKey;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeySortTest {
    @ParameterizedTest
    @CsvSource({
        "NUMBER, -10 -9.5 -9 0 0.25 007 9 1E+1 9223372036854775808 NaN",
        "UUID, 0f a0 B0 c0",
        "TEXT, 10 9 B a abcd abcde abcdf"
    })
    void sortsByColumnType(KeyType type, String rising) {
        List<String> expected = List.of(rising.split(" ", -1));
        List<String> keys = new ArrayList<>(expected);
        Collections.reverse(keys);

        assertThat(new KeySort(List.of(new KeySort.Column(0, type))).sorted(keys, (key, position) -> key))
                .isEqualTo(expected);
    }

    @Test
    void comparesColumnByColumnAndKeepsOrderOfEqualKeys() {
        KeySort order =
                new KeySort(List.of(new KeySort.Column(1, KeyType.TEXT), new KeySort.Column(0, KeyType.NUMBER)));

        assertThat(order.sorted(List.of("1 b", "10 a", "9.0 a", "9 a"), (row, at) -> row.split(" ", -1)[at]))
                .containsExactly("9.0 a", "9 a", "10 a", "1 b");
    }

    @Test
    void comparesFieldsOfConfiguredKey() {
        Schema schema = SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();

        assertThat(sortKey(Map.of("id", 9))).isLessThan(sortKey(Map.of("id", 10)));
        assertThat(sortKey(new Struct(schema).put("id", 9))).isLessThan(sortKey(new Struct(schema).put("id", 10)));
    }

    @Test
    void comparesBytesInBuffersAndArraysAlike() {
        byte[] high = {(byte) 0xf0};

        assertThat(sortKey(ByteBuffer.wrap(high)))
                .isGreaterThan(sortKey(ByteBuffer.wrap(new byte[] {1})))
                .isEqualByComparingTo(sortKey(high));
    }

    private static SortKey sortKey(Object key) {
        return SortKey.of(List.of(Selector.parse("key").select(SinkRecords.row(0, key, null))));
    }
}
