package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.RestFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Restarts failed connectors and tasks, as a platform with automatic restarts does, and records the failures. A sink
 * must wait until an outage is over, and never fail because of it. The source connectors are Debezium's, and may be
 * allowed to fail.
 */
public final class Operator {
    /** Each check asks for every connector, which takes processor time from the workers that it waits for. */
    private static final Limit RECOVERY = Limit.ofSeconds(300).lookingEvery(Duration.ofMillis(250));

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /** After a restart the workers report the old state for a moment. */
    private static final Duration SETTLING = Duration.ofSeconds(3);
    /**
     * After a rebalance two workers may write a connector's states in the wrong order, so that it is running but
     * reported as unassigned.
     */
    private static final Duration UNASSIGNED = Duration.ofSeconds(8);

    /**
     * A worker may report its failure late: after another worker's task failed for the same reason, and the cause was
     * repaired.
     */
    private static final Duration LATE = Duration.ofSeconds(30);

    private static final Pattern OF_THE_BROKER = Pattern.compile(
            "org\\.apache\\.kafka\\.common\\.errors\\.(Timeout|ProducerFenced|InvalidProducerEpoch|TransactionAborted)Exception");

    private final Supplier<ConnectRest> rest;
    /** The names of the connectors that may fail. */
    private final Set<String> forgiven;

    private final List<String> failures = new ArrayList<>();
    private final Map<String, Long> lastRestarts = new HashMap<>();
    private final Map<String, Long> unassignedSince = new HashMap<>();
    /** The expected reason for a failure, by the name of the sink. */
    private final Map<String, String> reasons = new HashMap<>();

    private final Map<String, Long> repairs = new HashMap<>();
    private int restarts;
    private long nextLook = System.nanoTime();

    Operator(Supplier<ConnectRest> rest, Set<Connector> forgiven) {
        this.rest = rest;
        this.forgiven = forgiven.stream().map(Connector::title).collect(Collectors.toSet());
    }

    /** Waits until every connector runs with all its tasks. */
    public void awaitRunning() {
        List<String> missing = new ArrayList<>();
        RECOVERY.await(
                () -> {
                    missing.clear();
                    try {
                        rest.get().connectors().forEach(name -> look(name, missing));
                    } catch (RestFailedException e) {
                        // the next check asks the workers again
                        missing.add(e.getMessage());
                    }
                    return missing.isEmpty();
                },
                () -> "not running: " + String.join(", ", missing));
    }

    /**
     * Checks every connector, at most once a second, so that a test ends soon after a connector has failed.
     *
     * @throws IllegalStateException with the reasons, if a connector has failed that must not fail
     */
    public void requireNoFailure() {
        restartFailed();
        if (!failures.isEmpty()) {
            throw new IllegalStateException("A connector has failed: " + String.join("; ", failures));
        }
    }

    /** Restarts what has failed, at most once a second. A sink that {@link #mustStop} is left to its fault. */
    void restartFailed() {
        if (System.nanoTime() - nextLook < 0) {
            return;
        }
        try {
            rest.get().connectors().stream()
                    .filter(name -> !reasons.containsKey(name) || repairs.containsKey(name))
                    .forEach(name -> look(name, new ArrayList<>()));
        } catch (RestFailedException e) {
            // the worker is busy; the next check tries again
        }
        nextLook = System.nanoTime() + BETWEEN_LOOKS.toNanos();
    }

    /** The first line of a stack trace, and of each of its causes. */
    private static String reasons(String trace) {
        List<String> lines = trace.lines().toList();
        List<String> reasons = new ArrayList<>(lines.subList(0, Math.min(1, lines.size())));
        lines.stream().filter(line -> line.startsWith("Caused by: ")).forEach(reasons::add);
        return reasons.isEmpty() ? "no trace" : String.join(", ", reasons).replace("Caused by: ", "because ");
    }

