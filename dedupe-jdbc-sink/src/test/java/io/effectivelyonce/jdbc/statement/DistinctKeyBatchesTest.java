package io.effectivelyonce.jdbc.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class DistinctKeyBatchesTest {

    @Test
    void theNthRowWithAKeyIsInTheNthBatch() {
        List<String> a1 = List.of("a", "1");
        List<String> a2 = List.of("a", "2");
        List<String> b1 = List.of("b", "1");
        List<String> none = Arrays.asList(null, "1");
        assertThat(DistinctKeyBatches.of(List.of(a1, none, a2, b1, none, a1), row -> row.get(0)))
                .containsExactly(List.of(a1, none, b1, none), List.of(a2), List.of(a1));
    }

    @Test
    void inOrderABatchEndsBeforeAKeyThatItHas() {
        assertThat(DistinctKeyBatches.inOrder(List.of(1, 2, 1, 2, 3, 3), (one, next) -> true, row -> row))
                .containsExactly(List.of(1, 2), List.of(1, 2, 3), List.of(3));
    }

    @Test
    void inOrderABatchEndsBeforeARowUnlikeItsFirst() {
        assertThat(DistinctKeyBatches.inOrder(List.of(1, 1, 2, 1), Integer::equals, row -> null))
                .containsExactly(List.of(1, 1), List.of(2), List.of(1));
    }
}
