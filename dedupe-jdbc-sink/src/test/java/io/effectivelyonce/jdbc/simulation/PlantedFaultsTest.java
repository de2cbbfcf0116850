package io.effectivelyonce.jdbc.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.simulation.PlantedFault;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import io.effectivelyonce.sink.simulation.WithoutLog;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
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
            an offset before its outcome    # CommittableOffsets # tracker.lowestPending(assignment.partition()).orElse(Long.MAX_VALUE) # Long.MAX_VALUE
            a claim outside the transaction # NewEventFilter     # if (starts.isPresent()) {                        # session.commit(); if (starts.isPresent()) {
            a skipped cutoff                # EventClaimer       # days.stream().anyMatch(this::isBeforeCutoff)     # false
            a batch that goes last          # BatchWriter        # parts.push(records);                             # parts.add(records);
            a lost commit that is ignored   # JdbcOffsetStore    # lostCommits.atBegin(partition.assignment(), partition.begin(), before) # OptionalLong.empty()
            a commit by an outdated plan    # TransactionWriter  # session.commitIfCurrent();                       # session.commit();
            an outage that blames a record  # FailurePolicy      # ENVIRONMENT -> new Unavailable(error)            # ENVIRONMENT -> sentRecords && error.reason() == FailureCause.DEADLOCK ? new RecordFailed(asInvalid(error)) : new Unavailable(error)
            going on after a fatal record   # BatchWriter        # queue.pauseWhileActive(record.assignment());     # ;
            a writer without a marker       # BatchWriter        # store.markersFor(records, index)                 # store.checksFor(records)
            a delete that is forgotten      # TableWriter        # !plan.deleted().isEmpty()                        # false
            overtaking a waiting record     # WaitingRecords     # blocked.add(record.assignment());                # ;
            a result beyond the loop's end  # LoopWriter         # each <= commits                                  # each <= Math.min(commits + 1, message.events().size())
            a loop's events taken for done  # LoopProgress       # value >= of(record).after()                      # true
            a dead letter that is trusted   # DeadLetterReporter # tolerance.hasQueue() && future.isDone()          # false
            """)
    void theRunsFind(String fault, String type, String right, String wrong) throws Exception {
        // With a cause, it would be an exception that has ended the run, and not a check.
        assertThat(new PlantedFault(type, right, wrong).foundBy(Runs.class, changed))
                .as(fault)
                .isNotNull()
                .hasNoCause();
    }

    /** Gives the first guarantee that a run breaks; null if none. */
    public static final class Runs implements Supplier<AssertionError> {
        @Override
        public AssertionError get() {
            Simulation simulation = new Simulation(SimulatedScheduler.POOL);
            long first = SimulationTest.USUAL_SEED * SimulationTest.SEEDS_APART;
            return LongStream.range(first, first + SimulationTest.RUNS)
                    .mapToObj(seed -> simulation.run(Scenario.random(seed)))
                    .filter(Optional::isPresent)
                    .map(Optional::get)
                    .findFirst()
                    .orElse(null);
        }
    }
}
