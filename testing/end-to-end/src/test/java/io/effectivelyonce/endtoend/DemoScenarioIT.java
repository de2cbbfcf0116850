package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.NightlyScript;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.environment.Pipeline;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A short run of the demo. */
@Order(3)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("FaultRun")
@Tag("slow")
class DemoScenarioIT {
    private static final int ORDERS = 150;
    private static final long SEED = 20_261_108 + Long.getLong("seed", 22);

    @Test
    void everyOrderIsAppliedOnceDespiteTheFaults() throws Exception {
        Checkout checkout = Checkout.find();
        Path folder = Folder.emptied(checkout.target().resolve("tests").resolve("demo"));
        long began = System.nanoTime();
        RunResult result;
        try (Pipeline pipeline = Pipeline.start(
                checkout,
                folder,
                // the killed worker returns at once with another id, so there is no need to wait for the old one
                worker -> worker.set("scheduled.rebalance.max.delay.ms", 500),
                plan -> {})) {
            pipeline.createQueues();
            pipeline.stack().kafka().createTopic("dead-letters.emails-without-keys", 1, Map.of("retention.ms", "-1"));
            result = new DemoScenario(pipeline, ORDERS, SEED, new NoOutput())
                    .run(
                            OutboxSource.DEBEZIUM,
                            began,
                            () -> NightlyScript.assertSilent(pipeline.stack().connect()));
        }

        DemoReport.of(result).forEach(System.out::println);
        assertThat(result.report().complaints()).isEmpty();
        assertThat(result.verified()).hasSize(3).allMatch(run -> run.exitCode() == 0);
        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        Summary summary = result.summary();
        assertThat(summary.orders()).isEqualTo(ORDERS);
        assertThat(summary.kills()).isGreaterThanOrEqualTo(3);
        assertThat(summary.offsetResets()).isGreaterThanOrEqualTo(Connector.SINKS.size());
        assertThat(summary.republished()).isPositive();
        // the faults were effective: the control doubled invoices, and the sinks refused repeated events
        assertThat(summary.control().doubled()).isPositive();
        assertThat(summary.mails())
                .isEqualTo(
                        new Summary.Mails(ORDERS, ORDERS, 0, 0, summary.mails().controlDoubled()));
        assertThat(summary.mails().controlDoubled()).isPositive();
        assertThat(summary.sink().duplicates()).isPositive();
        assertThat(summary.documents().stale()).isPositive();
    }

    private static final class NoOutput implements ProgressListener {
        @Override
        public void tell(String event) {
            // the test doesn't need it
        }

        @Override
        public void progress(long invoiced) {
            // the test doesn't need it either
        }
    }
}
