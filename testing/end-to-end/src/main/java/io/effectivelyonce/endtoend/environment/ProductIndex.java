package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The index of products. It is behind an alias, so that the documents can move to a new index. */
public final class ProductIndex {
    /** The alias that the sink writes to. */
    public static final String ALIAS = "products";

    /** The versions of deleted documents are kept for an hour instead of a minute, because old events may arrive late. */
    private static final String SETTINGS =
            "{\"settings\":{\"number_of_replicas\":0,\"index.translog.sync_interval\":\"1h\",\"index.gc_deletes\":\"1h\"},"
                    + "\"mappings\":{\"properties\":{\"sku\":{\"type\":\"keyword\"},\"name\":{\"type\":\"text\"},"
                    + "\"priceCents\":{\"type\":\"long\"}}}}";

    private final ObjectMapper json = new ObjectMapper();
    private final SearchApi search;
    private int number = 1;

    ProductIndex(SearchApi search) {
        this.search = search;
    }

    void create() throws IOException {
        search.request("PUT", "/" + index(), SETTINGS);
        search.request("POST", "/_aliases", "{\"actions\":[" + action("add", index()) + "]}");
    }

    private String index() {
        return ALIAS + "-" + number;
    }

    private static String action(String what, String index) {
        return "{\"" + what + "\":{\"index\":\"" + index + "\",\"alias\":\"" + ALIAS + "\"}}";
    }

    /** Sets whether the server syncs the translog to disk before it answers a request, which is the default, or later. */
    public void syncItsLog(boolean withEachRequest) {
        String durability = withEachRequest ? "request" : "async";
        try {
            search.request("PUT", "/" + ALIAS + "/_settings", "{\"index.translog.durability\":\"" + durability + "\"}");
        } catch (IOException e) {
            throw new UncheckedIOException("The index could not be set", e);
        }
    }

    /** Copies every document with its version into a new index, and points the alias to it. There must be no writes meanwhile. */
    public void move() {
        try {
            String old = index();
            number++;
            search.request("PUT", "/" + index(), SETTINGS);
            search.request("POST", "/" + old + "/_refresh");
            copy(search.request("GET", "/" + old + "/_search?size=10000&version=true")
                    .path("hits")
                    .path("hits"));
            search.request(
                    "POST",
                    "/_aliases",
                    "{\"actions\":[" + action("remove", old) + "," + action("add", index()) + "]}");
            search.request("DELETE", "/" + old);
        } catch (IOException e) {
            throw new UncheckedIOException("The index could not be moved", e);
        }
    }

    private void copy(JsonNode documents) throws IOException {
        StringBuilder bulk = new StringBuilder();
        for (JsonNode document : documents) {
            ObjectNode action = json.createObjectNode();
            action.putObject("index")
                    .put("_id", document.path("_id").asText())
                    .put("version", document.path("_version").asLong())
                    .put("version_type", "external");
            bulk.append(action).append('\n').append(document.path("_source")).append('\n');
        }
        if (bulk.length() > 0) {
            JsonNode response = search.request("POST", "/" + index() + "/_bulk?refresh=true", bulk.toString());
            if (response.path("errors").asBoolean()) {
                throw new IOException("Not every document could be copied: " + response);
            }
        }
    }
}
