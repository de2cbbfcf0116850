package io.effectivelyonce.sink.inspect;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Sends requests to the Elasticsearch or OpenSearch cluster that a sink writes, with the sink's addresses and
 * credentials.
 */
@FunctionalInterface
public interface SearchCluster {
    /**
     * Sends a request. An empty text stands for no body.
     *
     * @return the JSON of the response, or empty for status 404
     * @throws RefusedException for any other status of 300 or above
     */
    Optional<Map<String, Object>> ask(String method, String path, String json);

    /** Says that the cluster has responded to a request with an error. */
    final class RefusedException extends ConnectException {

        private static final long serialVersionUID = 1L;

        private final String path;
        private final int status;

        public RefusedException(String path, int status, String message) {
            super(message);
            this.path = path;
            this.status = status;
        }

        public String path() {
            return path;
        }

        public int status() {
            return status;
        }
    }
}
