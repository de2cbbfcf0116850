package io.effectivelyonce.http.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.sink.simulation.PlantedFault;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import io.effectivelyonce.sink.simulation.WithoutLog;
import io.effectivelyonce.sink.testing.RandomRuns;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The checks can fail: each case compiles one class of the sink with a mistake, which the runs of the build must find.
 */
@ExtendWith(WithoutLog.class)
@Tag("system")
class PlantedFaultsTest {
    @TempDir
    Path changed;

    /**
     * The second column only saves time: the search begins at that run of the build, and tries all others if that one
     * no longer finds the fault. The test prints the number to enter.
     */
    static List<Arguments> faults() {
        String table = """
            a request after its lease has ended    # 72  # Deliveries       # request.sendBefore() - now > 0                       # true
            a key window from the last attempt     # 4   # Delivery         # doubt.map(Doubt::first).orElse(sent)                 # sent
            a key window from the takeover         # 87  # Delivery         # asked - stored.age().toNanos()                       # asked
            a lease that ends during the request   # 0   # HttpSinkConfig   # .plus(requestTimeout()).plus(RECORD_WITHIN)          # .dividedBy(10)
            an expired lease that leaves no doubt  # 104 # DeliveryRow      # status == RequestStatus.SENDING || status == RequestStatus.UNKNOWN # status == RequestStatus.UNKNOWN
            a claim that ignores a lease           # 140 # DeliveryRow      # isLeased(now) && !attemptId.equals(id)                   # false
            a lost response that leaves no doubt   # 4   # RequestSender    # || none.failure() == Failure.CUT;                    # ;
            a "no" before the settling time        # 14  # Reconciliation   # else if (hasSettled)                                    # else if (true)
            a maintenance page as an answer        # 9   # Reconciliation   # rules.onlyWithText()                                 # new ResponseRules(java.util.List.of(), null, null)
            a status that counts without its body  # 19  # EndpointClient   # !response.isComplete()                               # false
            a new body under an old key            # 16  # Delivery         # stored.body().or(() -> earlierBody)                  # Optional.empty()
            a doubt that a failover erases         # 138 # Delivery         # else if (tableKnowsEarlierAttempts(given))           # else
            a question that counts as an attempt   # 145 # Deliveries       # limits.requestBegan(sent);                           # limits.requestBegan(sent); delivery.rememberRequestSent();
            a PUT in doubt that is sent again      # 13  # RetryPolicy      # !hasTable && delivery.request().isIdempotent()       # delivery.request().isIdempotent()
            records of one key side by side        # 0   # DeliveryQueue    # if (waiting == null) {                               # if (waiting == null || waiting == noneWaiting) {
            a late claim that ignores its answer   # 119 # LateClaimStore   # granted.state == State.CONFIRMED && answer instanceof ClaimResponse.Given) # true)
            """;
        return table.lines()
                .map(line -> Arguments.of((Object[]) line.split(" +# +", -1)))
                .toList();
    }

    static List<Arguments> sampledFaults() {
        return RandomRuns.sample(2, faults());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void findsPlaceOfFault(String fault, int likelyRun, String type, String right, String wrong) throws Exception {
        assertThat(new PlantedFault(type, right, wrong).changedSource())
                .as(fault)
                .contains(wrong);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sampledFaults")
    void theRunsFind(String fault, int likelyRun, String type, String right, String wrong) throws Exception {
        AssertionError broken = new PlantedFault(type, right, wrong).foundBy(FirstFailure.class, changed, likelyRun);

        // With a cause, it would be an exception that has ended the run, and not a check.
        assertThat(broken).as(fault).isNotNull().hasNoCause();
    }

    @Test
    void aRunThatBreaksAGuaranteeIsShrunk() throws Exception {
        PlantedFault fault = new PlantedFault("RequestSender", "|| none.failure() == Failure.CUT;", ";");

        String report = fault.foundBy(Shrunk.class, changed).getMessage();

        assertThat(report.lines().filter(line -> line.startsWith("Event["))).hasSize(1);
        assertThat(report.lines().filter(line -> line.startsWith("Fault[")))
                .singleElement()
                .asString()
                .contains("LOST_RESPONSES");
        assertThat(report).contains("Broken: a request with an effect is recorded as not done");
    }

    /** Gives the first guarantee that a run of the build breaks, beginning at a certain run; null if none. */
    public record FirstFailure(int likelyRun) implements Supplier<AssertionError> {
        @Override
        public AssertionError get() {
            Simulation simulation = new Simulation(SimulatedScheduler.POOL);
            for (int tried = 0; tried < SimulationTest.RUNS; tried++) {
                int run = (likelyRun + tried) % SimulationTest.RUNS;
                Optional<AssertionError> broken = simulation.run(Scenario.random(SimulationTest.FIRST_OF_BUILD + run));
                if (broken.isPresent()) {
                    System.out.println(
                            "Run " + run + " finds the fault: " + broken.get().getMessage());
                    return broken.get();
                }
            }
            return null;
        }
    }

    /** Gives the report of a failing run after it was shrunk, as the message of an error. */
    public static final class Shrunk implements Supplier<AssertionError> {
        @Override
        public AssertionError get() {
            Scenario failing = new Scenario(
                    1,
                    new Setup(
                            Setup.Protection.TABLE, OnUnknown.FAIL, 1, 1, 10, true, false, true, 0, Setup.Method.POST),
                    List.of(new Event(1, 0, 0, false), new Event(2, 0, 0, false)),
                    List.of(
                            new Fault(0, Fault.Kind.LOST_OFFSET_COMMIT, 0),
                            new Fault(0, Fault.Kind.LOST_RESPONSES, 0)));
            return new AssertionError(Simulation.report(new Simulation(SimulatedScheduler.POOL).shrink(failing)));
        }
    }
}
