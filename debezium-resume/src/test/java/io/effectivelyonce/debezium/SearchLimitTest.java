package io.effectivelyonce.debezium;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SearchLimitTest {
    private static final Map<String, Long> OFFSET = Map.of("lsn", 900L);

    private final String slot = UUID.randomUUID().toString();

    @Test
    void forgetsSearchesBeforeStream() {
        search(3).streamingBegins();
        search(2);

        assertThat(start().isReached()).isFalse();
    }

    @Test
    void keepsLimitAfterStartWithoutSearch() {
        search(3);
        start().streamingBegins();

        assertThat(start().isReached()).isTrue();
    }

    @Test
    void countsEachSlotAndOffset() {
        search(3);

        assertThat(new SearchLimit(slot, Map.of("lsn", 950L)).isReached()).isFalse();
        assertThat(new SearchLimit("other", OFFSET).isReached()).isFalse();
    }

    private SearchLimit start() {
        return new SearchLimit(slot, OFFSET);
    }

    /** Returns the last of these starts. */
    private SearchLimit search(int starts) {
        SearchLimit last = start();
        for (int earlier = 1; earlier < starts; earlier++) {
            start().countSearch();
        }
        last.countSearch();
        return last;
    }
}
