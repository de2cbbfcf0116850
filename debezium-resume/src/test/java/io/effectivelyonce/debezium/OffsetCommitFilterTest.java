package io.effectivelyonce.debezium;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OffsetCommitFilterTest {
    @Test
    void ignoresStoredAndPendingOffset() {
        OffsetCommitFilter filter = new OffsetCommitFilter(new Object(), Map.of("lsn_commit", 900L));

        Stream<Long> confirmed = Stream.of(900L, 900L, 950L, 950L, 100L, 200L)
                .filter(position -> !filter.ignores(Map.of("lsn_commit", position)));

        assertThat(confirmed).containsExactly(100L, 200L);
    }
}
