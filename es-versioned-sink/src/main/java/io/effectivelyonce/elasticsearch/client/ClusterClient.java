package io.effectivelyonce.elasticsearch.client;

/** Sends idempotent requests, such as index management requests, to any node that responds. */
@FunctionalInterface
public interface ClusterClient {

    /**
     * Sends one request and waits for the response.
     *
     * @param json the body; empty for none
     */
    NodeResponse ask(String method, String pathAndQuery, String json) throws InterruptedException;
}
