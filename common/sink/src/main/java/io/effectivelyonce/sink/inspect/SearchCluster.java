package io.effectivelyonce.sink.inspect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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
     * @throws TooLargeException if the response is larger than the CLI reads
     */
    Optional<Map<String, Object>> ask(String method, String path, String json);

    /**
     * Runs a lookup of documents, and repeats it for each half of them if the response is too large.
     *
     * @param index returns the name of a document's index
     * @param lookUp sends one request, and handles its response
     */
    static <T> void lookUpInParts(List<T> documents, Function<T, String> index, Consumer<List<T>> lookUp) {
        try {
            lookUp.accept(documents);
        } catch (TooLargeException e) {
            if (documents.size() <= 1) {
                throw new ConnectException("index " + index.apply(documents.get(0))
                        + " has a document that is too large for the CLI to compare (" + e.getMessage()
                        + "); make it smaller");
            }
            int middle = documents.size() / 2;
            lookUpInParts(documents.subList(0, middle), index, lookUp);
            lookUpInParts(documents.subList(middle, documents.size()), index, lookUp);
        }
    }

    /** Says that the cluster has responded with more than the CLI reads into its memory. */
    final class TooLargeException extends ConnectException {
        private static final long serialVersionUID = 1L;

        public TooLargeException(String message) {
            super(message);
        }
    }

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
