package io.effectivelyonce.benchmarks.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.server.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bin/bench memory} with a fifth of the tasks, in a heap that their own limits would overflow. */
class SharedWorkerIT {
    private static final long HEAP = 256L << 20;
    private static final int ORDERS = 2_500;

    @Test
    void survivesOutageInSmallHeap(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        Path bundle = BundleArchive.in(Path.of(System.getProperty("project.root")));
        try (LocalStack stack = LocalStack.in(folder)
                .postgres()
                .kafka()
                .elasticsearch()
                .connect(worker -> worker.plugin(bundle)
                        .andJvm("-Xmx" + HEAP, "-XX:+ExitOnOutOfMemoryError", "-XX:MarkSweepDeadRatio=0"))
                .start()) {
            OutageRun.Result result = new OutageRun(stack, 10, 4, ORDERS).run();
            System.out.println(result);

            long counted = result.counted().values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            assertThat(result.allowed().values())
                    .allSatisfy(bytes -> assertThat(bytes).isBetween(1L, HEAP / 8));
            assertThat(result.outageHeap() - result.idleHeap()).isBetween(counted / 2, counted * 3 / 2);
            assertCountsWhatTransformRemoved(stack);
        }
    }

    /** The task sees only the number of each order, but the worker keeps the order's 11 kB for a dead letter. */
    private static void assertCountsWhatTransformRemoved(LocalStack stack) throws Exception {
        try (Targets targets = new Targets(stack)) {
            Map<String, String> config = targets.connectors(1).get("http");
            config.put("max.requests.per.second", "1");
            config.put("transforms", "number");
            config.put("transforms.number.type", "org.apache.kafka.connect.transforms.ReplaceField$Value");
            config.put("transforms.number.include", "n");
            stack.connect().rest().put("numbers", config);

            assertThat(Wait.until(Duration.ofMinutes(2), () -> pendingBytes(stack) > 3_000L * ORDERS))
                    .as("the task counts more than all orders would take without their bytes from Kafka")
                    .isTrue();
        }
    }

    private static long pendingBytes(LocalStack stack) {
        try {
            return stack.connect().metrics().sum("kafka.connect:type=plugins,connector=numbers,*", "pending-bytes");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
