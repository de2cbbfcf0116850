package io.effectivelyonce.endtoend.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.PrintStream;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The short run of the scenarios of {@code bin/chaos}. */
@ExtendWith(SharedPipeline.class)
class ScenariosIT {
    private static final String LATE_WORK = "work finishes after its 504";

    @Test
    void latePaymentHarmsOnlyControl(Pipeline pipeline) {
        assertHold(pipeline, LATE_WORK::equals);
    }

    @Test
    @Tag("slow")
    void timeAndTheOperatorHarmEveryControlAndNoSample(Pipeline pipeline) {
        assertHold(pipeline, Predicate.not(LATE_WORK::equals));
    }

    private static void assertHold(Pipeline pipeline, Predicate<String> title) {
        PrintStream screen = System.out;

        assertThat(new ScenarioRun(Checkout.find(), screen::println).few(pipeline.stack(), title))
                .isNotEmpty()
                .allMatch(result -> result.verdict() == Verdict.HELD);
    }
}
