package io.effectivelyonce.cli.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The compacted topic that stores a connector's decisions: {@code QUEUE.resolved}, or {@code connect-NAME.resolved}
 * while the connector has no dead letter queue. The CLI writes to no other topic.
 */
public final class DecisionTopic implements AutoCloseable {

    private static final String SUFFIX = ".resolved";

    /** This is the memory for one decision in {@link Decisions}, without its event ID and its corrected value. */
    private static final long BYTES_EACH = 600;

    private final Sink sink;
    private final String topic;
    private KafkaProducer<byte[], byte[]> producer;

    /** Kept with the producer, because finding the credentials again would call the config providers. */
    private KafkaAdmin admin;

    public DecisionTopic(Sink sink) {
        this.sink = sink;
        this.topic = ofQueue(sink).orElseGet(() -> withoutQueue(sink.name()));
    }

    private static Optional<String> ofQueue(Sink sink) {
        return DeadLetterQueue.topic(sink).map(queue -> queue + SUFFIX);
    }

    private static String withoutQueue(String name) {
        return "connect-" + name.replaceAll("[^\\w.-]", "_") + SUFFIX;
    }

    /** A renamed sink continues at the offsets and claims of its earlier names, so it keeps those decisions. */
    private static List<String> namesOf(Sink sink) {
        return Stream.concat(sink.earlierNames().stream(), Stream.of(sink.name()))
                .distinct()
                .toList();
    }

    /**
     * Reads the decisions from both topics. An error in reading {@code connect-NAME.resolved} stops no command, because
     * a sink that has never skipped a record needs no grant for that topic. It hides skips and losses, so the commands
     * that report those must say that they couldn't look.
     */
    public static Decisions read(Sink sink) {
        Set<String> existing = sink.admin().topics();
        Map<String, Decision> byKey = new LinkedHashMap<>();

        List<String> skipsReadErrors = new ArrayList<>();
        for (String name : namesOf(sink)) {
            if (existing.contains(withoutQueue(name)) || (ofQueue(sink).isEmpty() && name.equals(sink.name()))) {
                readIfExists(sink, withoutQueue(name), existing, byKey).ifPresent(skipsReadErrors::add);
            }
        }
        Optional<String> skipsReadError = skipsReadErrors.stream().findFirst();
        skipsReadError.ifPresent(sink.cluster().report()::warn);
        Optional<String> readError = ofQueue(sink).flatMap(topic -> readIfExists(sink, topic, existing, byKey));
        return new Decisions(byKey.values(), readError, skipsReadError);
    }

    /** Kafka doesn't list a topic that the principal may not describe, so such a topic counts as unreadable. */
    private static Optional<String> readIfExists(
            Sink sink, String topic, Set<String> existing, Map<String, Decision> byKey) {
        if (existing.contains(topic)) {
            return read(sink, topic, byKey);
        }
        return sink.admin().mayDescribe(topic) ? Optional.empty() : Optional.of(forbidden(sink, topic));
    }

    /** Adds the topic's decisions to the map, and returns the error if some of them can't be read. */
    private static Optional<String> read(Sink sink, String topic, Map<String, Decision> byKey) {
        List<RecordPosition> unreadable = new ArrayList<>();
        Map<String, Decision> found = new LinkedHashMap<>();
        MemoryLimit limit = new MemoryLimit("the decisions in " + topic, "");
        DecisionFormat format = new DecisionFormat();
        List<String> names = namesOf(sink);
        List<OffsetRange> ranges;
        try {
            ranges = sink.reader().ranges(List.of(topic));
            sink.reader().forEach(ranges, record -> {
                // A later record of a key replaces the decision or withdraws it, and takes the later place.
                Optional.ofNullable(found.remove(Texts.of(record.key()))).ifPresent(old -> limit.add(-bytesOf(old)));
                try {
                    format.parse(record, names).ifPresent(each -> {
                        limit.add(bytesOf(each));
                        found.put(each.key(), each);
                    });
                } catch (IllegalArgumentException e) {
                    unreadable.add(RecordPosition.of(record));
                }
            });
        } catch (AuthorizationException e) {
            return Optional.of(forbidden(sink, topic));
        }
        // Offsets order the decisions without relying on any clock, but only within one partition.
        Stream<Decision> ordered = found.values().stream();
        (ranges.size() > 1 ? ordered.sorted(Comparator.comparing(Decision::at)) : ordered)
                .forEach(decision -> byKey.put(decision.key(), decision));
        return unreadable.stream()
                .findFirst()
                .map(position ->
                        "the decision at " + position + " has an unknown format; use the newest version of the CLI");
    }

    private static long bytesOf(Decision decision) {
        return BYTES_EACH
                + decision.eventId().orElse("").length()
                + decision.value().map(value -> value.length).orElse(0);
    }

    private static String forbidden(Sink sink, String topic) {
        return "the decisions in " + topic
                + " can't be read; grant Describe and Read on that topic to the principal in "
                + sink.consumerSettings().origin();
    }

    /**
     * Creates the topic and the producer. Call this before changing a sink, so that a missing permission fails while
     * nothing is changed.
     */
    public void prepare() {
        if (producer == null) {
            ClientSettings login = sink.cluster().logins().producer(sink.connector());
            admin = sink.cluster().admin(login);
            admin.createCompacted(topic);
            Map<String, Object> settings = new HashMap<>(login.properties());
            settings.put("linger.ms", 0);
            settings.put("max.request.size", 2 * ConfigFiles.MAX_BYTES);
            producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        }
    }

    /** Returns once Kafka has acknowledged all of the decisions. */
    public void write(List<Decision> decisions) {
        send(decisions.stream()
                .map(decision -> DecisionFormat.record(topic, sink.name(), decision))
                .toList());
    }

    /** Removes a decision that could not be carried out. */
    public void withdraw(Decision decision) {
        send(List.of(new ProducerRecord<>(topic, decision.key().getBytes(UTF_8), null)));
    }

    private void send(List<ProducerRecord<byte[], byte[]>> records) {
        prepare();
        String grant = "Write on topic " + topic;
        try {
            records.stream().map(producer::send).toList().forEach(sent -> admin.result(sent, grant));
        } catch (KafkaException e) {
            throw admin.explain(e, grant);
        }
    }

    @Override
    public String toString() {
        return topic;
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close();
        }
    }
}
