package io.effectivelyonce.benchmarks.smt;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.benchmarks.Report;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.RunnerException;

/** JMH holds a lock for the whole machine, so this test fails beside another build that runs it. */
@Tag("slow")
class SmtBenchIT {
    @Test
    void everyWorkRunsThroughBothTransforms() throws RunnerException {
        Report report = new SmtBench().run(SmtBench.Length.SMOKE);

        assertThat(report.measured("plain ours").orElseThrow()).isPositive();
        assertThat(report.measured("expansion event_router").orElseThrow()).isPositive();
        assertThat(report.ratios().properties())
                .hasSize(2 * RoutingBenchmark.Work.values().length)
                .allSatisfy(ratio -> assertThat(ratio.getValue().asDouble()).isPositive())
                .extracting(Map.Entry::getKey)
                .contains("time_vs_eventrouter", "alloc_vs_eventrouter");
    }
}
