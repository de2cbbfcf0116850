package io.effectivelyonce.endtoend.manual.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.workload.Product;
import io.effectivelyonce.endtoend.workload.ShopAction;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The page about moving an index, on Elasticsearch 7: the newer servers of the tests lack the module for
 * {@code _reindex}.
 */
@Tag("slow")
class MoveIndexRunbookIT extends Runbook {
    private static final String SINK = "sink-products";
    private static final int MORE_THAN_ONE_SEARCH = 10_001;

    private LocalStack server;
    private SearchApi search;

    MoveIndexRunbookIT(Pipeline pipeline) {
        super(pipeline);
    }

    @BeforeEach
    void startServerAndSink() throws IOException {
        server = LocalStack.in(Files.createTempDirectory(checkout.target(), "move-index-"))
                .elasticsearch(node -> node.line(ElasticsearchVersion.ELASTICSEARCH_7))
                .start();
        search = new SearchApi(elasticsearch());
        pipeline.rest()
                .put(Files.readString(checkout.root().resolve("connect-configs/" + SINK + ".json"))
                        .replace("${env:ELASTICSEARCH_URL}", elasticsearch()));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Override
    String elasticsearch() {
        return server.elasticsearch().url();
    }

    @Test
    void movesAllDocumentsWithVersions() throws Exception {
        changePrice(3);
        awaitVersion("products", 3);
        awaitEnd(SINK, Topic.PRODUCTS);
        search.request(
                "POST",
                "/products/_bulk?refresh=true&filter_path=errors",
                "{\"index\":{}}\n{}\n".repeat(MORE_THAN_ONE_SEARCH));
        long documents = count("products");
        assertThat(documents).isGreaterThan(MORE_THAN_ONE_SEARCH);

        search.request(
                "PUT",
                "/_template/refusing",
                "{\"index_patterns\":[\"products-2\"],\"mappings\":{\"_routing\":{\"required\":true}}}");
        assertStops("Move to a new index", 0, "the copy has 0 of " + documents);
        assertStops("Move to a new index", 1, "the sink has not moved");
        search.request("DELETE", "/_template/refusing");
        search.request("DELETE", "/products-2");

        follow("Move to a new index", 0);
        assertThat(versionOf("products-2")).isEqualTo(3);
        changePrice(4);
        awaitVersion("products-2", 4);
        assertThat(versionOf("products")).as("the old index is kept").isEqualTo(3);

        follow("Move to a new index", 1);
        assertThat(versionOf("products")).isEqualTo(4);
        assertThat(count("products")).isEqualTo(documents);
    }

    private long count(String index) throws IOException {
        return search.request("GET", "/" + index + "/_count").path("count").asLong();
    }

    private void changePrice(long version) throws SQLException {
        shop.carryOut(new ShopAction.Change(new Product(prefix + "lamp", version, "Lamp", 1000 + version)));
    }

    private void awaitVersion(String index, long version) {
        await().atMost(LIMIT)
                .ignoreException(IOException.class)
                .untilAsserted(() -> assertThat(versionOf(index)).isEqualTo(version));
    }

    private long versionOf(String index) throws IOException {
        return search.request("GET", "/" + index + "/_doc/" + prefix + "lamp")
                .path("_version")
                .asLong();
    }
}
