package io.effectivelyonce.sink.inspect;

import java.util.Map;
import java.util.Optional;

/** The cluster that a sink writes, reached with the sink's addresses and credentials. */
@FunctionalInterface
public interface SearchCluster {
    /**
     * Sends a request, with an empty text for no body.
     *
     * @return the JSON of the response; empty for status 404
     */
    Optional<Map<String, Object>> ask(String method, String path, String json);
}
