package io.effectivelyonce.http.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.config.OnUnknown;
import io.effectivelyonce.sink.simulation.PlantedFault;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import io.effectivelyonce.sink.simulation.WithoutLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks can fail: each case compiles one class of the sink with a mistake, which the runs of the build must find. */
@ExtendWith(WithoutLog.class)
class PlantedFaultsTest {
    @TempDir
    Path changed;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '#', textBlock = """
            a request after its lease has ended    # Deliveries       # request.sendBefore() - now > 0                       # true
            a key window from the last attempt     # Delivery         # doubt.map(Doubt::first).orElse(sent)                 # sent
            a key window from the takeover         # Delivery         # asked - stored.age().toNanos()                       # asked
            a lease that ends during the request   # TableTransaction # .plus(sink.receiver().requestTimeout()).plus(RESULT) # .dividedBy(10)
            an expired claim that leaves no doubt  # DeliveryRow      # status == RequestStatus.SENDING || status == RequestStatus.UNKNOWN # status == RequestStatus.UNKNOWN
            a claim that ignores a lease           # DeliveryRow      # isLeased(now) && !claim.equals(id)                   # false
            a lost response that leaves no doubt   # RequestSender    # || none.failure() == Failure.CUT;                    # ;
            a "no" before the settling time        # Reconciliation   # else if (settled)                                    # else if (true)
            a new body under an old key            # Delivery         # stored.body().map(request::withBody).orElse(request) # request
            a doubt that a failover erases         # Delivery         # else if (given.attempt() > attempt)                  # else
            a question that counts as an attempt   # Deliveries       # limits.requestBegan(sent);                           # limits.requestBegan(sent); delivery.attempted();
            records of one key side by side        # DeliveryQueue    # if (waiting == null) {                               # if (waiting == null || waiting == NONE) {
            """)
    void theRunsFind(String fault, String type, String right, String wrong) throws Exception {
        AssertionError broken = new PlantedFault(type, right, wrong).foundBy(FirstFailure.class, changed);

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

    private static Optional<Scenario> firstFailing(Simulation simulation) {
        return LongStream.range(SimulationTest.FIRST_OF_BUILD, SimulationTest.FIRST_OF_BUILD + SimulationTest.RUNS)
                .mapToObj(Scenario::random)
                .filter(scenario -> simulation.run(scenario).isPresent())
                .findFirst();
    }

    /** Gives the first guarantee that a run breaks; null if none. */
    public static final class FirstFailure implements Supplier<AssertionError> {
        @Override
        public AssertionError get() {
            Simulation simulation = new Simulation(SimulatedScheduler.POOL);
            return firstFailing(simulation).flatMap(simulation::run).orElse(null);
        }
    }

    /** Gives the report of a failing run after it was shrunk, as the message of an error. */
    public static final class Shrunk implements Supplier<AssertionError> {
        @Override
        public AssertionError get() {
            Scenario failing = new Scenario(
                    1,
                    new Setup(Setup.Protection.TABLE, OnUnknown.FAIL, 1, 1, 10, true, false, true, 0),
                    List.of(new Event(1, 0, 0, false), new Event(2, 0, 0, false)),
                    List.of(
                            new Fault(0, Fault.Kind.LOST_OFFSET_COMMIT, 0),
                            new Fault(0, Fault.Kind.LOST_RESPONSES, 0)));
            return new AssertionError(Simulation.report(new Simulation(SimulatedScheduler.POOL).shrink(failing)));
        }
    }
}
