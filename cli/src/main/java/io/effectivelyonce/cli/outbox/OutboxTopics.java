package io.effectivelyonce.cli.outbox;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The topics to which an outbox router sends rows, and how their records name the row. */
public record OutboxTopics(Connector connector, Map<String, String> router, Cluster cluster) {

    /** What has become of an outbox row, in the words that every command prints. */
    public enum RowOutcome {
        WAITING,
        NOT_DUE,
        PUBLISHED,
        QUARANTINED,
        /** It is marked as published, and no record of it was found. */
        MARKED,
        /** Debezium has passed it, and no record of it was found. */
        MISSING,
        NOT_PENDING,
        CANNOT_KNOW
    }

    /** The topics that Connect has seen the connector write to, and those that the transform names. */
    public Set<String> names() {
        Set<String> topics = Stream.of("route.topic.replacement", "quarantine.topic")
                .flatMap(option -> Stream.ofNullable(router.get(option)))
                .filter(topic -> !topic.isBlank() && !topic.contains("$"))
                .collect(Collectors.toCollection(TreeSet::new));
        if (connector.status().isPresent()) {
            try {
                topics.addAll(cluster.connect().topics(connector.name()));
            } catch (CommandException e) {
                cluster.report()
                        .note("Connect doesn't tell the topics of " + connector + ", so only " + topics
                                + " are known.");
            }
        }
        return topics;
    }

    /** The id of the row that a record was made of, also in the quarantine. JsonConverter writes headers in quotes. */
    public Optional<String> idOf(ConsumerRecord<byte[], byte[]> record) {
        return Texts.header(record, "outbox.fault.event.id")
                .or(() -> Texts.header(record, router.getOrDefault("event.id.header", "id")))
                .map(text -> text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                        ? text.substring(1, text.length() - 1)
                        : text)
                .map(EventSearch::canonical);
    }

    /** Why a record is in the quarantine; empty if it isn't. */
    public static Optional<String> faultOf(ConsumerRecord<byte[], byte[]> record) {
        return Texts.header(record, "outbox.fault.reason");
    }
}
