package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableAddressTest {
    @Test
    void readsSchemasAsPostgresDoes() {
        assertThat(claimsIn("APP")).isEqualTo(claimsIn("app")).isEqualTo(claimsIn("\"app\""));
        assertThat(claimsIn("\"APP\"").mayBe(claimsIn("app"))).isFalse();
    }

    private static TableAddress claimsIn(String schema) {
        return new TableAddress("jdbc:postgresql://db/shop", "", List.of(schema), "processed_events");
    }
}
