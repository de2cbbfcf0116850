package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code move-index} deletes no document that its copy lacks, and changes none that it copies. */
class MoveIndexIT extends AbstractCommandIT {
    private static final String MOVE = "move-index NAME --from NAME --to NAME-2 --execute";

    @Test
    void keepsIndexWhoseAliasHidesDocuments() throws Exception {
        put("NAME-1", "{'aliases': {'NAME': {'filter': {'term': {'v': 1}}}}}");
        searchSink();
        send("shown", "{\"v\":1}");
        send("hidden", "{\"v\":2}");
        deploy();
        awaitOffset(2);
        get(name + "-1/_refresh");

        run(MOVE + " --remove-old").exits(1).prints("leave out --remove-old");
        run(MOVE).exits(0).prints("the documents that it hides are not copied");
        run("move-index NAME --from NAME-1 --to NAME-2 --execute --remove-old")
                .exits(1)
                .prints("leave out --remove-old");

        assertThat(get(name + "-1/_doc/hidden")).contains("\"found\":true");
    }

    @Test
    void keepsIndexWhoseHiddenDocumentShowsOnlyAfterRefresh() throws Exception {
        put("NAME-1", "{'settings': {'refresh_interval': -1}, 'aliases': {'NAME': {'filter': {'term': {'v': 1}}}}}");
        searchSink();
        send("hidden", "{\"v\":2}");
        deploy();
        awaitOffset(1);

        run(MOVE + " --remove-old").exits(1).prints("leave out --remove-old");

        assertThat(get(name + "-1/_doc/hidden")).contains("\"found\":true");
    }

    @Test
    void removesIndexUnlessRoutingHidesAShard() throws Exception {
        put("NAME-1", "{'settings': {'number_of_shards': 1}, 'aliases': {'NAME': {'routing': 'tenant'}}}");
        put("NAME-3", "{'settings': {'number_of_shards': 4}, 'aliases': {'NAME-some': {'search_routing': 'tenant'}}}");
        searchSink();
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);

        run(MOVE + " --remove-old").exits(0).prints("copied: 1");

        set("index.name.format=NAME-some");
        deploy();
        List<String> keys = List.of("b", "c", "d", "e", "f");
        for (String key : keys) {
            send(key, "{\"v\":1}");
        }
        awaitOffset(1 + keys.size());
        run("move-index NAME --from NAME-some --to NAME-4 --execute --remove-old")
                .exits(1)
                .prints("leave out --remove-old");
    }

    /** Routing has no effect in one shard, unless the copy gets more. */
    @Test
    void refusesToSeparateDocumentsFromRoutingOfAlias() throws Exception {
        put("NAME-1", "{'settings': {'number_of_shards': 1}, 'aliases': {'NAME': {'index_routing': 'tenant'}}}");
        put("NAME-3", "{'settings': {'number_of_shards': 4}, 'aliases': {'NAME-routed': {'routing': 'tenant'}}}");
        searchSink();
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);

        run(MOVE + " --changes " + stack.file("{\"settings\":{\"index\":{\"number_of_shards\":4}}}"))
                .exits(1)
                .prints("routes the documents");
        run(MOVE).exits(0).prints("copied: 1");

        set("index.name.format=NAME-routed");
        deploy();
        run("move-index NAME --from NAME-routed --to NAME-4 --execute").exits(1).prints("routes the documents");
    }

    @Test
    void keepsDocumentDeletedInCopy() throws Exception {
        searchSink();
        set("delete.when.from=value.type", "delete.when.in=Deleted");
        send("a", "{\"v\":9,\"type\":\"Deleted\"}");
        deploy();
        awaitOffset(1);

        run(MOVE).exits(0);
        send("a", "{\"v\":8,\"type\":\"Changed\"}");
        awaitOffset(2);

        assertThat(get(name + "-2/_doc/a")).contains("\"found\":false");
        run("trace NAME --key a").prints("effectively-once-deletes/_doc/");
        run("verify NAME").exits(1).prints("follows the delete of its key with version 9");
    }

    @Test
    void keepsIndexWhoseCopyWasNotFinished() throws Exception {
        searchSink();
        send("a", "{\"v\":1,\"title\":\"text\"}");
        deploy();
        awaitOffset(1);
        run(MOVE + " --changes " + stack.file("{\"mappings\":{\"properties\":{\"title\":{\"type\":\"long\"}}}}"))
                .exits(3);
        set("index.name.format=NAME-2");
        deploy();

        run(MOVE + " --remove-old").exits(1).prints("never finished");

        assertThat(get(name + "/_doc/a")).contains("\"found\":true");
    }

    /** The tests' server has no processors, so a pipeline that doesn't exist shows by its error that it would run. */
    @Test
    void copiesWithoutInheritedFinalPipeline() throws Exception {
        searchSink();
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);
        put("NAME/_settings", "{'index.final_pipeline': 'missing'}");

        run("move-index NAME --from NAME --to NAME-changed --execute --changes "
                        + stack.file("{\"settings\":{\"index\":{\"final_pipeline\":\"missing\"}}}"))
                .exits(3)
                .prints("0 of 1 documents");
        run(MOVE).exits(0).prints("copied: 1");

        assertThat(get(name + "-2/_settings")).contains("\"final_pipeline\":\"missing\"");
    }

    private void put(String path, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(stack.servers.elasticsearch().url() + "/" + path.replace("NAME", name)))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(
                        json.replace("NAME", name).replace('\'', '"')))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
