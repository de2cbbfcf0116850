package io.effectivelyonce.elasticsearch.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.BatchConfig;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.VersionPrecedence;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GlobalCheckpointsTest {
    @Test
    void theServerIsAskedAgainUntilTheReplicaHasCaughtUp() throws IOException, InterruptedException {
        AtomicInteger requests = new AtomicInteger();
        OperationQueue queue = new OperationQueue(
                new BatchConfig(1, 1_000, Duration.ZERO), VersionPrecedence.of(VersionType.EXTERNAL), 1);
        try (FakeElasticsearch server = new FakeElasticsearch(FakeElasticsearch::allApplied)
                .withStatistics(() -> checkpoint(requests.incrementAndGet() < 3 ? 4 : 5))) {
            HttpTransport transport = new HttpTransport(
                    List.of(URI.create(server.url())), TestConfigs.CONFIG.connection(), Waiting.LIMIT, Waiting.LIMIT);
            try {
                GlobalCheckpoints checkpoints =
                        new GlobalCheckpoints(new ShardClient(transport, Waiting.LIMIT), queue, Waiting.LIMIT);

                assertThat(checkpoints.await(Map.of(new Shard("products", "0"), 5L)))
                        .isEmpty();
                assertThat(requests).hasValue(3);
            } finally {
                transport.close();
            }
        }
    }

    private static FakeElasticsearch.Reply checkpoint(int reached) {
        return new FakeElasticsearch.Reply(200, """
                {"indices": {"products": {"shards": {"0": [{"seq_no": {"global_checkpoint": %d}}]}}}}""".formatted(reached));
    }
}
