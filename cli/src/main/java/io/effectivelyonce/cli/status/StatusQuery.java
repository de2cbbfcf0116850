package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.advice.TransactionProtocolAdvice;
import io.effectivelyonce.cli.advice.UnsafeSettings;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * Queries the status of connectors, and retries while their tasks may merely be moving to another worker. All
 * connectors in one query share a single deadline, so that their waits don't add up. This class is thread-safe.
 */
public final class StatusQuery {
    /** A task that has no worker for longer than this is not in an ordinary rebalance. */
    private static final Duration REBALANCE = Duration.ofSeconds(30);

    private static final int AT_ONCE = 8;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Supplier<Set<String>> topicsOfTables;
    private final Consumer<RuntimeException> onFailure;
    private final Instant end = Instant.now().plus(REBALANCE);

    /**
     * @param topicsOfTables asks the sources for the topics of their tables, also of those that have none yet
     * @param onFailure gets each failure, so that it doesn't hide the status of other connectors
     */
    public StatusQuery(Cluster cluster, Supplier<Set<String>> topicsOfTables, Consumer<RuntimeException> onFailure) {
        this.topicsOfTables = topicsOfTables;
        this.cluster = cluster;
        this.onFailure = onFailure;
    }

    /** Queries the connectors in parallel, so that the waits for their servers don't add up. */
    public List<ConnectorStatus> of(List<Connector> connectors) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<ConnectorStatus>> results = connectors.stream()
                    .map(each -> CompletableFuture.supplyAsync(() -> of(each), threads))
                    .toList();
            return results.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            threads.shutdownNow();
        }
    }

    ConnectorStatus of(Connector connector) {
        ConnectorStatus status = queryOnce(connector);
        boolean isRebalancing = status.lacksWorker();
        while (isRebalancing && Instant.now().isBefore(end)) {
            Polling.pause(PAUSE);
            Optional<Connector> now = cluster.deployed().stream()
                    .filter(each -> each.name().equals(connector.name()))
                    .findAny();
            if (now.isEmpty()) {
                break;
            }
            status = queryOnce(now.get());
            // A sink that has found a worker is behind until its first commit there.
            isRebalancing = status.lacksWorker() || status.health.state() == Health.State.BEHIND;
        }
        return status;
    }

    private ConnectorStatus queryOnce(Connector connector) {
        ConnectorStatus status = new ConnectorStatus(connector);
        try {
            status.health = cluster.asSink(connector)
                    .map(sink -> check(sink, status))
                    .orElseGet(() -> SourceHealth.of(status, cluster));
        } catch (CommandException | KafkaException e) {
            onFailure.accept(e);
            status.health = ConnectHealth.of(connector)
                    .orElse(new Health(Health.State.CANNOT_KNOW, Texts.messageOf(e), "fix that, and check again"));
        }
        status.advice.addAll(TransactionProtocolAdvice.of(connector, cluster));
        status.add(UnsafeSettings.of(connector, cluster));
        return status;
    }

    /** Closes the sink's connections at once, because a query can check the same sink many times. */
    private Health check(Sink sink, ConnectorStatus status) {
        try (sink) {
            return new SinkStatus(sink, status).check(topicsOfTables);
        }
    }
}
