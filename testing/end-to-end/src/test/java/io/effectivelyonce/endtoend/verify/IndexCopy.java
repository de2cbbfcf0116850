package io.effectivelyonce.endtoend.verify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An index for each source table. */
final class IndexCopy implements Copy {
    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, JsonNode> kept = new HashMap<>();
    private final String url;
    private final String prefix;

    IndexCopy(SourceTables source, String url) {
        this.url = url;
        this.prefix = source.schema + "-";
    }

    @Override
    public Map<String, String> prepare(List<String> tables) {
        Map<String, String> sink = Checkout.find().config("sink-indices");
        sink.put("index.name.format", prefix + "${topic.table}");
        // A double can't hold the keys of a bigint unsigned, and verify compares _source.
        sink.put("accept.risks", "rounded-numbers");
        return sink;
    }

    @Override
    public boolean takes(KeyKind key) {
        return !key.columns().matches("a (real|float|double).*");
    }

    @Override
    public boolean canCompare(KeyKind key) {
        return key.support() == KeyKind.Support.PLAIN || key.support() == KeyKind.Support.SCHEMA;
    }

    @Override
    public int count(String table) throws Exception {
        return search(table, "*").at("/total/value").asInt();
    }

    @Override
    public void remove(String table, int row) throws Exception {
        bulk(action("delete", document(table, row)));
    }

    @Override
    public void change(String table, int row) throws Exception {
        bulk(action("update", document(table, row)), "{\"doc\": {\"note\": \"wrong\"}}");
    }

    @Override
    public void keep(String table, int row) throws Exception {
        kept.put(table, document(table, row));
    }

    @Override
    public void restore(String table) throws Exception {
        bulk(action("index", kept.get(table)), kept.get(table).get("_source").toString());
    }

    @Override
    public boolean has(String table, int row) throws Exception {
        return !document(table, row).isMissingNode();
    }

    @Override
    public void run(List<String> deletes) throws Exception {
        bulk(deletes.toArray(String[]::new));
    }

    private JsonNode document(String table, int row) throws Exception {
        return search(table, "n:" + row).at("/hits/0");
    }

    private JsonNode search(String table, String query) throws Exception {
        post(prefix + table + "/_refresh", "");
        return post(prefix + table + "/_search?q=" + query, "").path("hits");
    }

    private String action(String name, JsonNode document) throws Exception {
        return json.writeValueAsString(
                Map.of(name, Map.of("_index", document.get("_index"), "_id", document.get("_id"))));
    }

    private void bulk(String... lines) throws Exception {
        JsonNode response = post("_bulk?refresh=true", String.join("\n", lines) + "\n");
        assertThat(response.path("errors").asText()).as("%s", response).isEqualTo("false");
    }

    private JsonNode post(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return json.readTree(
                http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }
}
