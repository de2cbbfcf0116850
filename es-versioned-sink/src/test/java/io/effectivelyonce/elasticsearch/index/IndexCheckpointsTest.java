package io.effectivelyonce.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexCheckpointsTest {

    @Test
    void storesAboutEveryFifteenMinutes() {
        long start = System.currentTimeMillis();
        IndexCheckpoints marks = new IndexCheckpoints();
        // The index is never read with its marks, so it stays changed, as it does under steady traffic.
        marks.addTo("orders", Map.of());

        assertThat(IntStream.range(0, 53)
                        .filter(minute -> marks.takeDue(start + TimeUnit.MINUTES.toMillis(minute))
                                .contains("orders")))
                .hasSize(3)
                .allMatch(minute -> minute > 13);
    }
}
