package io.effectivelyonce.jdbc.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.WithoutLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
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
            a dead letter that is trusted   # DeadLetterReporter # tolerance.hasQueue() && future.isDone()          # false
            """)
    void theRunsFind(String fault, String type, String right, String wrong) throws Exception {
        String source = Files.readString(sourceOf(type));
        assertThat(source)
                .as("the place of the fault; if it has changed, plant the fault anew")
                .containsOnlyOnce(right);
        Path file = Files.writeString(changed.resolve(type + ".java"), source.replace(right, wrong));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, System.out, System.out, "-proc:none", "-d", changed.toString(), file.toString()))
                .isZero();

        Supplier<?> runs = (Supplier<?>) new ChangedSink()
                .loadClass(Runs.class.getName())
                .getConstructor()
                .newInstance();

        // with a cause, it would be an exception that has ended the run, and not a check
        assertThat((AssertionError) runs.get()).as(fault).isNotNull().hasNoCause();
    }

    private static Path sourceOf(String type) throws IOException {
        try (Stream<Path> own = Files.walk(Path.of("src/main"));
                Stream<Path> shared = Files.walk(Path.of("../common/sink/src/main"))) {
            return Stream.concat(own, shared)
                    .filter(file -> file.endsWith(type + ".java"))
                    .findFirst()
                    .orElseThrow();
        }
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

    /** Loads all our classes anew, so that they use the changed one. */
    private final class ChangedSink extends ClassLoader {
        ChangedSink() {
            super(PlantedFaultsTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.effectivelyonce.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            try (InputStream in = Files.exists(changed.resolve(file))
                    ? Files.newInputStream(changed.resolve(file))
                    : getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
