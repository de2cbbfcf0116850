package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CompositeIdTest {
    @Test
    void differentPartsNeverResultInTheSameId() {
        assertThat(CompositeId.of(List.of("a", "b"))).isEqualTo("a|b");
        assertThat(CompositeId.of(List.of("a|b", "c"))).isNotEqualTo(CompositeId.of(List.of("a", "b|c")));
        assertThat(CompositeId.of(List.of("a\\", "b"))).isNotEqualTo(CompositeId.of(List.of("a", "\\b")));
    }

    @Test
    void aSinglePartIsNotChanged() {
        assertThat(CompositeId.of(List.of("a|b\\c"))).isEqualTo("a|b\\c");
    }
}
