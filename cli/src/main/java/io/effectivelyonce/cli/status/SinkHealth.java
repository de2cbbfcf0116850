package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.OffsetMove;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.sink.task.TaskNote;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Finds out whether a sink moves, from Connect's state, its offsets and the notes of its tasks, and at last from its server. */
final class SinkHealth {
    /** The time that resumed tasks get to start and to join their group. */
    private static final Duration TASK_START = Duration.ofSeconds(30);

    private final Sink sink;
    private final Backlog backlog;
    private final Servers servers;
    private final OpenEvents open;

    SinkHealth(Sink sink, Backlog backlog, Servers servers, OpenEvents open) {
        this.sink = sink;
        this.backlog = backlog;
        this.servers = servers;
        this.open = open;
    }

    Health find() {
        return ConnectHealth.of(sink.connector())
                .or(this::notedWait)
                .or(this::hangingTransaction)
                .or(this::silent)
                .or(this::missingTopic)
                .orElseGet(this::working);
    }

    private Optional<Health> notedWait() {
        return backlog.waiting.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                .map(RecordPosition::of)
                .flatMap(position -> backlog
                        .recentNote(position.partition())
                        .filter(note -> note.state() == TaskNote.State.WAITING)
                        .map(note -> explain(note.cause(), position).beginning(note.since()))
                        .stream())
                .findFirst();
    }

    private Health explain(WaitCause cause, RecordPosition first) {
        return switch (cause) {
            case UNAVAILABLE ->
                stuck(
                        "the server is down or can't be reached: "
                                + servers.unreachable().or(this::probe).orElse(servers.targetName()),
                        "bring it back; the task continues on its own");
            case SERVER_ERROR ->
                stuck(
                        "the server answers with a status of 500 or above: " + servers.targetName(),
                        "see its log, and the worker's; the task tries again on its own");
            case CREDENTIALS ->
                stuck(
                        "the server refuses the credentials: " + probe().orElse(servers.targetName()),
                        "correct the secret or the user's rights; the task tries again on its own");
            case LOCK ->
                stuck(
                        "a lock or a slow statement holds up the transaction",
                        "find the blocking session in " + sessionsView() + ", and end it");
            case THROTTLED ->
                Health.of(Health.State.BEHIND, "the server limits the rate", "wait, or raise the server's limit");
            case RECORD ->
                stuck(
                        "record " + first + " is refused, or waits for a row that it refers to",
                        "see the worker's log, and: effectively-once preview " + sink.name() + " --record " + first);
            case TARGET ->
                stuck(
                        "a table or index takes no writes"
                                + probe().map(problem -> ": " + problem).orElse(""),
                        "repair it; the worker's log has the server's answer");
            case OTHER -> stuck("writes fail and are retried", "the worker's log has the server's answer");
        };
    }

    /** The URL is not resolved, because this machine may lack the connector's secrets. */
    private String sessionsView() {
        Map<String, String> config = sink.connector().config();
        String url = config.getOrDefault("delivery.connection.url", config.getOrDefault("connection.url", ""));
        if (url.contains("postgresql:")) {
            return "pg_stat_activity";
        }
        return url.contains("mysql:") || url.contains("mariadb:") ? "SHOW PROCESSLIST" : "the database";
    }

    private Optional<Health> hangingTransaction() {
        return backlog.transactions.stream()
                .filter(backlog::hangs)
                .findFirst()
                .map(hanging -> stuck(
                                "a producer hasn't ended its transaction, and the sink can't read past it",
                                "stop or restart that producer; if none is left, run kafka-transactions.sh"
                                        + " --bootstrap-server $KAFKA find-hanging --topic "
                                        + hanging.heldBack().partition().topic()
                                        + ". Aborting what it lists can lose confirmed events: first read \"A transaction that hangs\""
                                        + " in the manual's page on the worker")
                        .beginning(hanging.since().orElseThrow()));
    }

    /** A task that starts during an outage has no offset to which it could add a note. */
    private Optional<Health> silent() {
        return backlog.waiting.stream()
                .filter(first -> first.timestamp() < backlog.overdue.toEpochMilli()
                        && backlog.recentNote(RecordPosition.of(first).partition())
                                .isEmpty())
                .min(Comparator.comparing((ConsumerRecord<byte[], byte[]> first) ->
                                recentMove(first).isPresent())
                        .thenComparingLong(ConsumerRecord::timestamp))
                .map(first -> checkedHere(first)
                        .orElseGet(() -> uncommitted(first))
                        .beginning(recentMove(first).orElse(Instant.ofEpochMilli(first.timestamp()))));
    }

