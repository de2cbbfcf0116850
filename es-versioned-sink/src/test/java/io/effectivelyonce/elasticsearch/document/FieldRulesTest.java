package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.index.MappedField;
import io.effectivelyonce.sink.testing.ExtremeValues;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.Test;

class FieldRulesTest {
    @Test
    void fitsNumberInDeepestList() {
        SchemaAndValue row = ExtremeValues.struct(
                SchemaBuilder.struct(), Map.of("a", ExtremeValues.inLists(ExtremeValues.decimal("1.5"), 999)));
        MappedField mapping = new MappedField(Map.of("properties", Map.of("a", Map.of("type", "text"))));

        Object fitted = new FieldRules("orders", false, () -> false)
                .of(row.schema(), mapping)
                .orElseThrow()
                .apply(row.value());

        assertThat(fitted).isSameAs(row.value());
    }
}
