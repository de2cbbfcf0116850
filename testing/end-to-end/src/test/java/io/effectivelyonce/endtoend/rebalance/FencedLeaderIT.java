package io.effectivelyonce.endtoend.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.LineSink;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.endtoend.support.SpareCluster;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Shows why docs/reference/deployment.md warns against {@code restart?includeTasks=true} on a cluster with exactly-once
 * sources. If the second test fails with a new version of Kafka, the page no longer needs this warning.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SpareCluster")
@Tag("slow")
class FencedLeaderIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    /**
     * The transactional id that the leader writes configurations with; see Connect's
     * {@code DistributedConfig.transactionalProducerId}.
     */
    private static final String LEADER = "connect-cluster-spare";

    private static final String STUCK = "Cannot produce to config topic without claiming write privileges first";

    private final Pipeline pipeline;
    private final ConnectWorker worker;
    private final String name = "fenced-" + UUID.randomUUID();
    private final HttpClient http = HttpClient.newHttpClient();

    FencedLeaderIT(Pipeline pipeline, SpareCluster cluster) {
        this.pipeline = pipeline;
        this.worker = cluster.members().get(0).worker();
    }

    @BeforeEach
    void startWorkerWithConnector() throws SQLException {
        pipeline.stack().kafka().createTopic(name, 1);
        pipeline.business().run("create table \"" + name + "\" (event text)");
        worker.start();
        worker.rest().put(name, sink());
        worker.rest().awaitRunning(name, LIMIT);
    }

    @AfterEach
    void cleanUp() {
        try {
            worker.rest().delete(name);
        } finally {
            worker.stop();
        }
    }

    @Test
    void recoversAfterSeparateRestarts() throws Exception {
        fence();

        worker.rest().restart(name);
        worker.rest().awaitRunning(name, LIMIT);
        worker.rest().put(name, sink());
        worker.rest().stop(name);
    }

    @Test
    void refusesChangesAfterCombinedRestart() throws Exception {
        fence();

        assertThat(send("POST", "/restart?includeTasks=true").statusCode()).isEqualTo(500);
        for (String change : List.of("/stop", "/stop", "/stop")) {
            assertThat(send("PUT", change).body()).contains(STUCK);
        }

        worker.restart();
        worker.rest().stop(name);
    }

    /** Fences the leader, as another worker does that becomes the leader while this one is unreachable. */
    private void fence() throws Exception {
        try (Admin admin = pipeline.stack().kafka().admin()) {
            admin.fenceProducers(List.of(LEADER)).all().get();
        }
    }

    private HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        URI uri = URI.create(worker.url() + "/connectors/" + name + path);
        return http.send(
                HttpRequest.newBuilder(uri)
                        .method(method, BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
    }

    private Map<String, String> sink() {
        return LineSink.config(pipeline, name, name, "\"" + name + "\"");
    }
}