    /** That this machine can't reach a server says nothing about the worker's. */
    private Optional<Health> checkedHere(ConsumerRecord<byte[], byte[]> first) {
        return servers.unreachable()
                .map(server -> Health.of(
                        Health.State.CANNOT_KNOW,
                        "record " + RecordPosition.of(first) + " is not committed, and " + server
                                + " can't be reached from this machine",
                        "check that server, or ask from a worker's machine"))
                .or(() -> probe().map(problem ->
                        stuck("checked from this machine: " + problem, "repair that; the task continues on its own")));
    }

    private Optional<Instant> recentMove(ConsumerRecord<byte[], byte[]> first) {
        return Optional.ofNullable(backlog.commits.get(RecordPosition.of(first).partition()))
                .flatMap(OffsetMove::timeOf)
                .filter(time -> time.plus(TASK_START).isAfter(backlog.overdue));
    }

    private Health uncommitted(ConsumerRecord<byte[], byte[]> first) {
        return recentMove(first).isPresent()
                ? Health.of(Health.State.MOVING, "its offsets were just moved, and its next commit is not due yet", "")
                : Health.of(
                        Health.State.BEHIND,
                        "record " + RecordPosition.of(first)
                                + " is not committed, and its task has left no recent note",
                        "ask again after the next commit; if the record is the same, see the worker's log");
    }

    private Optional<String> probe() {
        try {
            return sink.serverProblem();
        } catch (CommandException e) {
            return Optional.empty(); // this machine lacks the connector's secrets
        }
    }

    private Optional<Health> missingTopic() {
        if (sink.topics().isEmpty()) {
            return Optional.of(stuck("no topic matches topics.regex", "correct the pattern, or create the topic"));
        }
        Set<String> existing = sink.admin().topics();
        return sink.topics().stream()
                .filter(topic -> !existing.contains(topic))
                .findFirst()
                .map(topic -> stuck(
                        "topic " + topic + " doesn't exist" + similar(topic, existing),
                        "correct topics, or let the source write its first event"));
    }

    private static String similar(String topic, Set<String> existing) {
        return existing.stream()
                .filter(other -> !other.equals(topic) && Misspellings.areAlike(topic, other))
                .sorted()
                .findFirst()
                .map(other -> "; did you mean " + other + "?")
                .orElse("");
    }

    private Health working() {
        Health.State state = backlog.lag() == 0 ? Health.State.IDLE : Health.State.MOVING;
        List<Optional<TaskNote>> notes = backlog.ranges.stream()
                .filter(range -> range.until() > 0)
                .map(range -> backlog.note(range.partition()))
                .toList();
        if (notes.isEmpty() && backlog.lag() > 0) {
            return Health.of(state, "", "");
        }
        if (notes.isEmpty()) {
            // brokers that create topics on demand also create a misspelt one
            return Health.of(
                    state,
                    "nothing was ever written to " + String.join(", ", sink.topics())
                            + similar(sink.topics().get(0), sink.admin().topics()),
                    "");
        }
        if (allSay(notes, TaskNote.State.ALL_FILTERED)) {
            return Health.of(
                            state,
                            "every record was filtered since the tasks started",
                            "check when.in with: effectively-once preview " + sink.name())
                    .beginning(notes.get(0).orElseThrow().since());
        }
        if (allSay(notes, TaskNote.State.ALL_REJECTED) && !open.areSettled()) {
            return Health.of(
                            state,
                            "records were rejected, and none applied, since the tasks started",
                            "see: effectively-once dead-letters list " + sink.name())
                    .beginning(notes.get(0).orElseThrow().since());
        }
        return Health.of(state, "", "");
    }

    private static boolean allSay(List<Optional<TaskNote>> notes, TaskNote.State state) {
        return notes.stream().allMatch(note -> note.map(TaskNote::state).equals(Optional.of(state)));
    }

    private static Health stuck(String why, String remedy) {
        return Health.of(Health.State.STUCK, why, remedy);
    }
}
