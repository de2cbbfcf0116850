package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.manual.MySqlGuidePipeline.Source;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.StockWorker;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Follows the guide to MySQL and Go live on a worker with Kafka's own properties, and then kills the worker.
 * {@link GoLiveIT} does so on PostgreSQL.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class MySqlGoLiveIT {
    private final Checkout checkout = Checkout.find();

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void survivesKill() throws Exception {
        goLiveAndKill(MySqlVersion.MYSQL_8_4);
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void survivesKillOnNewestMySql() throws Exception {
        goLiveAndKill(MySqlVersion.MYSQL_9);
    }

    /** The three pipelines share one worker, because most of the time passes in waiting for it. */
    private void goLiveAndKill(MySqlVersion version) throws Exception {
        CommandLineTools.require("curl", "jq");
        for (MySqlVersion needed : List.of(version, MySqlVersion.MARIADB)) {
            Prerequisites.require(needed.isAvailable(), needed.missing());
        }
        Path folder = Folder.emptied(checkout.target().resolve("tests/go-live-" + version));
        try (LocalStack mariadb = LocalStack.in(folder.resolve("mariadb"))
                        .mysql(MySqlVersion.MARIADB)
                        .start();
                LocalStack stack = start(version, folder.resolve("stack"));
                MySqlGuidePipeline onMariaDb =
                        new MySqlGuidePipeline("rental", Source.POLLING, mariadb.mysql(), stack, folder);
                MySqlGuidePipeline polled =
                        new MySqlGuidePipeline("polled", Source.POLLING, stack.mysql(), stack, folder);
                MySqlGuidePipeline captured =
                        new MySqlGuidePipeline("captured", Source.DEBEZIUM, stack.mysql(), stack, folder)) {
            List<MySqlGuidePipeline> pipelines = List.of(onMariaDb, polled, captured);
            goLive(pipelines);
            killDuringEvents(stack.connect(), pipelines);

            assertThat(onMariaDb
                            .shell()
                            .paste("effectively-once verify rental-billing polled-billing captured-billing"))
                    .contains("1 dismissed", "duplicate");
            // The rentals have late events, which the check of their outbox finds.
            onMariaDb.shell().pasteFailing("effectively-once verify", "Versions decrease in 400 events");
            for (MySqlGuidePipeline pipeline : pipelines) {
                pipeline.assertEachEffectOnce();
                pipeline.assertDeletesOnlyOldRow();
            }
            assertReplayOpensTestRecord(onMariaDb);
        }
    }

    private LocalStack start(MySqlVersion version, Path folder) {
        return LocalStack.in(folder)
                .mysql(version, settings -> settings.set("gtid_mode", "ON").set("enforce_gtid_consistency", "ON"))
                .kafka()
                .connect(worker -> worker.unchangedProperties(StockWorker.PROPERTIES)
                        .cluster("unchanged")
                        .plugin("debezium-mysql")
                        .plugin(checkout.bundle()))
                .start();
    }

    private static void goLive(List<MySqlGuidePipeline> pipelines) throws Exception {
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.followGuide();
            pipeline.goLive();
            pipeline.sendTestRecord();
        }
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.dismissTestRecord();
        }
        PageShell shell = pipelines.get(0).shell();
        shell.awaitOutput("effectively-once status --verbose >status.txt && echo healthy || cat status.txt", "healthy");
        // Each connector has a password, and the worker has no provider.
        assertThat(shell.paste("cat status.txt").lines().filter(line -> line.contains("advice")))
                .hasSize(2 * pipelines.size())
                .allSatisfy(line -> assertThat(line).contains("ask the workers' owner", "config.providers"));
    }

    private static void killDuringEvents(ConnectWorker worker, List<MySqlGuidePipeline> pipelines) throws Exception {
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.rent(100);
            pipeline.assertEachEffectOnce();
        }
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.rent(200);
        }
        worker.kill();
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.repeatFirstRental();
            pipeline.rent(100);
            pipeline.ageRows();
        }
        worker.start();
        for (MySqlGuidePipeline pipeline : pipelines) {
            pipeline.assertEachEffectOnce();
            pipeline.awaitCommit();
        }
    }

    private static void assertReplayOpensTestRecord(MySqlGuidePipeline pipeline) throws Exception {
        String status = "effectively-once status rental-billing";
        pipeline.replay();
        pipeline.awaitCommit();
        pipeline.shell().pasteFailing(status, "dead-letters");

        pipeline.dismissTestRecord();

        pipeline.shell().paste(status);
        pipeline.assertEachEffectOnce();
    }
}
