package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;

/** Topics and consumer groups, with failures as one line. */
public final class KafkaAdmin implements AutoCloseable {
    /** After this time without an answer, the address is checked, so that a wrong one needn't wait for the client's timeout. */
    private static final int PATIENCE_MS = 3_000;

    private static final Pattern ADDRESS = Pattern.compile("([\\w.:%-]+)]?:(\\d{1,5})");

    private final Admin admin;
    private final Object address;

    public KafkaAdmin(Map<String, Object> settings) {
        this.address = settings.get("bootstrap.servers");
        try {
            this.admin = Admin.create(settings);
        } catch (KafkaException e) {
            throw new CommandException("the settings for Kafka at " + address + " are unusable (" + Texts.reasonOf(e)
                    + "); check bootstrap.servers, sasl.* and ssl.* in --worker-config");
        }
    }

    public Set<String> topics() {
        return result(admin.listTopics().names());
    }

    public Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        Map<TopicPartition, OffsetAndMetadata> offsets =
                new HashMap<>(result(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    /** Fails if the group has members. */
    public void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        result(admin.alterConsumerGroupOffsets(group, offsets).all());
    }

    /** False if the principal lacks the right, in which case {@link #topics} leaves the topic out even if it exists. */
    public boolean mayDescribe(String topic) {
        return result(admin.describeTopics(List.of(topic))
                .topicNameValues()
                .get(topic)
                .toCompletionStage()
                .handle((description, failure) -> !(failure instanceof AuthorizationException
                        || (failure != null && failure.getCause() instanceof AuthorizationException)))
                .toCompletableFuture());
    }

    /** Creates a topic that keeps the last record of each key, unless it exists. */
    public void createCompacted(String topic) {
        if (!topics().contains(topic)) {
            result(admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())
                            .configs(Map.of("cleanup.policy", "compact"))))
                    .all());
        }
    }

    <T> T ask(Function<Admin, Future<T>> request) {
        return result(request.apply(admin));
    }

    /** Waits for the result of a request to these brokers. */
    public <T> T result(Future<T> request) {
        try {
            try {
                return request.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
            } catch (java.util.concurrent.TimeoutException e) {
                requireListener();
                return request.get();
            }
        } catch (InterruptedException e) {
            throw CommandException.interrupted();
        } catch (ExecutionException e) {
            throw new CommandException("Kafka at " + address + " " + problem(e.getCause()));
        }
    }

    private void requireListener() {
        if (ADDRESS.matcher(address.toString())
                .results()
                .noneMatch(broker -> listens(broker.group(1), Integer.parseInt(broker.group(2)), PATIENCE_MS))) {
            throw new CommandException(
                    "Kafka at " + address + " can't be reached; check the address, and that a broker runs");
        }
    }

    /** Whether an address takes a connection from this machine in time. */
    public static boolean listens(String host, int port, int millis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), millis);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static String problem(Throwable cause) {
        if (cause instanceof AuthenticationException) {
            return "refuses the login (" + cause.getMessage() + "); check sasl.* and ssl.* in --worker-config";
        }
        if (cause instanceof AuthorizationException) {
            return "refuses access (" + cause.getMessage() + "); grant it to the principal in --worker-config";
        }
        return cause instanceof TimeoutException
                ? "doesn't answer; check the address, and security.protocol in --worker-config"
                : "reports: " + cause.getMessage();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
