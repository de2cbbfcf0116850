package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Wraps Kafka's admin client for topics and consumer groups, and turns its failures into one-line messages with a fix.
 */
public final class KafkaAdmin implements AutoCloseable {
    /**
     * If a request has no response after this time, the brokers' ports are probed, so that a wrong address fails before
     * the client's timeout.
     */
    private static final int PATIENCE_MS = 3_000;

    /** A preview of a file needs Kafka only for its advice, so it doesn't wait as long as other requests do. */
    private static final int SETTINGS_TIMEOUT_MS = 15_000;

    private static final Pattern ADDRESS = Pattern.compile("([\\w.:%-]+)]?:(\\d{1,5})");

    final Admin client;
    private final String address;
    private final ClientSettings settings;
    final Report report;

    public KafkaAdmin(ClientSettings settings, Report report) {
        this.settings = settings;
        this.report = report;
        this.address = String.valueOf(settings.properties().get("bootstrap.servers"));
        try {
            this.client = Admin.create(settings.properties());
        } catch (KafkaException e) {
            throw new CommandException("the settings for Kafka at " + address + " are unusable (" + Texts.reasonOf(e)
                    + "); check bootstrap.servers, sasl.* and ssl.* in " + settings.origin());
        }
    }

    public Set<String> topics() {
        return result(client.listTopics().names(), "Describe on topics");
    }

    public Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(result(
                client.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata(), "Describe on group " + group));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    /** Commits offsets for a consumer group. Kafka refuses this while the group has members. */
    public void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        result(client.alterConsumerGroupOffsets(group, offsets).all(), "Read on group " + group);
    }

    /**
     * Returns false if this principal may not describe the topic. In that case {@link #topics} leaves the topic out
     * even if it exists.
     */
    public boolean mayDescribe(String topic) {
        return allows(AclOperation.DESCRIBE, topic).orElse(true);
    }

    /** Kafka doesn't list a topic that this principal may not describe, so such a topic doesn't count as missing. */
    public List<String> missingAmong(Collection<String> topics) {
        Set<String> listed = topics();
        return topics.stream()
                .filter(topic -> !listed.contains(topic) && mayDescribe(topic))
                .toList();
    }

    /** Returns whether this principal may read the topics. Of an absent topic, only Describe can be checked. */
    public boolean mayRead(Collection<String> topics) {
        return topics.stream()
                .allMatch(topic -> allows(AclOperation.READ, topic).orElse(true));
    }

    /**
     * Returns whether this principal may do that with the topic, or empty if the brokers don't say. They don't for an
     * absent topic, and not every service that speaks Kafka's protocol reports the operations.
     */
    public Optional<Boolean> allows(AclOperation operation, String topic) {
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        CompletionStage<Optional<Boolean>> request = client.describeTopics(List.of(topic), options)
                .topicNameValues()
                .get(topic)
                .toCompletionStage()
                .thenApply(found ->
                        Optional.ofNullable(found.authorizedOperations()).map(all -> all.contains(operation)))
                .exceptionallyCompose(failure -> {
                    if (failure.getCause() instanceof AuthorizationException) {
                        return CompletableFuture.completedFuture(Optional.of(false));
                    }
                    return failure.getCause() instanceof UnknownTopicOrPartitionException
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : CompletableFuture.failedFuture(failure);
                });
        return result(request.toCompletableFuture(), "Describe on topic " + topic);
    }

    /** Creates a compacted topic with one partition, unless the topic exists. */
    public void createCompacted(String topic) {
        if (!topics().contains(topic)) {
            result(
                    client.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())
                                    .configs(Map.of("cleanup.policy", "compact"))))
                            .all(),
                    "Create on topic " + topic);
        }
    }

    /** Returns empty if this principal may not read the topic's configuration. */
    public Optional<TopicRetention> retention(String topic) {
        return describe(List.of(topic), new DescribeConfigsOptions()).stream()
                .map(TopicSettings::retention)
                .findFirst();
    }

    /** Returns the settings of those topics that exist, and whose configuration this principal may read. */
    public List<TopicSettings> settings(List<String> topics) {
        return describe(topics, new DescribeConfigsOptions().timeoutMs(SETTINGS_TIMEOUT_MS));
    }

    /**
     * Asks for all topics in one request. Failures produce one warning per set of credentials, and never fail the
     * command.
     */
    private List<TopicSettings> describe(List<String> topics, DescribeConfigsOptions options) {
        List<ConfigResource> resources = topics.stream()
                .distinct()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        Map<ConfigResource, KafkaFuture<Config>> requests =
                client.describeConfigs(resources, options).values();
        List<TopicSettings> found = new ArrayList<>();
        for (ConfigResource resource : resources) {
            KafkaFuture<Config> request = requests.get(resource);
            try {
                Config config = result(nullIfAbsent(request), "DescribeConfigs on topic " + resource.name());
                if (config != null) {
                    found.add(new TopicSettings(resource.name(), config));
                }
            } catch (CommandException e) {
                report.warnOnce(
                        "settings of topics for " + settings.origin(),
                        "the retention and other settings of some topics are not checked: " + e.getMessage());
                if (!request.isDone()) {
                    // The brokers can't be reached, so the other topics would only wait as well.
                    break;
                }
            }
        }
        return found;
    }

    private static Future<Config> nullIfAbsent(KafkaFuture<Config> request) {
        return request.toCompletionStage()
                .exceptionallyCompose(failure -> failure instanceof UnknownTopicOrPartitionException
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure))
                .toCompletableFuture();
    }

    /**
     * Waits for the result of a request to these brokers, and throws a one-line message if the request fails.
     *
     * @param grant the permission that the request needs, such as "Read on topic orders"
     */
    public <T> T result(Future<T> request, String grant) {
        try {
            try {
                return request.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
            } catch (java.util.concurrent.TimeoutException e) {
                if (!anyListens(address, PATIENCE_MS)) {
                    throw failure("can't be reached; check the address, and that a broker runs");
                }
                return request.get();
            }
        } catch (InterruptedException e) {
            throw CommandException.interrupted();
        } catch (ExecutionException e) {
            throw explain(e.getCause(), grant);
        }
    }

    /**
     * Explains the failure of a request that needs this permission. A producer wraps an authorization error in another
     * exception.
     */
    public CommandException explain(Throwable cause, String grant) {
        return cause instanceof AuthorizationException || cause.getCause() instanceof AuthorizationException
                ? new CommandException(settings.missingGrant(grant))
                : failure(problem(cause));
    }

    /**
     * Returns whether one of the addresses in a list such as {@code a:9092,b:9092} accepts a TCP connection from this
     * machine in time.
     */
    public static boolean anyListens(String addresses, int millis) {
        return ADDRESS.matcher(addresses)
                .results()
                .anyMatch(found -> listens(found.group(1), Integer.parseInt(found.group(2)), millis));
    }

    private static boolean listens(String host, int port, int millis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), millis);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private CommandException failure(String problem) {
        return new CommandException("Kafka at " + address + " " + problem);
    }

    private String problem(Throwable cause) {
        if (cause instanceof AuthenticationException) {
            return "rejects the credentials (" + cause.getMessage() + "); check sasl.* and ssl.* in "
                    + settings.origin();
        }
        return cause instanceof TimeoutException
                ? "doesn't respond; check whether one of its brokers is down. If all of them run, check the address,"
                        + " and security.protocol in " + settings.origin()
                : "reports: " + cause.getMessage();
    }

    @Override
    public void close() {
        client.close(Duration.ZERO);
    }
}
