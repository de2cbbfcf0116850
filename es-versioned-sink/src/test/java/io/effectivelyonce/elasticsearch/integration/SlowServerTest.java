package io.effectivelyonce.elasticsearch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.WorkQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class SlowServerTest {
    private static final int DOCUMENTS = 1_200;
    private static final int CEILING = 5 * 100;

    /** The server finishes three of the five requests within the time-out. */
    @Test
    void littleOfItsWorkIsWastedAndItGetsAllRequestsAgainWhenItIsFast() throws IOException {
        WorkQueue work = new WorkQueue(Duration.ofMillis(3));
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> {
                    work.process(bulk.operations().size());
                    return FakeElasticsearch.allApplied(bulk);
                });
                SinkTaskHarness task = TestConfigs.start(
                        server.url(),
                        Map.of("version.from", "offset", "batch.size", "100", "read.timeout.ms", "1000"))) {
            task.write(documents(0, DOCUMENTS));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(DOCUMENTS);
            assertThat(work.items() - DOCUMENTS).as("wasted").isBetween(1L, CEILING + 100L);
            assertThat(task.metric("in-flight-limit").intValue()).isLessThan(CEILING);

            work.becomeFast();
            task.write(documents(DOCUMENTS, 4 * DOCUMENTS));
            assertThat(task.metric("in-flight-limit").intValue()).isEqualTo(CEILING);
        }
    }

    private static List<SinkRecord> documents(int from, int until) {
        return IntStream.range(from, until)
                .mapToObj(offset -> new SinkRecord("products", 0, null, "p" + offset, null, Map.of("n", 1), offset))
                .toList();
    }
}
