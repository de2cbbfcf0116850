package io.effectivelyonce.endtoend.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.LineSink;
import io.effectivelyonce.endtoend.support.SecuredWorker;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.connect.ConnectRest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests two workers with worker-secured.properties, whose requests to each other use TLS and must pass the check of
 * passwords.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SecuredWorker")
@Tag("slow")
class SecuredClusterIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Pipeline pipeline;
    private final SecuredWorker secured;
    private final String topic = "cluster-" + UUID.randomUUID();
    private final String one = topic + "-1";
    private final String other = topic + "-2";

    SecuredClusterIT(Pipeline pipeline, SecuredWorker secured) {
        this.pipeline = pipeline;
        this.secured = secured;
    }

    @BeforeAll
    static void startWorker(SecuredWorker secured) {
        secured.worker().start();
    }

    @AfterAll
    static void stopWorker(SecuredWorker secured) {
        secured.worker().stop();
    }

    @BeforeEach
    void startSecondWorker() throws SQLException {
        pipeline.stack().kafka().createTopic(topic, 1);
        pipeline.business().run("create table \"" + topic + "\" (event text)");
        secured.second().start();
    }

    @AfterEach
    void stopSecondWorker() {
        for (String connector : List.of(one, other)) {
            secured.rest().delete(connector);
        }
        secured.second().stop();
    }

    /**
     * Only the leader writes configurations, so the other worker has to forward requests, including the user's
     * password.
     */
    @Test
    void eachWorkerForwardsRequestsAndTaskConfigurationsToTheLeader() {
        ConnectRest first = secured.rest();
        ConnectRest second = secured.second().rest();

        first.put(one, sink(one));
        second.put(other, sink(other));

        // each worker runs one connector; the one that isn't the leader sends its task configurations to the leader in
        // a signed request
        await().atMost(LIMIT).untilAsserted(() -> assertThat(workers(first)).hasSize(2));
        first.awaitRunning(other, LIMIT);
        second.awaitRunning(one, LIMIT);

        first.stop(one);
        second.stop(other);
        // the workers read the states from a topic at different times
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(state(second, one)).isEqualTo("STOPPED");
            assertThat(state(first, other)).isEqualTo("STOPPED");
        });
    }

    /** The ids of the workers that run the two connectors. */
    private Set<String> workers(ConnectRest rest) {
        Set<String> workers = new HashSet<>();
        for (String connector : List.of(one, other)) {
            assertThat(state(rest, connector)).isEqualTo("RUNNING");
            workers.add(rest.status(connector).at("/connector/worker_id").asText());
        }
        return workers;
    }

    private static String state(ConnectRest rest, String connector) {
        return rest.status(connector).at("/connector/state").asText();
    }

    private Map<String, String> sink(String name) {
        Map<String, String> config = LineSink.config(pipeline, name, topic, '"' + topic + '"');
        config.remove("consumer.override.isolation.level");
        config.put("accept.risks", "worker-isolation-level");
        return config;
    }
}
