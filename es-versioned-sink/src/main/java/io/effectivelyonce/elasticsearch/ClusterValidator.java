package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.elasticsearch.client.ConnectionConfig;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.config.ConnectionOptions;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.index.IndexValidator;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the configuration with requests to the server.
 *
 * <p>The checks of the server's version and of the pipeline need the cluster privileges {@code monitor} and
 * {@code read_pipeline}. Both privileges are optional, so these checks pass without them.
 */
final class ClusterValidator {

    private final ElasticsearchSinkConfig config;
    private final ConnectionConfig connection;
    private final Duration requestTimeout;

    ClusterValidator(ElasticsearchSinkConfig config, Duration requestTimeout) {
        this.config = config;
        this.connection = config.connection();
        this.requestTimeout = requestTimeout;
    }

    /** Returns the problems that remain however the user corrects the rejected options. */
    static Map<String, String> independentProblems(AcceptedOptions accepted, Duration requestTimeout) {
        ElasticsearchSinkConfig config = new ElasticsearchSinkConfig(accepted);
        boolean knowsPrivileges = accepted.areValid("accept.risks", "delete.mode", "index.create");
        boolean knowsIndices = knowsPrivileges
                && accepted.areValid("index.name.", "topic.", "write.method", "data.stream.", "redrive.");
        Map<String, String> problems = new TreeMap<>(
                new ClusterValidator(config, requestTimeout).problems(knowsIndices ? config.topics() : List.of()));
        if (!knowsPrivileges) {
            problems.remove(ServerCheck.ENABLED);
        }
        if (!accepted.areValid("version.", "external.version.", "behavior.on.version.")) {
            problems.keySet().removeIf(option -> option.contains("version."));
        }
        if (!accepted.areValid("document.", "key.", "value.", "header.", "routing.", "version.", "external.version.")) {
            problems.keySet().removeIf(option -> option.startsWith("previous."));
        }
        problems.keySet().removeAll(accepted.rejected());
        return problems;
    }

    /** The problems found, each on the key that causes it. */
    Map<String, String> problems(List<String> topics) {
        HttpTransport transport = new HttpTransport(config.nodes(), connection, requestTimeout, requestTimeout);
        try {
            return ServerCheck.run(ConnectionOptions.URL, requestTimeout, () -> check(transport, topics));
        } finally {
            transport.close();
        }
    }

    private Map<String, String> check(HttpTransport transport, List<String> topics) throws InterruptedException {
        NodeResponse reply = transport.get("/");
        if (reply instanceof NodeResponse.NoResponse none) {
            return none.failure() == Failure.UNTRUSTED
                    ? Map.of(connection.trustKey(), none.message())
                    : Map.of(ConnectionOptions.URL, "can't be reached: " + none.message() + ServerCheck.FIX);
        }
        NodeResponse.Response response = (NodeResponse.Response) reply;
        if (response.status() == 401) {
            return Map.of(
                    connection.credentialsKey(),
                    response.node() + " rejects the credentials, or requires them and none are set");
        }
        if (response.status() == 407) {
            return Map.of("proxy.username", "the proxy rejects the credentials, or requires them and none are set");
        }
        if (response.refusesCertificate()) {
            return Map.of(
                    "elastic.https.ssl.keystore.location",
                    response.node() + " rejects the client certificate, or requires one and none is set");
        }
        if (isOtherServer(response)) {
            return Map.of(
                    ConnectionOptions.URL,
                    response.node() + " doesn't respond like Elasticsearch or OpenSearch (status " + response.status()
                            + "); check the address, and the path if there is a proxy");
        }
        Optional<String> outdated = outdatedVersion(response);
        if (outdated.isPresent()) {
            return Map.of(
                    ConnectionOptions.URL,
                    response.node() + " is Elasticsearch " + outdated.get()
                            + ", which this connector doesn't support; upgrade it to 7.17 or newer");
        }
        return targets(transport, topics);
    }

    /**
     * Before version 7, each request needs a document type. OpenSearch restarted its numbering at 1, and reports its
     * distribution.
     */
    private static Optional<String> outdatedVersion(NodeResponse.Response response) {
        return response.json().get("version") instanceof Map<?, ?> version
                        && !version.containsKey("distribution")
                        && version.get("number") instanceof String number
                        && number.matches("[0-6]\\.[\\w.-]{1,20}")
                ? Optional.of(number)
                : Optional.empty();
    }

    private Map<String, String> targets(HttpTransport transport, List<String> topics) throws InterruptedException {
        List<String> indices = indices(topics);
        IndexValidator check = new IndexValidator(transport, config.indexRules(), connection.credentialsKey());
        Map<String, String> problems = new TreeMap<>();
        for (String index : indices) {
            check.problems(index).forEach(problems::putIfAbsent);
        }
        if (connection.hasCredentials()) {
            check.missingPrivileges(indices).ifPresent(why -> {
                // Connect would hide this error under credentials that come from a config provider.
                problems.put(ServerCheck.ENABLED, why);
                problems.remove(connection.credentialsKey());
            });
        }
        missingPipeline(transport).ifPresent(why -> problems.put(DocumentOptions.PIPELINE, why));
        return problems;
    }

    /** The indices that are known before there is a record. */
    private List<String> indices(List<String> topics) {
        return topics.stream()
                .flatMap(topic -> config.fixedIndexOf(topic).stream())
                .distinct()
                .toList();
    }

    private Optional<String> missingPipeline(HttpTransport transport) throws InterruptedException {
        if (config.pipeline().isEmpty()) {
            return Optional.empty();
        }
        String name = config.pipeline().get();
        NodeResponse reply = transport.get("/_ingest/pipeline/"
                + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"));
        return reply instanceof NodeResponse.Response response && response.status() == 404
                ? Optional.of("there is no ingest pipeline '" + name + "' in the cluster; create it first")
                : Optional.empty(); // also if the user isn't allowed to read pipelines
    }

    /** The root path of a node returns its version number, unless the user isn't allowed to read it. */
    private static boolean isOtherServer(NodeResponse.Response response) {
        return response.status() == 404
                || (response.status() == 200
                        && !new String(response.body(), StandardCharsets.UTF_8).contains("\"number\""));
    }
}
