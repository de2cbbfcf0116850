package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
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
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Finds out whether a sink moves, from Connect's state, its offsets and the notes of its tasks, and at last from its server. */
public final class SinkHealth {
    /** A note's time is rounded down to minutes. */
    private static final Duration NOTE_AGE = Duration.ofMinutes(1);

    /** The time that resumed tasks get to start and to join their group. */
    private static final Duration TASK_START = Duration.ofSeconds(30);

    private static final int MOST_DEAD_LETTERS = 1_000;

    private final Sink sink;
    private final Map<TopicPartition, OffsetAndMetadata> commits;
    private final List<OffsetRange> ranges;
    /** The first uncommitted record of each partition that has one. */
    private final List<ConsumerRecord<byte[], byte[]>> waiting;
    /** A healthy task has committed what came before this time. */
    private final Instant overdue;

    private SinkHealth(Sink sink) {
        this.sink = sink;
        this.overdue = Instant.now()
                .minus(sink.worker().commitInterval().multipliedBy(2))
                .minusSeconds(5);
        this.ranges = sink.reader().ranges(sink.topics());
        this.commits = sink.commits();
        this.waiting = sink.reader()
                .firstOfEach(ranges.stream()
                        .map(range -> commits.containsKey(range.partition())
                                ? range.notBefore(commits.get(range.partition()).offset())
                                : range)
                        .toList());
    }

    public static Health of(Sink sink) {
        SinkHealth facts = new SinkHealth(sink);
        return ConnectHealth.of(sink.connector())
                .or(facts::notedWait)
                .or(facts::silent)
                .or(facts::missingTopic)
                .orElseGet(facts::working)
                .withLag(facts.lag());
    }

    private long lag() {
        Map<TopicPartition, Long> ends =
                ranges.stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::until));
        return waiting.stream()
                .map(Place::of)
                .mapToLong(first -> ends.get(first.partition()) - first.offset())
                .sum();
    }

    private Optional<TaskNote> note(TopicPartition partition) {
        return Optional.ofNullable(commits.get(partition)).flatMap(commit -> TaskNote.parse(commit.metadata()));
    }

    private Optional<TaskNote> recentNote(Place place) {
        return note(place.partition())
                .filter(note -> note.written().plus(NOTE_AGE).isAfter(overdue));
    }

    private Optional<Health> notedWait() {
        return waiting.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                .map(Place::of)
                .flatMap(place -> recentNote(place)
                        .filter(note -> note.state() == TaskNote.State.WAITING)
                        .map(note -> explain(note.cause(), place).beginning(note.since()))
                        .stream())
                .findFirst();
    }

    private Health explain(WaitCause cause, Place first) {
        return switch (cause) {
            case UNAVAILABLE ->
                stuck("the server is down or can't be reached", "bring it back; the task continues on its own");
            case CREDENTIALS ->
                stuck(
                        "the server refuses the credentials",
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

    /** A task that starts during an outage has no offset to which it could add a note. */
    private Optional<Health> silent() {
        return waiting.stream()
                .filter(first -> first.timestamp() < overdue.toEpochMilli()
                        && recentNote(Place.of(first)).isEmpty())
                .min(Comparator.comparing((ConsumerRecord<byte[], byte[]> first) ->
                                recentMove(first).isPresent())
                        .thenComparingLong(ConsumerRecord::timestamp))
                .map(first -> probe().map(problem -> stuck(
                                "checked from this machine: " + problem, "repair that; the task continues on its own"))
                        .orElseGet(() -> uncommitted(first))
                        .beginning(recentMove(first).orElse(Instant.ofEpochMilli(first.timestamp()))));
    }

    private Optional<Instant> recentMove(ConsumerRecord<byte[], byte[]> first) {
        return Optional.ofNullable(commits.get(Place.of(first).partition()))
                .flatMap(OffsetMove::timeOf)
                .filter(time -> time.plus(TASK_START).isAfter(overdue));
    }

    private Health uncommitted(ConsumerRecord<byte[], byte[]> first) {
        return recentMove(first).isPresent()
                ? Health.of(Health.State.MOVING, "its offsets were just moved, and its next commit is not due yet", "")
                : Health.of(
                        Health.State.BEHIND,
                        "record " + Place.of(first) + " is not committed, and its task has left no recent note",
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
        Health.State state = waiting.isEmpty() ? Health.State.IDLE : Health.State.MOVING;
        List<Optional<TaskNote>> notes = ranges.stream()
                .filter(range -> range.until() > 0)
                .map(range -> note(range.partition()))
                .toList();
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
        if (allSay(notes, TaskNote.State.ALL_REJECTED) && !deadLettersAreResolved()) {
            return Health.of(
                            state,
                            "records were rejected, and none applied, since the tasks started",
                            "see: effectively-once dead-letters list " + sink.name())
                    .beginning(notes.get(0).orElseThrow().since());
        }
        return Health.of(state, "", "");
    }

    /** A task knows nothing of what the command has sent again or dismissed. False if that can't be found out quickly. */
    private boolean deadLettersAreResolved() {
        try {
            long queued = sink
                    .reader()
                    .ranges(DeadLetterQueue.topic(sink).stream().toList())
                    .stream()
                    .mapToLong(OffsetRange::size)
                    .sum();
            if (queued > MOST_DEAD_LETTERS) {
                return false;
            }
            DeadLetterQueue queue = new DeadLetterQueue(sink, Instant.EPOCH, original -> true);
            try (Resolutions resolutions = new Resolutions(sink)) {
                return !queue.originals().isEmpty() && queue.open(resolutions).isEmpty();
            }
        } catch (CommandException | KafkaException e) {
            return false;
        }
    }

    private static boolean allSay(List<Optional<TaskNote>> notes, TaskNote.State state) {
        return notes.stream().allMatch(note -> note.map(TaskNote::state).equals(Optional.of(state)));
    }

    private static Health stuck(String why, String remedy) {
        return Health.of(Health.State.STUCK, why, remedy);
    }
}
