package io.effectivelyonce.sink.inspect;

import java.util.Map;
import java.util.Optional;

/** Sends requests to the Elasticsearch or OpenSearch cluster that a sink writes, with the sink's addresses and credentials. */
@FunctionalInterface
public interface SearchCluster {
    /**
     * Sends a request. An empty text stands for no body.
     *
     * @return the JSON of the response, or empty for status 404
     */
    Optional<Map<String, Object>> ask(String method, String path, String json);
}
