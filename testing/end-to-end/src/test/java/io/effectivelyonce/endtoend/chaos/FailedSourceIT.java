package io.effectivelyonce.endtoend.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.fault.servers.WidenColumn;
import io.effectivelyonce.endtoend.setup.Setup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests that a fault run goes on if a source fails after the check between two faults. */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("FaultRun")
@Tag("slow")
class FailedSourceIT {
    private static final String SOURCE = Connector.SOURCE_OUTBOX.title();

    @Test
    void restartsSourceDuringFault() throws Exception {
        Checkout checkout = Checkout.find();
        Path folder = Folder.emptied(checkout.target().resolve("tests/failed-source"));
        try (Environment environment = Environment.ofFaultRun(checkout, folder, OutboxSource.POLLING, Setup.SAMPLES);
                ShopRun run =
                        ShopRun.ofFaultRun(environment, new Random(Long.getLong("seed", 22) - 21), Round.FULL_LOAD)) {
            environment.awaitFlow();
            failSource(environment.pipeline());

            assertThat(new WidenColumn(6).strike(run)).isTrue();

            run.load().close();
            environment.awaitQuiescence();
            assertThat(run.audit().violations()).isEmpty();
        }
    }

    /** Fences the source's producer, as the broker does when a transaction has timed out. */
    private static void failSource(Pipeline pipeline) {
        try (Admin admin = pipeline.stack().kafka().admin()) {
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptions()
                    .until(() -> {
                        admin.fenceProducers(List.of("effectively-once-" + SOURCE + "-0"))
                                .all()
                                .get();
                        return pipeline.rest()
                                .status(SOURCE)
                                .at("/tasks/0/state")
                                .asText()
                                .equals("FAILED");
                    });
        }
    }
}
