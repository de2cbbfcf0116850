package io.effectivelyonce.jdbc.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixSortTest {
    private static final List<String> CHARACTERS = List.of("\0", "a", "b", "é", "ÿ", "Ā", "€");

    private final Random random = new Random(Long.getLong("seed", 22));

    private String text() {
        return (random.nextBoolean() ? "" : "order-")
                + random.ints(random.nextInt(5), 0, CHARACTERS.size())
                        .mapToObj(CHARACTERS::get)
                        .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 255, 256, 257, 5_000})
    void equalsAStableSort(int size) {
        List<Map.Entry<String, Integer>> items =
                IntStream.range(0, size).mapToObj(i -> Map.entry(text(), i)).toList();
        Comparator<Map.Entry<String, Integer>> order = Map.Entry.comparingByKey();

        assertThat(PrefixSort.sorted(items, item -> PrefixSort.prefixOf(item.getKey()), order))
                .isEqualTo(items.stream().sorted(order).toList());
    }
}
