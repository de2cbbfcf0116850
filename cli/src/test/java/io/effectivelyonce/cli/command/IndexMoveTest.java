package io.effectivelyonce.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The alias {@code shop} names the index {@code shop-1}, which has one shard, and shows three documents. */
class IndexMoveTest {
    private final IndexMove move = new IndexMove(this::respond, "shop", "shop-2");
    private Map<String, Object> alias = Map.of("filter", Map.of("term", Map.of("tenant", "a")));
    private int documentsOfIndex = 3;
    private boolean mayCountIndex = true;

    @Test
    void removesIndexUnlessFilterHidesADocument() {
        assertThatNoException().isThrownBy(move::requireNothingHidden);

        documentsOfIndex = 4;
        assertThatThrownBy(move::requireNothingHidden).hasMessageContaining("shop-1 is kept");
    }

    @Test
    void keepsIndexThatUserMayNotCount() {
        mayCountIndex = false;

        assertThatThrownBy(move::requireNothingHidden).hasMessageContaining("shop-1 is kept");
    }

    @Test
    void acceptsRoutingOnlyIfCopyIsKnownToHaveOneShard() throws Exception {
        alias = Map.of("index_routing", "a");
        Optional<JsonNode> one = settings("{\"index\": {\"number_of_shards\": 1}}");
        Optional<JsonNode> two = settings("{\"index\": {\"number_of_shards\": 2}}");
        Optional<JsonNode> removed = settings("{\"index\": {\"number_of_shards\": null}}");

        assertThatNoException().isThrownBy(() -> move.requireNoRoutingByAlias(Optional.empty()));
        assertThatNoException().isThrownBy(() -> move.requireNoRoutingByAlias(one));
        assertThatThrownBy(() -> move.requireNoRoutingByAlias(two)).hasMessageContaining("routes the documents");
        assertThatThrownBy(() -> move.requireNoRoutingByAlias(removed)).hasMessageContaining("routes the documents");
    }

    @Test
    void copiesPrimariesOfRemoteStoreWithoutStatistics() throws Exception {
        List<String> requests = new ArrayList<>();
        Map<String, Object> settings = JsonObjects.object("""
                {"index": {"uuid": "first", "replication": {"type": "SEGMENT"}, "remote_store": {"enabled": "true"}}}""");
        Map<String, Object> index = Map.of("settings", settings, "mappings", Map.of("_meta", Map.of()));
        SearchCluster cluster = (method, path, json) -> {
            requests.add(method + " " + path + " " + json);
            if (path.contains("_stats")) {
                throw new SearchCluster.RefusedException(path, 410, "gone");
            }
            return path.contains("_count") ? count(0) : Optional.of(Map.of(path.substring(1), index));
        };
        IndexMove remote = new IndexMove(cluster, "old", "new");

        remote.create(Optional.empty());
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        remote.copy(new Report(nowhere, nowhere, false));

        assertThat(requests)
                .filteredOn(request -> request.startsWith("PUT /new "))
                .singleElement()
                .asString()
                .contains("\"lives\":[\"first\"]")
                .doesNotContain("remote_store");
        assertThat(requests)
                .filteredOn(request -> request.matches("\\S+ \\S*(_count|_search|_reindex).*"))
                .hasSize(3)
                .allMatch(request -> request.contains("preference=_primary"));
    }

    private static Optional<JsonNode> settings(String json) throws Exception {
        return Optional.of(new ObjectMapper().readTree("{\"settings\": " + json + "}"));
    }

    private Optional<Map<String, Object>> respond(String method, String path, String json) {
        if (path.equals("/shop-1/_count") && !mayCountIndex) {
            throw new SearchCluster.RefusedException(path, 403, "forbidden");
        }
        Map<String, Object> settings = Map.of("index", Map.of("number_of_shards", "1"));
        return switch (path) {
            case "/shop" ->
                Optional.of(Map.of("shop-1", Map.of("aliases", Map.of("shop", alias), "settings", settings)));
            case "/shop/_count" -> count(3);
            case "/shop-1/_count" -> count(documentsOfIndex);
            default -> Optional.empty();
        };
    }

    private static Optional<Map<String, Object>> count(int documents) {
        return Optional.of(Map.of("count", documents, "_shards", Map.of("total", 1, "successful", 1)));
    }
}
