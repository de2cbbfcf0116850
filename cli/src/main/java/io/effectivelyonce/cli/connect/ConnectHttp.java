package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Sends requests to Connect's REST API, and retries them while the workers rebalance. */
public final class ConnectHttp {
    /** Connect's text for a request that a worker could not forward to the leader. It doesn't name the address. */
    public static final String LEADER_UNREACHABLE = "IO Error trying to forward REST request";

    public static final String LEADER_FIX =
            "give each worker a rest.advertised.host.name and a rest.advertised.port that the other workers can reach";

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The timeout for connecting includes the TLS handshake, which can take a new JVM on a busy machine more than five
     * seconds.
     */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern TRANSIENT_ERROR = Pattern.compile("(?i)rebalanc|timed out|haven't stopped completely");
    private static final String SILENT = "doesn't respond in time; check the brokers, because a worker waits for them."
            + " If they are healthy, check --connect, and see the worker's log";
    private static final String STARTING = "is still starting, and runs no connector yet; if that lasts, check the"
            + " brokers, and see docs/reference/deployment.md#when-a-worker-is-killed";

    /** A parsed response takes several times the memory of its text. */
    private static final int MAX_BYTES = (int) Math.min(Runtime.getRuntime().maxMemory() / 16, 256 << 20);

    @SuppressWarnings("ArrayRecordComponent") // Replies are never compared.
    private record Reply(int statusCode, byte[] body) {}

    private final String address;
    private final Optional<String> authorization;
    private final HttpClient client;

    /** The credentials, if any, have the form {@code USER:PASSWORD} and are sent with basic authentication. */
    public ConnectHttp(String address, Optional<String> login, WorkerConfig worker, Optional<Path> authorities) {
        if (!address.matches("https?://([a-zA-Z0-9.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?(/[\\w./~-]*)?")) {
            throw CommandException.usage("--connect must be like http://HOST:8083; specify credentials with --user");
        }
        this.address = address.replaceFirst("/+$", "");
        this.authorization = login.map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (address.startsWith("https")) {
            builder.sslContext(ConnectTls.of(worker, authorities));
        }
        this.client = builder.build();
    }

    JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** @param body the object to send as JSON, or null for a request without a body */
    JsonNode send(String method, String path, Object body) {
        Duration limit = method.equals("GET") ? READ_TIMEOUT : CHANGE_TIMEOUT;
        String json = body == null ? "" : JSON.valueToTree(body).toString();
        HttpRequest request = request(path, limit)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build();
        return Polling.until(limit, () -> bodyUnlessBusy(exchange(request, SILENT)))
                .orElseThrow(() -> failure("is still busy with a rebalance or a stop; run the command again"));
    }

    /**
     * Fails if the worker hasn't read its topics yet. A worker before Kafka 3.9 has no {@code /health}, but leaves a
     * request for a single connector unanswered until then, whether that connector exists or not.
     */
    void requireStarted() {
        int health = exchange(request("/health", READ_TIMEOUT).build(), SILENT).statusCode();
        if (health == 503) {
            throw failure(STARTING);
        }
        if (health == 404) {
            exchange(request("/connectors/any", READ_TIMEOUT).build(), STARTING);
        }
    }

    private HttpRequest.Builder request(String path, Duration limit) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(limit)
                .header("Accept", "application/json");
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    private Reply exchange(HttpRequest request, String meaningOfSilence) {
        try {
            HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream content = response.body()) {
                byte[] body = content.readNBytes(MAX_BYTES + 1);
                if (body.length > MAX_BYTES) {
                    throw failure("responds with more than " + (MAX_BYTES >> 20)
                            + " MB; check --connect, or raise the CLI's heap with -Xmx in JAVA_OPTS");
                }
                return new Reply(response.statusCode(), body);
            }
        } catch (SSLException e) {
            throw failure(
                    "has no trusted certificate for this name; check the address, or specify its CA certificate with"
                            + " --ca-file");
        } catch (IOException e) {
            if (e instanceof HttpTimeoutException && !(e instanceof HttpConnectTimeoutException)) {
                throw failure(meaningOfSilence);
            }
            throw failure("doesn't respond; check --connect, or specify a configuration file instead of the connector's"
                    + " name");
        } catch (InterruptedException e) {
            throw CommandException.interrupted();
        }
    }

    /** Returns empty if the request should be repeated, and throws for any other error. */
    private Optional<JsonNode> bodyUnlessBusy(Reply response) {
        int status = response.statusCode();
        if (status == 401 || status == 403) {
            throw failure("rejects the credentials; check --user, and --password-file or EFFECTIVELY_ONCE_PASSWORD");
        }
        JsonNode body;
        try {
            body = JSON.readTree(response.body());
        } catch (IOException e) {
            throw failure("responds with status " + status + " and no JSON; check --connect");
        }
        String message = body.path("message").asText("check --connect");
        if (status == 409 || (status == 500 && TRANSIENT_ERROR.matcher(message).find())) {
            return Optional.empty();
        }
        if (message.contains(LEADER_UNREACHABLE)) {
            throw failure("can't reach another worker, such as the leader; run the command again, and if that doesn't"
                    + " help, " + LEADER_FIX);
        }
        if (status >= 300) {
            throw failure("responds with status " + status + ": " + Texts.withoutInvalidValue(message));
        }
        return Optional.of(body);
    }

    private CommandException failure(String problem) {
        return new CommandException("Connect at " + address + " " + problem);
    }
}
