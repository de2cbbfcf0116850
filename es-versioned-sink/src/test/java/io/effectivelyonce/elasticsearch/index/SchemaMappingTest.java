package io.effectivelyonce.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.json.JsonObjects;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.Test;

class SchemaMappingTest {
    @Test
    void leavesOutVeryDeepFields() {
        Schema nested =
                SchemaBuilder.struct().field("deepest", Schema.INT64_SCHEMA).build();
        for (int level = 0; level < 900; level++) {
            nested = SchemaBuilder.struct().field("inner", nested).build();
        }
        Schema schema = SchemaBuilder.struct()
                .field("nested", nested)
                .field("a.".repeat(5_000) + "deepest", Schema.INT64_SCHEMA)
                .field("order.total", Schema.INT64_SCHEMA)
                .build();

        assertThat(JsonObjects.text(SchemaMapping.of(schema, true, false).definition()))
                .contains("inner", "order.total")
                .doesNotContain("deepest");
    }
}