    private void look(String name, List<String> missing) {
        JsonNode status = status(name);
        if (status.isEmpty()) {
            missing.add(name + " has no status");
            return;
        }
        List<JsonNode> parts = new ArrayList<>(List.of(status.path("connector")));
        status.path("tasks").forEach(parts::add);
        if (parts.size() == 1) {
            missing.add(name + " has no tasks");
        }
        for (JsonNode part : parts) {
            String state = part.path("state").asText();
            if (!state.equals("RUNNING")) {
                missing.add(name + " " + part.path("id").asText() + " is " + state);
            }
            if (isFailed(part)) {
                restart(name, part);
            }
            settle(name, part.path("id").asText(), state);
        }
    }

    /** The status of a connector; empty if the workers can't answer at the moment, or if it has no status yet. */
    private JsonNode status(String name) {
        try {
            return rest.get().status(name);
        } catch (RestFailedException e) {
            return MissingNode.getInstance();
        }
    }

    private void settle(String name, String part, String state) {
        String place = name + " " + part;
        if (!state.equals("UNASSIGNED")) {
            unassignedSince.remove(place);
        } else if (System.nanoTime() - unassignedSince.computeIfAbsent(place, each -> System.nanoTime())
                > UNASSIGNED.toNanos()) {
            unassignedSince.remove(place);
            restarts++;
            rest.get().restart(name);
        }
    }

    private void restart(String name, JsonNode part) {
        Long before = lastRestarts.get(name);
        if (before != null && System.nanoTime() - before < SETTLING.toNanos()) {
            return;
        }
        lastRestarts.put(name, System.nanoTime());
        restarts++;
        String trace = part.path("trace").asText();
        if (!forgiven.contains(name) && !isOfTheBroker(trace) && !isExpected(name, trace)) {
            failures.add(name + ": " + reasons(trace));
        }
        rest.get().restartFailed(name);
    }

    /**
     * Whether Connect ended a task because the broker hadn't answered for a minute, or had aborted the task's
     * transaction while the machine stalled. Connect does this outside of the plugin, so no plugin could wait instead.
     */
    static boolean isOfTheBroker(String trace) {
        return OF_THE_BROKER.matcher(trace).find() && !trace.contains("io.effectivelyonce");
    }

    /**
     * Expects a sink to fail with this reason in its stack trace, until {@link #hasRepaired}. Such a failure isn't
     * reported.
     */
    public void mustStop(Sink sink, String reason) {
        reasons.put(sink.name(), reason);
        repairs.remove(sink.name());
    }

    /** Whether a task of the sink has failed for the expected reason. */
    public boolean hasStopped(Sink sink) {
        for (JsonNode task : status(sink.name()).path("tasks")) {
            if (isFailed(task) && isExpected(sink.name(), task.path("trace").asText())) {
                return true;
            }
        }
        return false;
    }

    /** Declares that the cause of the expected failure is repaired. {@link #awaitRunning} restarts the sink's tasks. */
    public void hasRepaired(Sink sink) {
        repairs.put(sink.name(), System.nanoTime());
    }

    private boolean isExpected(String name, String trace) {
        Long repaired = repairs.get(name);
        return reasons.containsKey(name)
                && trace.contains(reasons.get(name))
                && (repaired == null || System.nanoTime() - repaired < LATE.toNanos());
    }

    private static boolean isFailed(JsonNode task) {
        return task.path("state").asText().equals("FAILED");
    }

    /** Whether a task of a sink is assigned to this worker, according to the last reported status. */
    public boolean hasTasksOn(String worker) {
        return rest.get().connectors().stream()
                .filter(name -> !forgiven.contains(name))
                .anyMatch(name -> hasTaskOn(name, worker));
    }

    private boolean hasTaskOn(String name, String worker) {
        for (JsonNode task : status(name).path("tasks")) {
            if (task.path("worker_id").asText().equals(worker)) {
                return true;
            }
        }
        return false;
    }

    /** How often a failed connector or task was restarted. */
    public int restarts() {
        return restarts;
    }

    /** The unexpected failures of all connectors that must not fail. */
    public List<String> failures() {
        return List.copyOf(failures);
    }
}
