package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the documents and the IDs of an index, and fails on any response that may be incomplete. A gateway's error page
 * or a missing shard would otherwise look like an index without extra documents.
 */
record IndexScan(SearchCluster cluster, String index) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Longer than a page takes at the lowest {@code --rate}, which is one row a second. */
    private static final String SCROLL = "20m";

    /** Returns an answer for each ID, which the server gives even if the index doesn't exist. */
    JsonNode documents(List<String> ids) {
        JsonNode documents = post(path("_mget"), Map.of("ids", ids)).path("docs");
        if (documents.size() != ids.size()) {
            throw incomplete();
        }
        return documents;
    }

    /**
     * Uses a scroll, because that is the only way to list all IDs that every version of Elasticsearch and OpenSearch
     * has.
     */
    void forEachIdPage(Consumer<List<String>> action) {
        Map<String, Object> search = Map.of("size", SqlTable.PAGE, "_source", false, "sort", List.of("_doc"));
        JsonNode page = post(path("_search?scroll=" + SCROLL), search);
        if (page.isEmpty() && isMissing()) {
            return;
        }
        long unread = page.at("/hits/total/value").asLong();
        for (List<String> ids = idsOf(page); !ids.isEmpty(); ids = idsOf(page)) {
            action.accept(ids);
            unread -= ids.size();
            page = post(
                    "/_search/scroll",
                    Map.of(
                            "scroll",
                            SCROLL,
                            "scroll_id",
                            page.path("_scroll_id").asText()));
        }
        if (unread > 0) {
            throw incomplete();
        }
        cluster.ask(
                "DELETE",
                "/_search/scroll",
                JsonObjects.text(Map.of("scroll_id", page.path("_scroll_id").asText())));
    }

    /** Status 404 may also come from a gateway, so the server has to name the reason. */
    private boolean isMissing() {
        return documents(List.of("any")).at("/0/error/type").asText().equals("index_not_found_exception");
    }

    /** OpenSearch doesn't count a shard without an active copy as failed. */
    private List<String> idsOf(JsonNode page) {
        if (!page.at("/hits/hits").isArray()
                || page.path("timed_out").asBoolean()
                || page.at("/_shards/failed").asInt() > 0
                || page.at("/_shards/successful").asInt()
                        < page.at("/_shards/total").asInt()) {
            throw incomplete();
        }
        return page.at("/hits/hits").findValuesAsText("_id");
    }

    private CommandException incomplete() {
        return new CommandException("index " + index + " can't be read completely: a shard doesn't respond, the server"
                + " has lost the search, or a gateway has responded in its place; run the command again");
    }

    private String path(String rest) {
        return "/" + URLEncoder.encode(index, StandardCharsets.UTF_8) + "/" + rest;
    }

    /** Returns an empty object for status 404, and for a response that isn't JSON. */
    private JsonNode post(String path, Map<String, Object> request) {
        return JSON.valueToTree(
                cluster.ask("POST", path, JsonObjects.text(request)).orElse(Map.of()));
    }
}
