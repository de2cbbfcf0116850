package io.effectivelyonce.sink.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.SinkRecords;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

class HeldKeyTest {
    private static long hash(Object key) {
        return HeldKey.of(SinkRecords.row(0, key, Map.of())).orElseThrow().hash();
    }

    /** Stored holds would be overtaken if a later version gave their keys other hashes. */
    @Test
    void keepsTheStoredHashes() {
        assertThat(Stream.of("wallet-7", 7L, new byte[] {0, 7}, new BigDecimal("7.5"), List.of(7), Map.of("id", 7))
                        .map(HeldKeyTest::hash))
                .containsExactly(
                        -835213444512183326L,
                        7046029250330210758L,
                        -906895434709774880L,
                        6013097020306635215L,
                        -7046029241552640972L,
                        5473858259855561756L);
    }

    @Test
    void ignoresTheSchemaOfAKey() {
        Schema schema = SchemaBuilder.struct().field("id", Schema.INT32_SCHEMA).build();

        assertThat(hash(new Struct(schema).put("id", 7))).isEqualTo(hash(Map.of("id", 7L)));
    }
}
