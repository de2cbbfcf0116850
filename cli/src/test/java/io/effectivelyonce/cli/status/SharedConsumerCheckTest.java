package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.sink.TableAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedConsumerCheckTest {
    @Test
    void readsSchemasAsPostgresDoes() {
        assertThat(claimsIn("APP")).isEqualTo(claimsIn("app")).isEqualTo(claimsIn("\"app\""));
        assertThat(claimsIn("\"APP\"").mayBe(claimsIn("app"))).isFalse();
    }

    private static TableAddress claimsIn(String schema) {
        return SharedConsumerCheck.withStoredSchemaNames(
                new TableAddress("jdbc:postgresql://db/shop", "", List.of(schema), "processed_events"));
    }
}
