package io.effectivelyonce.http.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.simulation.Simulation;
import io.effectivelyonce.sink.simulation.WithoutLog;
import io.effectivelyonce.sink.testing.RandomRuns;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(WithoutLog.class)
@Tag("system")
class SimulationTest {
    private static final long USUAL_SEED = 22;
    private static final long SEEDS_APART = 1_000_000;
    static final long FIRST_OF_BUILD = USUAL_SEED * SEEDS_APART;
    static final int RUNS = 250;

    /** The rarest of the required cases occurs in about one run of 60, so some seeds would miss it in fewer runs. */
    private static final int RUNS_WITH_SEED = 1_000;

    private static final long FIRST = Long.getLong("seed", USUAL_SEED) * SEEDS_APART;

    @Test
    void theGuaranteesHoldInEveryRun() {
        Map<String, Long> seen = Simulation.runAll(
                "bin/simulate --sink http", Scenario::random, FIRST, RandomRuns.count(RUNS, RUNS_WITH_SEED));

        assertThat(seen)
                .as("the faults")
                .containsKeys(Stream.of(Fault.Kind.values()).map(Enum::name).toArray(String[]::new));
        assertThat(seen)
                .as("what the faults cause")
                .containsKeys(
                        "claims a request in doubt",
                        "finds a row that is Taken",
                        "finds a row that is Sent",
                        "finds a row that is Rejected",
                        "can't record",
                        "loses a commit",
                        "loses the response to a commit",
                        "commits late",
                        "knows the key",
                        "responds with 409",
                        "responds with 404",
                        "sends OPTIONS",
                        "sends POST",
                        "sends PUT",
                        "sends UPLOAD",
                        "decides",
                        "reports a dead letter");
    }

    @Test
    void aSeedRepeatsItsRunExactlyAndSoDoesItsText() {
        for (long seed = FIRST; seed < FIRST + 10; seed++) {
            Scenario scenario = Scenario.random(seed);
            assertThat(Simulation.report(Scenario.parse(scenario.toString()))).isEqualTo(Simulation.report(scenario));
        }
    }
}
