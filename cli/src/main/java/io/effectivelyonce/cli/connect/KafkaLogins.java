package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.output.CommandException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Chooses the address and the credentials of each Kafka client. As in Connect, a connector's overrides replace the
 * worker's settings, and {@code --command-config} replaces both. References are resolved last, so a replaced setting
 * needs no secret.
 */
public final class KafkaLogins {

    private static final String ADDRESS = "bootstrap.servers";
    private static final String ISOLATION = "isolation.level";
    private static final Predicate<String> IS_SECURITY =
            Pattern.compile("(security|sasl|ssl)\\..*").asMatchPredicate();
    private static final Predicate<String> IS_LOGIN =
            Pattern.compile("sasl\\..*|ssl\\.key.*").asMatchPredicate();
    private static final Predicate<String> IS_INHERITED =
            IS_SECURITY.or(ADDRESS::equals).or(ISOLATION::equals);

    /** The file may also serve an application, whose group, transactions and isolation level the CLI must not use. */
    private static final Predicate<String> IS_FOR_CONNECTING = IS_SECURITY
            .or(ADDRESS::equals)
            .or(Pattern.compile("(client|socket)\\..*|(request|default\\.api)\\.timeout\\.ms")
                    .asMatchPredicate());

    private static final int REQUEST_TIMEOUT_MS = 10_000;

    /** This leaves time for retries, and for the first TLS handshake, which takes many seconds on a busy machine. */
    private static final int CALL_TIMEOUT_MS = 40_000;

    private final WorkerConfig worker;
    private final Optional<String> bootstrap;
    /** The settings of {@code --command-config} that the CLI uses. */
    private final Map<String, String> ofOperator;

    public KafkaLogins(WorkerConfig worker, Optional<String> bootstrap, Map<String, String> commandConfig) {
        this.worker = worker;
        this.bootstrap = bootstrap;
        this.ofOperator = new HashMap<>(commandConfig);
        ofOperator.keySet().removeIf(IS_FOR_CONNECTING.negate());
        if (!commandConfig.isEmpty()) {
            // As in Kafka's tools, the address on the command line replaces that in the file.
            bootstrap.ifPresent(address -> ofOperator.put(ADDRESS, address));
        }
    }

    /** Returns whether every client gets the operator's address, even if its connector names other brokers. */
    public boolean replacesAddresses() {
        return ofOperator.containsKey(ADDRESS);
    }

    public ClientSettings consumer(Connector connector) {
        return client("consumer.", connector.config());
    }

    public ClientSettings producer(Connector connector) {
        return client("producer.", connector.config());
    }

    /** Returns the settings of a consumer whose connector overrides nothing. */
    public ClientSettings defaultConsumer() {
        return client("consumer.", Map.of());
    }

    /** Returns the settings with which the worker reads Connect's internal topics. */
    public ClientSettings worker() {
        return client("", Map.of()).with(ISOLATION, "read_committed");
    }

    /** @param prefix "consumer." or "producer.", or empty for the worker's own clients */
    private ClientSettings client(String prefix, Map<String, String> connector) {
        Map<String, String> overrides = ConfigFiles.under(prefix + "override.", connector);
        Map<String, String> chosen = worker.unresolved("");
        chosen.remove(ISOLATION);
        chosen.putAll(worker.unresolved(prefix));
        bootstrap.ifPresent(address -> chosen.put(ADDRESS, address));
        chosen.putAll(overrides);
        chosen.keySet().removeIf(IS_INHERITED.negate());
        if (ofOperator.containsKey("security.protocol")) {
            // Such a file is self-contained, as Kafka's tools require. Mixing in the worker's key store or login
            // handler would break it.
            chosen.keySet().removeIf(IS_SECURITY);
        }
        chosen.putAll(ofOperator);
        if (!chosen.containsKey(ADDRESS)) {
            throw CommandException.usage("Kafka's address is missing; specify --worker-config or --bootstrap-server");
        }
        Map<String, Object> settings = new HashMap<>(worker.resolve(chosen));
        settings.putIfAbsent("request.timeout.ms", REQUEST_TIMEOUT_MS);
        if (!ofOperator.containsKey("request.timeout.ms")) {
            // Kafka refuses a call timeout below the request timeout, but adjusts its default.
            settings.putIfAbsent("default.api.timeout.ms", CALL_TIMEOUT_MS);
        }
        settings.put("enable.metrics.push", false);
        settings.put("metric.reporters", "");
        return new ClientSettings(settings, origin(prefix, overrides));
    }

    /** Returns where the credentials come from, for error messages. */
    private String origin(String prefix, Map<String, String> overrides) {
        if (ofOperator.keySet().stream().anyMatch(IS_SECURITY)) {
            return "--command-config";
        }
        return overrides.keySet().stream().anyMatch(IS_LOGIN)
                ? "the connector's " + prefix + "override.*"
                : "--worker-config";
    }
}
