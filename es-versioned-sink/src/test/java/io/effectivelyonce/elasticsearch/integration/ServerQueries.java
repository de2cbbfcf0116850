package io.effectivelyonce.elasticsearch.integration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.stream.StreamSupport;

/** Requests that tests send to a server. */
public abstract class ServerQueries {
    private final HttpClient http;
    private final Map<String, String> headers;
    private final ObjectMapper json = new ObjectMapper();

    /** @param headers the headers of each request */
    protected ServerQueries(HttpClient http, Map<String, String> headers) {
        this.http = http;
        this.headers = headers;
    }

    public abstract String url();

    /** The document, or a missing node. */
    public JsonNode document(String index, String id) {
        return ask("GET", "/" + index + "/_doc/" + id, "");
    }

    /** The name in the document. */
    public String nameOf(String index, String id) {
        return document(index, id).path("_source").path("name").asText();
    }

    public long versionOf(String index, String id) {
        return document(index, id).path("_version").asLong();
    }

    /** How many documents an index has, after a refresh. */
    public long count(String index) {
        ask("POST", "/" + index + "/_refresh", "");
        return ask("GET", "/" + index + "/_count", "").path("count").asLong();
    }

    /** How many documents of a refreshed index have this name. */
    public long countNamed(String index, String name) {
        return ask("GET", "/" + index + "/_count?q=name:" + name, "")
                .path("count")
                .asLong();
    }

    /** Makes the server forget the versions of deleted documents, as it normally does after a while. */
    public void forgetDeletes(String index) {
        ask("PUT", "/" + index + "/_settings", "{\"index.gc_deletes\":\"0ms\"}");
        ask("POST", "/" + index + "/_close", "");
        ask("POST", "/" + index + "/_open?wait_for_active_shards=1", "");
    }

    /**
     * Sets whether an index writes its translog to disk at the end of each request, as it does by default. Returns true
     * when done.
     */
    public boolean syncsItsLog(String index, boolean withEachRequest) {
        String durability = withEachRequest ? "request" : "async";
        String settings = "{\"index.translog.durability\":\"" + durability + "\"}";
        return ask("PUT", "/" + index + "/_settings", settings)
                .path("acknowledged")
                .asBoolean();
    }

    /** Whether all writes to an index would survive a crash of the node. */
    public boolean hasItsLogOnDisk(String index) {
        JsonNode shards = ask("GET", "/" + index + "/_stats?level=shards", "")
                .at("/indices/" + index)
                .required("shards");
        return StreamSupport.stream(shards.spliterator(), false)
                .map(copies -> copies.get(0).required("seq_no"))
                .allMatch(progress -> progress.required("global_checkpoint").asLong()
                        == progress.required("max_seq_no").asLong());
    }

    public JsonNode ask(String method, String path, String body) {
        try {
            return json.readTree(send(method, path, body));
        } catch (IOException e) {
            throw new IllegalStateException(method + " " + path, e);
        }
    }

    /** The unparsed response to a GET request. */
    public String text(String path) {
        return send("GET", path, "");
    }

    private String send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url() + path))
                .timeout(Waiting.LIMIT)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        headers.forEach(request::header);
        try {
            return http.send(request.build(), BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new IllegalStateException(method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
