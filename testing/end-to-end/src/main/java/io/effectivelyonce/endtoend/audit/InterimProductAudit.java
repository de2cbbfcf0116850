package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.ProductIndex;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.workload.Poison;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Compares the events of products with the index during a run. */
public final class InterimProductAudit {
    private final Environment environment;
    private final SearchApi search;
    private final TopicWatch watch;
    private final List<AuditResult> results = new ArrayList<>();

    public InterimProductAudit(Environment environment) {
        this.environment = environment;
        this.search = environment.pipeline().search();
        this.watch = environment.watch();
    }

    /** Waits until every event about a product is on its topic. The load must be paused. */
    public void awaitPublished() {
        environment.await(
                () -> environment.quiescence().hasArrived(Topic.PRODUCTS),
                () -> "an event about a product isn't on its topic");
    }

    /**
     * Waits until every event is applied to the index, and returns whether it is within the time. The sink need not
     * have received the responses.
     */
    public boolean areIndexed(Duration within) {
        return new Limit(within)
                .reaches(() -> records().stream()
                        .filter(record -> !Poison.isPoison(record.key()))
                        .allMatch(indexed()));
    }

    /**
     * Checks that each record below the sink's committed offsets was applied or rejected. The result is added to the
     * final audit.
     */
    public void audit(Sink sink) {
        results.add(new RecordAudit(indexed(), watch.records(sink.deadLetters()), Set.of())
                .audit(
                        sink.name() + ", after the search server was killed",
                        records(),
                        environment.quiescence().committed(sink)));
    }

    /** The results of {@link #audit} so far. */
    public List<AuditResult> results() {
        return List.copyOf(results);
    }

    private List<ConsumerRecord<String, String>> records() {
        return watch.records(Topic.PRODUCTS.title());
    }

    private IndexedEvents indexed() {
        try {
            search.request("GET", "/_cluster/health/" + ProductIndex.ALIAS + "?wait_for_status=yellow&timeout=25s");
            return IndexedEvents.of(search, ProductIndex.ALIAS, records());
        } catch (IOException e) {
            throw new UncheckedIOException("The index could not be read", e);
        }
    }
}
