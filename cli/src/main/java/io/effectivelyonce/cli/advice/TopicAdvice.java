package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.advice.Rule.adviseIf;
import static io.effectivelyonce.cli.connect.ConnectorKind.JDBC_SINK;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.TopicSettings;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.traits.IdTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Rule rules} for the settings of a sink's topics and of its dead letter queue. No recommended fix shortens
 * the time for which Kafka retains a record.
 */
public final class TopicAdvice {
    /** This is the highest value of {@code dedupe.retention.ms}, which can be raised but not removed. */
    private static final Duration MAX_CLAIM_RETENTION = Duration.ofDays(36_500);

    /** A dead letter is larger than its record by the context headers, which include a stack trace. */
    private static final long HEADER_BYTES = 100_000;

    private static final long DEFAULT_REQUEST_BYTES = 1_048_576;

    /** By default, a topic's limit is higher than a producer's by this much, which a record can't use. */
    private static final long BATCH_OVERHEAD_BYTES = 12;

    private final List<TopicSettings> topics;
    private final List<TopicSettings> queues;

    private TopicAdvice(List<TopicSettings> topics, List<TopicSettings> queues) {
        this.topics = topics;
        this.queues = queues;
    }

    /** Asks Kafka once. A topic that doesn't exist, or whose settings can't be read here, gets no advice. */
    public static Advice of(Sink sink) {
        try {
            return read(sink)
                    .check(new AdviceList(sink.settings(), sink.cluster().report()));
        } catch (CommandException e) {
            // Whoever previews a file without Kafka's address expects no check of the topics.
            if (e.exitCode() != ExitCodes.USAGE) {
                sink.cluster().report().warn("the settings of the topics are not checked: " + e.getMessage());
            } else {
                sink.skipped("the topics", e.getMessage());
            }
            return Advice.NONE;
        }
    }

    private static TopicAdvice read(Sink sink) {
        List<String> queue = DeadLetterQueue.topic(sink).stream().toList();
        List<TopicSettings> all = sink.admin()
                .settings(Stream.concat(sink.topics().stream(), queue.stream()).toList());
        Predicate<TopicSettings> isQueue = topic -> queue.contains(topic.name());
        return new TopicAdvice(having(all, isQueue.negate()), having(all, isQueue));
    }

    private Advice check(AdviceList advice) {
        advice.checkDataLoss("the compacted topics", this::compaction);
        advice.checkDataLoss("the leader elections", this::uncleanElections);
        advice.check("the retention of the IDs", this::retentionOfIds);
        advice.check("the DLQ's timestamps", any -> queueTimestamps());
        advice.check("the DLQ's size limit", any -> queueSize());
        advice.check("the producer's size limit", this::requestSize);
        return advice.result();
    }

    /**
     * Advises a sink that needs every event to turn compaction off. Compaction alone ignores the retention limits,
     * which would act after a switch to {@code delete}, so the commands lift them. A topic that already deletes keeps
     * its limit on age, but not that on size, which it would reach sooner without compaction.
     */
    private Optional<String> compaction(Settings sink) {
        List<TopicSettings> compacted =
                having(topics, topic -> topic.retention().compacts());
        if (compacted.isEmpty() || !sink.traits().needsEveryEvent() || accepts(sink, Risk.COMPACTED_TOPICS)) {
            return Optional.empty();
        }
        Predicate<TopicSettings> onlyCompacts = topic -> topic.has("cleanup.policy", "compact");
        List<String> commands = new ArrayList<>();
        alter(having(compacted, onlyCompacts), "cleanup.policy=delete,retention.ms=-1,retention.bytes=-1")
                .ifPresent(commands::add);
        alter(having(compacted, onlyCompacts.negate()), "cleanup.policy=delete,retention.bytes=-1")
                .ifPresent(commands::add);
        return Optional.of("compaction can remove events from " + named(compacted) + " before the sink has read them; "
                + Risk.COMPACTED_TOPICS.howToAccept()
                + " if that is harmless. To keep them, which takes more disk space, run "
                + String.join("; ", commands));
    }

    private Optional<String> uncleanElections(Settings sink) {
        String key = "unclean.leader.election.enable";
        List<TopicSettings> unclean =
                having(Stream.concat(topics.stream(), queues.stream()).toList(), topic -> topic.has(key, "true"));
        return alter(unclean, key + "=false")
                .filter(command -> !accepts(sink, Risk.UNCLEAN_LEADER_ELECTION))
                .map(command -> "an unclean leader election can lose records of " + named(unclean) + " without notice; "
                        + Risk.UNCLEAN_LEADER_ELECTION.howToAccept() + ", or run " + command);
    }

    private static boolean accepts(Settings sink, Risk risk) {
        return risk.isAcceptedIn(Map.of(Risk.OPTION, sink.comparable(Risk.OPTION)));
    }

