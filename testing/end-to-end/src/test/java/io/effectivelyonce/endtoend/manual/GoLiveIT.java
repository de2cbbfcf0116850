package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.endtoend.support.UnchangedWorkers;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Follows docs/operating/go-live.md on workers with Kafka's own properties, and then kills the worker. */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
class GoLiveIT {
    private final Pipeline shared;
    private final UnchangedWorkers workers;

    @TempDir
    private Path folder;

    GoLiveIT(Pipeline shared, UnchangedWorkers workers) {
        this.shared = shared;
        this.workers = workers;
    }

    @Test
    void survivesKillOfDistributedWorker() throws Exception {
        goLiveAndKill("distributed", workers.distributed(), folder);
    }

    @Test
    @Tag("slow")
    void survivesKillOfStandaloneWorker() throws Exception {
        goLiveAndKill("standalone", workers.standalone(), workers.connectorFiles());
    }

    private void goLiveAndKill(String name, ConnectWorker worker, Path files) throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        try (LocalStack database =
                        LocalStack.in(folder.resolve("stack")).postgres().start();
                GoLivePipeline pipeline = new GoLivePipeline(name, shared, database.postgres(), worker, files)) {
            worker.start();
            pipeline.deploySource();
            pipeline.insertOrders(1, 1);
            pipeline.abortOrder();
            pipeline.deploySinks();
            pipeline.awaitEffects(1);

            // The source and the JDBC sink have a password each, and the worker has no provider.
            assertThat(pipeline.advice())
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line).contains("ask the workers' owner", "config.providers"));
            pipeline.testQueues();

            pipeline.insertOrders(2, 200);
            pipeline.awaitEffects(200);
            pipeline.insertOrders(201, 400);
            worker.kill();
            pipeline.insertOrders(401, 500);
            // The kill repeats the events since the last stored offset, which by chance can be none.
            pipeline.repeatFirstOrder();
            worker.start();

            pipeline.awaitEffects(500);
            pipeline.assertHealthy();
            assertThat(pipeline.verify()).contains("1 dismissed", "duplicate");
            pipeline.awaitEffects(500);

            if (worker.equals(workers.distributed())) {
                assertThat(pipeline.statusOfSourceBesideOffsetSink("another")).doesNotContain("exactly.once");
                assertThat(pipeline.statusOfSourceBesideOffsetSink(name)).contains("exactly.once");
            }
        }
    }
}
