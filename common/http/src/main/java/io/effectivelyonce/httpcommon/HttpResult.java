package io.effectivelyonce.httpcommon;

import java.net.http.HttpHeaders;

/** The result of a request. */
public sealed interface HttpResult {
    /** Returns the status, or why there is no response. The text is safe to log. */
    default String summary() {
        return this instanceof Response response ? "status " + response.status() : ((NoResponse) this).message();
    }

    /** The server has responded, with any status. */
    final class Response implements HttpResult {
        private final int status;
        private final HttpHeaders headers;
        private final byte[] body;
        private final boolean complete;

        /** @param body not copied, because it may be large */
        public Response(int status, HttpHeaders headers, byte[] body, boolean complete) {
            this.status = status;
            this.headers = headers;
            this.body = body;
            this.complete = complete;
        }

        public int status() {
            return status;
        }

        public HttpHeaders headers() {
            return headers;
        }

        /** The body; not copied, so don't change it. */
        public byte[] body() {
            return body;
        }

        /** False if the body was cut at the limit, broke off or stalled. */
        public boolean isComplete() {
            return complete;
        }
    }

    /**
     * There was no response. Unless nothing was sent, it is unknown whether the server has processed the request.
     *
     * @param message what happened, for logs, and which option to check if the certificate isn't trusted. Never
     *     contains the address.
     */
    record NoResponse(Failure failure, String message) implements HttpResult {}

    /** Why there is no response. */
    enum Failure {
        /** There was no connection; nothing was sent. */
        NOT_CONNECTED,
        /** There was no complete response in time. */
        TOO_LATE,
        /** The server's certificate is not trusted; nothing was sent. */
        UNTRUSTED,
        /** The response is longer than the caller accepts. A caller that needs only the status never gets this. */
        TOO_LONG,
        /** The connection was lost before the timeout. */
        CUT
    }
}
