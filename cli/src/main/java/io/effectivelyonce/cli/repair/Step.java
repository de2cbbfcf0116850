package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.EarlierRecord;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One step of a {@link Plan}. A step with many records holds their positions, and reads their values when it runs. */
sealed interface Step {
    /** Fails now if decisions can't be stored. Without this step, such a failure is only reported. */
    record RequireDecisions() implements Step {}

    /** Starts the sink's task on this machine, which refuses versions of the plugins that differ from the workers'. */
    record StartTask(TaskPurpose purpose, boolean appliesTooOld) implements Step {}

    record Store(List<Decision> decisions) implements Step {}

    record Withdraw(List<Decision> decisions) implements Step {}

    /** Stores the loss of unread records that Kafka has removed, which a restarted task would forget. */
    record StoreLosses() implements Step {}

    /** Writes records beside the tasks. If a record of a blocked key fails, the key's later records aren't tried. */
    record Write(OpenRecords records, Function<Assessment, Writes.Action> action) implements Step {}

    record Dismiss(OpenRecords records) implements Step {}

    /** Stores in the delivery table whether the server has accepted these requests, and then who has decided that. */
    record Decide(List<RequestsInDoubt.Request> requests, boolean wereSent) implements Step {}

    /**
     * Writes the uncommitted records that a move of the offset would lose, and fails at one that can't be written.
     *
     * @param refusal returns the error for such a record and its obstacle
     */
    record WriteEarlier(
            Supplier<Stream<Assessment>> records,
            Function<Assessment, EarlierRecord> treatment,
            BiFunction<RecordPosition, String, String> refusal)
            implements Step {}

    /** Writes the correction of the record at which the sink has stopped, and fails if that is rejected too. */
    record Correct(RecordEvidence corrected, Decision decision) implements Step {}

    record MoveOffsets(List<RecordPosition> offsets) implements Step {}

    /**
     * Stops the connector for these steps, and leaves it stopped.
     *
     * @param intents are stored directly before the stop, at which Connect forgets why a task has failed
     * @param mayResume false if an earlier run has written a record that is still uncommitted
     */
    record Stop(List<Decision> intents, boolean mayResume, List<Step> steps) implements Step {}

    /** Lets a later failure of a {@link Stop} resume the connector, as no task would write a record again. */
    record AllowResume() implements Step {}

    /** Stops a running connector for these steps, and resumes it; see {@link BriefStop}. */
    record StopBriefly(List<Step> steps) implements Step {}

    /**
     * Plans the next steps from what the earlier ones and the tasks have left. The runner may refuse that plan too.
     *
     * @param planner gets the keys at which a write has failed
     */
    record Replan(Function<Set<HeldKey>, Plan> planner) implements Step {}

    /** Pauses the connector if it was paused when the command began, otherwise makes it run, and prints a message. */
    record Resume(String ifRunning, String ifPaused) implements Step {}

    record RestartFailed() implements Step {}

    record Print(Section section) implements Step {}
}
