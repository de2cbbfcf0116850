package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.scenario.ScenarioResult;
import io.effectivelyonce.endtoend.scenario.ScenarioRun;
import java.io.PrintStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The short run of the scenarios of {@code bin/chaos}. */
@ExtendWith(SharedPipeline.class)
@Tag("slow")
class ScenariosIT {
    @Test
    void timeAndTheOperatorHarmEveryControlAndNoSample(Pipeline pipeline) {
        PrintStream screen = System.out;
        assertThat(new ScenarioRun(Checkout.find(), screen::println).few(pipeline.stack()))
                .isNotEmpty()
                .allMatch(ScenarioResult::holds);
    }
}
