package io.effectivelyonce.cli.outbox;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Determines the topics to which a connector's outbox router sends rows, and the headers that identify the row in each
 * record.
 */
public record OutboxTopics(Connector connector, Map<String, String> router, Cluster cluster) {
    public static final String QUARANTINE_PAGE = "docs/runbook/dead-letters.md#quarantined-outbox-rows";

    private static final Pattern GROUP = Pattern.compile("\\$(\\d+|\\{\\w+})");

    public OutboxTopics(Connector connector, Cluster cluster) {
        this(connector, cluster.worker().resolve(connector.outboxRouter().orElse(Map.of())), cluster);
    }

    /** The outcomes of an outbox row, in the words that every subcommand prints. */
    public enum RowOutcome {
        WAITING,
        NOT_DUE,
        PUBLISHED,
        QUARANTINED,
        /** The polling source has set the row as published, but no record of the row was found. */
        MARKED,
        /** Debezium has read past the row, but no record of the row was found. */
        MISSING,
        NOT_PENDING,
        CANNOT_KNOW
    }

    /**
     * Returns the topics to which Connect has seen the connector write, and those that the router's options name
     * literally.
     */
    public Set<String> names() {
        Set<String> topics = new TreeSet<>(List.of(RawOptions.text(router, "route.topic.replacement"), quarantine()));
        topics.removeIf(topic -> topic.isEmpty() || topic.contains("$"));
        // A file often describes a deployed connector, with the operator's own database credentials.
        if (connector.isDeployed()
                || cluster.deployed().stream().map(Connector::name).anyMatch(connector.name()::equals)) {
            try {
                topics.addAll(cluster.connect().topics(connector.name()));
            } catch (CommandException e) {
                String known = ", so only " + topics + " are known";
                cluster.report().warn("Connect doesn't report the topics of " + connector + known);
            }
        }
        return topics;
    }

    /**
     * Returns whether the connector has an outbox router whose names of topics have this form. A name without any fixed
     * text would fit every topic, so it fits none here.
     */
    public static boolean mayRouteTo(Connector source, String topic) {
        return source.outboxRouter()
                .map(options -> options.getOrDefault("route.topic.replacement", "outbox.event.${routedByValue}"))
                .map(name -> List.of(GROUP.split(name, -1)))
                .filter(parts -> !String.join("", parts).isEmpty())
                .map(parts -> parts.stream().map(Pattern::quote).collect(Collectors.joining(".+")))
                .filter(topic::matches)
                .isPresent();
    }

    /** Returns the topic for invalid rows, or an empty string if the router has none. */
    public String quarantine() {
        return RawOptions.text(router, "quarantine.topic");
    }

    /**
     * Returns the event ID of the row behind a record, also in the quarantine topic. It removes the quotes that
     * JsonConverter puts around headers.
     */
    public Optional<String> idOf(ConsumerRecord<byte[], byte[]> record) {
        return Texts.header(record, "outbox.fault.event.id")
                .or(() -> Texts.header(record, router.getOrDefault("event.id.header", "id")))
                .map(text -> text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                        ? text.substring(1, text.length() - 1)
                        : text)
                .map(EventSearch::canonical);
    }

    /** Returns the reason for which the router sent a record to the quarantine topic; empty for any other record. */
    public static Optional<String> problemOf(ConsumerRecord<byte[], byte[]> record) {
        return Texts.header(record, "outbox.fault.reason");
    }
}
