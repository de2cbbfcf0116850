package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.httpcommon.CertificateRejection;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a request to a node.
 *
 * <p>A gateway's 404 or an expired certificate can indicate either an outage or a misconfiguration. A task that has
 * written successfully since it started waits, and any other task fails.
 */
public sealed interface NodeResponse {

    /** The address of the node. It never contains credentials. */
    URI node();

    /** The response of a node. */
    final class Response implements NodeResponse {
        /** A longer body isn't parsed for its error, because all requests in flight can get one at the same time. */
        private static final long MAX_ERROR_BYTES = Runtime.getRuntime().maxMemory() / 256;

        private final URI node;
        private final int status;
        private final byte[] body;

        /** @param body not copied, because responses to bulk requests are large */
        Response(URI node, int status, byte[] body) {
            this.node = node;
            this.status = status;
            this.body = body;
        }

        @Override
        public URI node() {
            return node;
        }

        public int status() {
            return status;
        }

        /** The body; not copied, so don't change it. */
        public byte[] body() {
            return body;
        }

        /** The body as maps, lists and plain values; empty if it isn't a JSON object. */
        public Map<String, Object> json() {
            try {
                return JsonObjects.object(body);
            } catch (IOException e) {
                return Map.of();
            }
        }

        /** The type of the error; empty if there is none. */
        public String errorType() {
            return ofError("type");
        }

        /**
         * The server's message. Show it only for requests about indices and settings: otherwise it may quote a
         * document.
         */
        public String reason() {
            return ofError("reason");
        }

        private String ofError(String field) {
            return body.length <= MAX_ERROR_BYTES && json().get("error") instanceof Map<?, ?> error
                    ? String.valueOf(error.get(field))
                    : "";
        }

        /** Whether the request failed because the server is unavailable, and not because of the request. */
        public boolean isOutage() {
            return status == 408 || status == 429 || status >= 500 || ClusterErrors.isBlock(errorType());
        }

        /** Whether a gateway in front of the node has refused the client's certificate, or has missed one. */
        public boolean refusesCertificate() {
            return CertificateRejection.matches(status, body);
        }

        /** The reason and the fix if a proxy or a gateway hasn't let the client through to the node. */
        public Optional<String> whyGatewayDenies() {
            if (status == 407) {
                return Optional.of("the proxy rejects its credentials; check proxy.username and proxy.password");
            }
            if (refusesCertificate()) {
                return Optional.of(
                        "the server requires a client certificate that it trusts; check elastic.https.ssl.keystore.location");
            }
            return Optional.empty();
        }

        /** Status and type of error, for logs. */
        @Override
        public String toString() {
            String type = errorType();
            return "status " + status + (type.isEmpty() ? "" : ", " + type);
        }
    }

    /**
     * No response. It is unknown whether the server processed the request, unless no connection was established.
     *
     * @param message the node and what happened, for logs; and what to check if the certificate is not trusted
     */
    record NoResponse(URI node, Failure failure, String message) implements NodeResponse {
        @Override
        public String toString() {
            return message;
        }
    }
}
