package io.effectivelyonce.elasticsearch.integration.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Bulk;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Reply;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Sent;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the responses of a server do to the size of bulk requests. The servers decide by what they get, and never by the
 * time.
 */
class SlowServerTest {
    private static final int BATCH = 100;
    private static final int DOCUMENTS = 12 * BATCH;

    private final Set<String> written = ConcurrentHashMap.newKeySet();

    /** Sends all documents in full batches, and returns the requests that the server got. */
    private static List<Bulk> send(int requestsInFlight, Function<Bulk, Reply> script) throws IOException {
        List<SinkRecord> documents = IntStream.range(0, DOCUMENTS)
                .mapToObj(offset -> new SinkRecord("products", 0, null, "p" + offset, null, Map.of("n", 1), offset))
                .toList();
        Map<String, String> options = Map.of(
                "version.from",
                "offset",
                "batch.size",
                Integer.toString(BATCH),
                "max.in.flight.requests",
                Integer.toString(requestsInFlight),
                "retry.backoff.max.ms",
                "1");
        try (FakeElasticsearch server = new FakeElasticsearch(script);
                SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            task.write(documents);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(DOCUMENTS);
            return server.received();
        }
    }

    /** Writes the documents as a server does that knows their versions. */
    private Reply write(Bulk bulk) {
        Map<Long, Sent> byVersion = new ConcurrentHashMap<>();
        bulk.operations().forEach(sent -> byVersion.put(sent.version(), sent));
        return FakeElasticsearch.conflicts(bulk, version -> {
            Sent sent = byVersion.get(version);
            boolean isNew = written.add(sent.id());
            return isNew || sent.versionType().equals("external_gte") ? "" : "version_conflict_engine_exception";
        });
    }

    @Test
    void documentsWhoseRequestHasTimedOutAreSentOnlyOnceMore() throws IOException {
        AtomicInteger requests = new AtomicInteger();

        List<Bulk> received = send(1, bulk -> {
            Reply reply = write(bulk);
            return requests.incrementAndGet() == 1 ? FakeElasticsearch.error(504) : reply;
        });

        assertThat(received.stream().mapToInt(bulk -> bulk.operations().size()).sum())
                .isEqualTo(DOCUMENTS + BATCH);
    }

    @Test
    void aServerAtWhichLargeRequestsTimeOutGetsSmallerOnes() throws IOException {
        List<Bulk> received = send(5, bulk -> {
            Reply reply = write(bulk);
            return bulk.operations().size() > BATCH / 2 ? FakeElasticsearch.error(504) : reply;
        });

        assertThat(received).anyMatch(bulk -> bulk.operations().size() <= BATCH / 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatRefusesMostRequestsStillGetsFullOnes(boolean refusesEachItem) throws IOException {
        AtomicInteger requests = new AtomicInteger();

        List<Bulk> received = send(1, bulk -> {
            if (requests.getAndIncrement() % 5 == 0) {
                return write(bulk);
            }
            return refusesEachItem ? FakeElasticsearch.items(bulk, sent -> 429) : FakeElasticsearch.error(429);
        });

        assertThat(received).allMatch(bulk -> bulk.operations().size() == BATCH);
    }
}
