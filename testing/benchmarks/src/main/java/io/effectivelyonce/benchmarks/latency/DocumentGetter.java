package io.effectivelyonce.benchmarks.latency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds out which documents exist in an index. The realtime API for this doesn't depend on refreshes. One request asks
 * for all documents. With one request each, a document would have to wait for the responses about the others, and under
 * load the benchmark would measure itself.
 */
final class DocumentGetter {
    private final HttpClient client = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private final URI getMany;

    DocumentGetter(String node, String index) {
        this.getMany = URI.create(node + "/" + index + "/_mget?_source=false&filter_path=docs._id,docs.found");
    }

    /** Returns those of the documents that exist. */
    Set<Integer> found(Collection<Integer> ids) throws IOException, InterruptedException {
        Set<Integer> found = new HashSet<>();
        if (ids.isEmpty()) {
            return found;
        }
        for (JsonNode document : send(ids).path("docs")) {
            if (document.path("found").asBoolean()) {
                found.add(document.path("_id").asInt());
            }
        }
        return found;
    }

    private JsonNode send(Collection<Integer> ids) throws IOException, InterruptedException {
        ObjectNode body = json.createObjectNode();
        ArrayNode all = body.putArray("ids");
        ids.forEach(id -> all.add(id.toString()));
        HttpRequest request = HttpRequest.newBuilder(getMany)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(json.writeValueAsBytes(body)))
                .build();
        HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        return json.readTree(response.body());
    }
}
