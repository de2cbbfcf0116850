package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.sink.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks for the status of connectors, and asks again while their tasks may only be on the way to another worker. All
 * connectors of one query share the time for that, so that their waits don't add up. This class is thread-safe.
 */
public final class StatusQuery {
    /** A task that has no worker for longer than this is not in an ordinary rebalance. */
    private static final Duration REBALANCE = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Consumer<RuntimeException> onFailure;
    private final Instant end = Instant.now().plus(REBALANCE);

    /** A failure goes to the handler, so that it doesn't hide the status of other connectors. */
    public StatusQuery(Cluster cluster, Consumer<RuntimeException> onFailure) {
        this.cluster = cluster;
        this.onFailure = onFailure;
    }

    public ConnectorStatus of(Connector connector) {
        ConnectorStatus status = new ConnectorStatus(cluster, connector, onFailure);
        boolean isRebalancing = status.lacksWorker();
        while (isRebalancing && Instant.now().isBefore(end)) {
            Polling.pause(PAUSE);
            Optional<Connector> now = cluster.deployed().stream()
                    .filter(each -> each.name().equals(connector.name()))
                    .findAny();
            if (now.isEmpty()) {
                break;
            }
            status = new ConnectorStatus(cluster, now.get(), onFailure);
            // A sink that has found a worker is behind until its first commit there.
            isRebalancing = status.lacksWorker() || status.health.state() == Health.State.BEHIND;
        }
        return status;
    }
}
