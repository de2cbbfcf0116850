package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.OffsetMover;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.sink.task.CommitMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses whether a sink makes progress. It uses Connect's state, the committed offsets and their commit metadata, in
 * which a task reports why it is waiting. It queries the target last.
 *
 * <p>Three terms come from {@link Backlog}. A waiting record is the first uncommitted one of its partition. It is
 * overdue if a healthy task would have committed it by now. Metadata is recent if it is as new as a healthy task's.
 *
 * <p>The target is the server to which events are applied. The store is the server with the sink's tables or indices;
 * for a sink that sends requests, it is a separate database. {@code backlog.ranges} has the offsets of each partition
 * of the sink's topics, so a range that ends at 0 has never had a record.
 *
 * @param unresolved reports whether the operator has resolved all dead letters
 * @param topicsOfTables queries the sources for the topics of their tables
 */
record SinkHealth(
        Sink sink,
        Backlog backlog,
        ConnectorServers servers,
        UnresolvedEvents unresolved,
        Supplier<Set<String>> topicsOfTables) {
    /** Resumed tasks get this much time to start and to join their consumer group. */
    private static final Duration TASK_START = Duration.ofSeconds(30);

    private static final String MISSING_TOPIC_FIX =
            "correct topics. If the name is right, create the topic, or wait for the source to write its first event";

    /** Tries the diagnoses in turn. The first one that finds something decides. */
    Health diagnose() {
        return ConnectHealth.of(sink.connector())
                .or(this::lostState)
                .or(this::absentTasks)
                .or(this::reportedWait)
                .or(this::hangingTransaction)
                .or(this::overdueWithoutMetadata)
                .orElseGet(this::workingOrMissingTopic);
    }

    /** A topic that may be missing must not hide that the records of the other topics are all rejected. */
    private Health workingOrMissingTopic() {
        Optional<Health> missing = missingTopic();
        if (missing.isPresent() && missing.get().needsAttention()) {
            return missing.get();
        }
        Health working = diagnoseWorkingSink();
        return working.needsAttention() ? working : missing.orElse(working);
    }

    /**
     * Finds a task that waits because the sink's table or rows are gone. Old metadata counts too, because a task that
     * waits through a rebalance can't renew it.
     */
    private Optional<Health> lostState() {
        List<TopicPartition> committed = backlog.ranges.stream()
                .map(range -> range.partition())
                .filter(backlog.commits::containsKey)
                .toList();
        Optional<CommitMetadata> waitForTarget = committed.stream()
                .flatMap(partition -> backlog.metadata(partition).stream())
                .filter(metadata -> metadata.cause() == WaitCause.TARGET)
                .findFirst();
        boolean isLost = waitForTarget.isPresent()
                && sink.check(
                        "the stored state", () -> sink.inspector().hasLostState(committed), /* fallback= */ false);
        if (!isLost) {
            return Optional.empty();
        }
        String why = "the sink's own table or rows are gone from " + servers.targetName();
        return Optional.of(Health.stuck(why, MessageParts.LOST_STATE_FIX)
                .withSince(waitForTarget.get().since()));
    }

    /** Finds a consumer group without members. One member is enough, because it gets the partitions of all others. */
    private Optional<Health> absentTasks() {
        ConsumerGroup group = new ConsumerGroup(sink.admin(), sink.group());
        return sink.connector().isDeployed() && group.members().isEmpty()
                ? Optional.of(ConnectHealth.ofAbsentTasks("its consumer group has no member"))
                : Optional.empty();
    }

    /** Explains the oldest waiting record whose task says in recent metadata why it waits. */
    private Optional<Health> reportedWait() {
        for (ConsumerRecord<byte[], byte[]> record : backlog.waiting) {
            Optional<CommitMetadata> metadata =
                    backlog.recentMetadata(RecordPosition.of(record).partition());
            if (metadata.isPresent() && metadata.get().state() == CommitMetadata.State.WAITING) {
                return metadata.map(wait -> explainWithResponse(wait, record));
            }
        }
        return Optional.empty();
    }

    private Health explainWithResponse(CommitMetadata wait, ConsumerRecord<byte[], byte[]> record) {
        boolean lacksSecret = wait.origin()
                .filter(origin -> origin.server() == WaitOrigin.Server.CREDENTIAL_SOURCE)
                .isPresent();
        Health health = lacksSecret ? missingSecret(wait.cause()) : explain(wait, record);
        String response = wait.origin()
                .filter(origin -> !origin.code().isEmpty())
                .map(origin -> (origin.server() == WaitOrigin.Server.DATABASE ? " (error code " : " (status ")
                        + origin.code() + ")")
                .orElse("");
        return new Health(health.state(), health.why() + response, health.fix()).withSince(wait.since());
    }

    private Health missingSecret(WaitCause cause) {
        Optional<String> tokenServer =
                cause == WaitCause.UNAVAILABLE ? servers.unreachable("oauth2.token.url") : Optional.empty();
        return tokenServer
                .map(SinkHealth::down)
                .orElseGet(() -> Health.stuck(
                        "the task can't obtain its OAuth token or secret for " + servers.targetName(),
                        "check the token server or the secret, as the worker's log says; the task retries"
                                + " automatically"));
    }

    /** A check from this machine tells more than a server's name, but not which of two servers the task waits for. */
    private String refusedCredentials(Optional<WaitOrigin> origin) {
        String rejects = "the server rejects the credentials: ";
        if (origin.isEmpty() || sink.option("delivery.table").isEmpty()) {
            return rejects + serverProblem().orElse(servers.names());
        }
        return rejects
                + (origin.get().server() == WaitOrigin.Server.DATABASE ? servers.storeName() : servers.targetName());
    }

    private Health explain(CommitMetadata wait, ConsumerRecord<byte[], byte[]> record) {
        RecordPosition first = RecordPosition.of(record);
        return switch (wait.cause()) {
            case UNAVAILABLE -> unavailable();
            case SERVER_ERROR ->
                Health.stuck(
                        "the server responds with a status of 500 or above: " + servers.targetName(),
                        "see its log, and the worker's; the task retries automatically");
            case CREDENTIALS ->
                Health.stuck(
                        refusedCredentials(wait.origin()),
                        "correct the secret, the certificate or the user's privileges, as the worker's log says; the"
                                + " task retries automatically");
            case RELAY ->
                Health.stuck(
                        "the mail server rejects the sender, or refuses to relay to a recipient: "
                                + servers.targetName(),
                        "check mail.from and the credentials, or have the server allow them; the task retries"
                                + " automatically");
            case LOCK ->
                Health.stuck(
                        "a lock, a slow statement or a hanging commit is blocking the transaction on "
                                + servers.storeName(),
                        "look in pg_stat_activity (on MySQL: SHOW PROCESSLIST), and end the session that blocks it. If"
                                + " none does, check the server's disks, such as that of MySQL's binary log");
            case THROTTLED ->
                new Health(
                        Health.State.BEHIND,
                        "the server is throttling the sink",
                        "wait, or raise the server's limit. If the sink never gets past " + first
                                + ", the limit may concern only that record; see docs/reference/retries.md#throttling");
            case RECORD ->
                Health.stuck(
                        "record " + first
                                + " is rejected, and the task is retrying it; the cause can be the record, a missing"
                                + " row that it refers to, or a server that is being deployed",
                        "see the worker's log, and: "
                                + PrintedCommand.of("preview", sink.name()).with("--record", first));
            case TARGET -> targetTakesNoWrites(record);
            case RECONCILE ->
                new Health(
                        Health.State.BEHIND,
                        "a request got no clear response, and the task asks reconcile.url whether it was processed",
                        "wait until reconcile.settle.ms has elapsed; if the task still waits then, see the worker's"
                                + " log");
            case OTHER -> Health.stuck("writes fail and are retried", "the worker's log has the server's response");
        };
    }

    private Health targetTakesNoWrites(ConsumerRecord<byte[], byte[]> record) {
        Optional<String> server = servers.unreachableStore();
        if (server.isPresent()) {
            return down(server.get());
        }
        if (sink.connector().kind() == ConnectorKind.ELASTICSEARCH_SINK) {
            return IndexHealth.of(sink, record)
                    .orElseGet(() -> acceptsNoWrites("an index", "a full disk, a missing shard or a missing master"));
        }
        return acceptsNoWrites(
                "a table",
                "a renamed column, a missing privilege or a full disk. The task then continues on its own. If the log"
                        + " says that the sink's own table or rows are gone, restore them before any restart");
    }

    private Health acceptsNoWrites(String what, String examples) {
        return Health.stuck(
                what + " on " + servers.storeName() + " accepts no writes"
                        + serverProblem().map(": "::concat).orElse(""),
                "fix the cause shown in the worker's log, such as " + examples);
    }

    /**
     * A server that accepts connections isn't down. It may have a full disk, or TLS may fail, which only validation
     * tells apart.
     */
    private Health unavailable() {
        Optional<String> server = servers.unreachable().or(() -> servers.unreachable("oauth2.token.url"));
        if (server.isPresent()) {
            return down(server.get());
        }
        String why = "the task can't reach or can't write to " + servers.targetName();
        return serverProblem()
                .map(problem -> Health.stuck(
                        why + "; checked from this machine: " + problem, "fix that; the task continues on its own"))
                .or(() -> servers.unreachable("reconcile.url").map(SinkHealth::down))
                .orElseGet(() -> Health.stuck(
                        why,
                        "check whether the server hangs, has a full disk or is cut off; the worker's log has the reason, and"
                                + " the task continues on its own"));
    }

    private static Health down(String server) {
        return Health.stuck(
                "the server is down or can't be reached: " + server, "bring it back; the task continues on its own");
    }

    private Optional<Health> hangingTransaction() {
        return backlog.transactions.stream().filter(backlog::hangs).findFirst().map(hanging -> {
            String why = "a producer hasn't ended its transaction, and the sink can't read past it";
            String fix = "if that producer is Debezium, see " + DebeziumWatcher.PAGE + ". Otherwise restart it,"
                    + " or stop it and wait for its transaction.timeout.ms. If the"
                    + " transaction outlasts that, run kafka-transactions.sh"
                    + " --bootstrap-server $KAFKA find-hanging --topic "
                    + PrintedCommand.quoted(hanging.heldBack().partition().topic())
                    + ". Aborting what it lists can lose confirmed events: first read \"Hanging transactions\""
                    + " on the manual's page Troubleshooting";
            return new Health(Health.State.STUCK, why, fix, hanging.since());
        });
    }

    /**
     * Diagnoses an overdue record whose task has stored no recent metadata. A task that starts during an outage has no
     * offset that could carry any. A record that is written, or in a partition whose offset the CLI has just moved, is
     * reported only if there is no other.
     */
    private Optional<Health> overdueWithoutMetadata() {
        Optional<Health> awaitingCommit = Optional.empty();
        for (ConsumerRecord<byte[], byte[]> record : backlog.waiting) {
            RecordPosition first = RecordPosition.of(record);
            Instant produced = Instant.ofEpochMilli(record.timestamp());
            if (produced.isBefore(backlog.overdueBefore)
                    && backlog.recentMetadata(first.partition()).isEmpty()) {
                Optional<Instant> move = recentOffsetMove(first.partition());
                // The server is the same for all partitions, so it is asked only once.
                Optional<Health> ofServer = awaitingCommit.isEmpty() ? diagnoseServer(first) : Optional.empty();
                if (ofServer.isPresent()) {
                    return Optional.of(ofServer.get().withSince(move.orElse(produced)));
                }
                if (move.isEmpty() && !UncommittedWork.isWritten(sink, record, backlog.overdueBefore)) {
                    return Optional.of(behind(first).withSince(produced));
                }
                String why = move.isPresent() ? "its offsets were just moved" : "its records are written";
                awaitingCommit = awaitingCommit.or(() -> Optional.of(
                        new Health(Health.State.MOVING, why + ", and its next commit is not due yet", "", move)));
            }
        }
        return awaitingCommit;
    }

    /** Returns when the CLI moved the partition's offset, if the resumed task's first commit is not due yet. */
    private Optional<Instant> recentOffsetMove(TopicPartition partition) {
        return Optional.ofNullable(backlog.commits.get(partition))
                .flatMap(OffsetMover::timeOf)
                .filter(time -> time.plus(TASK_START).isAfter(backlog.overdueBefore));
    }

    /** Returns empty unless the sink's server explains why this record is not committed. */
    private Optional<Health> diagnoseServer(RecordPosition first) {
        String why = "record " + first + " is not committed, and ";
        Optional<String> server = servers.unreachable();
        if (server.isPresent()) {
            return Optional.of(Health.unreachable(why + server.get() + " can't be reached from this machine"));
        }
        return serverProblem()
                .map(problem -> Health.stuck(
                        "checked from this machine: " + problem, "fix that; the task continues on its own"));
    }

    private Health behind(RecordPosition first) {
        if (new ConsumerGroup(sink.admin(), sink.group()).leavesUnassigned(first.partition())) {
            return new Health(
                    Health.State.BEHIND,
                    "no task reads the partition of record " + first + ", which is probably new",
                    "wait for the consumers' metadata.max.age.ms, five minutes by default, or restart each task: POST "
                            + sink.connector().path("tasks/ID/restart"));
        }
        return new Health(
                Health.State.BEHIND,
                "record " + first + " is not committed, and its task has stored no recent commit metadata",
                "check again after the next commit; if the record is the same, see the worker's log");
    }

    /**
     * Runs the connector's validation against its server. The result is also empty if this machine lacks the
     * connector's secrets.
     */
    private Optional<String> serverProblem() {
        return sink.check(
                "the server",
                () -> sink.problems(/* withServers= */ true).values().stream()
                        .findFirst()
                        .map(Sink.Problem::message),
                Optional.empty());
    }

    /** Finds a pattern that matches no topic, and a topic that is missing or seems misspelt. */
    private Optional<Health> missingTopic() {
        if (sink.topics().isEmpty()) {
            // Kafka lists only the topics that a principal may see, and a consumer renews its list every five minutes.
            String fix = "correct the pattern, or create the topic, or grant Read on it to the sink and to the"
                    + " principal of this command. The tasks find a new topic within five minutes";
            return Optional.of(Health.stuck("no topic matches topics.regex", fix));
        }
        EmptyTopics empty = new EmptyTopics(sink, backlog.ranges, topicsOfTables);
        return empty.problem()
                .map(why -> Health.stuck(why, MISSING_TOPIC_FIX))
                .or(() -> empty.remark().map(why -> Health.alwaysShown(idleOrMoving(), why)));
    }

    private Health.State idleOrMoving() {
        return backlog.lag() == 0 ? Health.State.IDLE : Health.State.MOVING;
    }

    /** Diagnoses a sink that nothing holds up. It may still have no records, or filter or reject all of them. */
    private Health diagnoseWorkingSink() {
        Health.State state = idleOrMoving();
        List<Optional<CommitMetadata>> allMetadata = backlog.ranges.stream()
                .filter(range -> range.until() > 0)
                .map(range -> backlog.metadata(range.partition()))
                .toList();
        if (allMetadata.isEmpty() && state == Health.State.IDLE) {
            return new Health(state, "nothing was ever written to " + String.join(", ", sink.topics()), "");
        }
        if (allHave(allMetadata, CommitMetadata.State.ALL_FILTERED)) {
            // This needs no attention, because it is normal for a sink that takes only a rare type of event.
            String why = "every record was filtered since the tasks started; if you expected writes, check when.from"
                    + " and when.in with: " + PrintedCommand.of("preview", sink.name());
            return Health.alwaysShown(state, why)
                    .withSince(allMetadata.get(0).orElseThrow().since());
        }
        if (allHave(allMetadata, CommitMetadata.State.ALL_REJECTED) && !unresolved.areDeadLettersClosed) {
            String why = "records were rejected, and none applied, since the tasks started";
            String fix = "see: " + PrintedCommand.of("dead-letters list", sink.name());
            return new Health(state, why, fix, allMetadata.get(0).map(CommitMetadata::since));
        }
        return Health.fine(state);
    }

    private static boolean allHave(List<Optional<CommitMetadata>> allMetadata, CommitMetadata.State state) {
        return !allMetadata.isEmpty()
                && allMetadata.stream()
                        .allMatch(
                                metadata -> metadata.map(CommitMetadata::state).equals(Optional.of(state)));
    }
}