    /**
     * Advises a sink that forgets event IDs while its topics still have the records. A connector that redrives dead
     * letters gets no advice, because it reads a DLQ, which is meant to keep them forever.
     */
    private Optional<String> retentionOfIds(Settings sink) {
        // Only a delivery table takes -1 for "forever". The JDBC sink's claims need a number.
        boolean claims = sink.connector().kind() == JDBC_SINK;
        String option = sink.traits().idTable().map(IdTable::retentionOption).orElse("");
        Duration ids = Duration.ofMillis(sink.has(option) ? sink.number(option) : -1);
        if (ids.toDays() < 1 || ids.compareTo(MAX_CLAIM_RETENTION) >= 0 || sink.is("redrive.dead.letters", "true")) {
            return Optional.empty();
        }
        // Kafka removes whole segments, so a record outlives a retention that only equals that of the IDs.
        return topics.stream()
                .filter(topic -> lifetime(topic).compareTo(ids) >= 0)
                .max(Comparator.comparing(TopicAdvice::lifetime))
                .map(topic -> {
                    Duration records = lifetime(topic);
                    boolean forever = records.equals(MAX_CLAIM_RETENTION);
                    long enough = Math.min(2 * records.toMillis(), MAX_CLAIM_RETENTION.toMillis());
                    return topic.name() + " keeps records "
                            + (forever ? "of any age" : "for " + records.toDays() + " d")
                            + ", but the sink purges their IDs after " + ids.toDays() + " d, so a replay reads events"
                            + " outside the deduplication window; set " + option + "="
                            + (forever && !claims ? -1 : enough);
                });
    }

    private static Duration lifetime(TopicSettings topic) {
        return topic.retention()
                .time()
                .filter(time -> time.compareTo(MAX_CLAIM_RETENTION) < 0)
                .orElse(MAX_CLAIM_RETENTION);
    }

    private Optional<String> queueTimestamps() {
        String key = "message.timestamp.type";
        List<TopicSettings> replacing = having(queues, queue -> queue.has(key, "LogAppendTime"));
        return alter(replacing, key + "=CreateTime")
                .map(command -> named(replacing) + " replaces the timestamps of dead letters, which a redrive may"
                        + " need; run " + command);
    }

    private Optional<String> queueSize() {
        List<TopicSettings> small =
                having(queues, queue -> queue.maxMessageBytes() > 0 && queue.maxMessageBytes() < largestRecord());
        return alter(small, "max.message.bytes=" + largestDeadLetter())
                .map(command -> named(small) + " rejects large records that the sink's topics accept, and Connect"
                        + " drops such a record if it is unreadable; run " + command);
    }

    /** A higher size limit on the DLQ alone doesn't help, because the dead letter producer has a separate limit. */
    private Optional<String> requestSize(Settings sink) {
        if (queues.isEmpty()) {
            return Optional.empty();
        }
        String override = "producer.override.max.request.size";
        String configured = sink.has(override) ? sink.value(override) : sink.ofWorker("producer.max.request.size");
        long limit = configured.matches("\\d{1,10}") ? Long.parseLong(configured) : DEFAULT_REQUEST_BYTES;
        String fix = sink.mayOverride(override) ? "set " + override : Rule.ASK_OWNER + "producer.max.request.size";
        return adviseIf(
                limit + BATCH_OVERHEAD_BYTES < largestRecord(),
                "the DLQ producer rejects large records that the sink's topics accept, and Connect drops"
                        + " such a record if it is unreadable; " + fix + "=" + largestDeadLetter());
    }

    private long largestRecord() {
        return topics.stream().mapToLong(TopicSettings::maxMessageBytes).max().orElse(0);
    }

    private long largestDeadLetter() {
        return Math.min(largestRecord() + HEADER_BYTES, Integer.MAX_VALUE);
    }

    private static List<TopicSettings> having(List<TopicSettings> all, Predicate<TopicSettings> condition) {
        return all.stream().filter(condition).toList();
    }

    private static String named(List<TopicSettings> some) {
        return some.size() == 1 ? some.get(0).name() : some.size() + " topics";
    }

    /** Returns the command that changes these topics, if there are any. Kafka's script takes only one topic. */
    private static Optional<String> alter(List<TopicSettings> some, String settings) {
        String names = some.stream()
                .map(TopicSettings::name)
                .map(PrintedCommand::quoted)
                .collect(Collectors.joining(" "));
        String command = "kafka-configs.sh --bootstrap-server $KAFKA --alter --topic %s --add-config " + settings;
        return adviseIf(
                !some.isEmpty(),
                some.size() == 1
                        ? command.formatted(names)
                        : "for topic in " + names + "; do " + command.formatted("$topic") + "; done");
    }
}
