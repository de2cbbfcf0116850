package io.effectivelyonce.localstack.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Sends JSON requests to a worker. A request is repeated for a while if the worker isn't listening, is starting, or
 * can't process it yet. All requests of Connect's REST interface may be sent twice.
 */
final class RestClient {
    private static final Duration REQUEST = Duration.ofSeconds(30);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(60);
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;
    private static final int SERVER_ERROR = 500;

    /**
     * What a sink says at its validation when its own server gave no answer within the few seconds that it has for
     * that: its advice, or a statement or a login that ran out of time.
     */
    private static final Pattern UNANSWERED =
            Pattern.compile("connection\\.validate=false|SQLSTATE (57014|55P03)|Connection attempt timed out");

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http;
    private final String url;
    private final RestAccess access;

    RestClient(String url, RestAccess access) {
        this.url = url;
        this.access = access;
        this.http = access.client();
    }

    ObjectMapper json() {
        return json;
    }

    /** Sends a request once and returns the response, whatever its status. */
    HttpResponse<String> send(String method, String path, Object body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(REQUEST)
                .header("Content-Type", "application/json")
                .method(method, publisher(body));
        access.authorization().ifPresent(credentials -> request.header("Authorization", credentials));
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during " + method + " " + path, e);
        }
    }

    private HttpRequest.BodyPublisher publisher(Object body) throws JsonProcessingException {
        if (body == null) {
            return HttpRequest.BodyPublishers.noBody();
        }
        return HttpRequest.BodyPublishers.ofString(body instanceof String text ? text : json.writeValueAsString(body));
    }

    /** Sends a request until the worker can process it. Throws an exception if it fails. */
    JsonNode request(String method, String path, Object body) {
        long end = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (true) {
            boolean last = System.nanoTime() - end > 0;
            try {
                HttpResponse<String> response = send(method, path, body);
                if (last || !isUndecided(response.statusCode(), response.body())) {
                    return content(method, path, response);
                }
            } catch (IOException e) {
                if (last) {
                    throw new RestFailedException(method + " " + url + path + " failed: " + e, e);
                }
            }
            Wait.pause();
        }
    }

    /**
     * Whether a response says nothing about the request itself. Connect has specific statuses for a wrong request (400,
     * 404) and for a rebalance (409). It uses 500 for everything else: a busy herder, a leader that has stopped or was
     * fenced, an unavailable broker, or a group that still has members. A real error is reported when the time for
     * retries is over.
     */
    static boolean isUndecided(int status, String message) {
        return status == CONFLICT || status >= SERVER_ERROR || (status == BAD_REQUEST && isUnanswered(message));
    }

    /** Whether a sink could not be validated, since its own server was too slow. */
    static boolean isUnanswered(String message) {
        return UNANSWERED.matcher(message).find();
    }

    private JsonNode content(String method, String path, HttpResponse<String> response) {
        if (response.statusCode() / 100 != 2) {
            throw new RestFailedException(
                    response.statusCode(),
                    method + " " + url + path + " answers " + response.statusCode() + ": " + response.body());
        }
        try {
            return response.body().isBlank() ? MissingNode.getInstance() : json.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new RestFailedException(method + " " + url + path + " returned no JSON: " + response.body(), e);
        }
    }
}
