package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/**
 * Detects when all events are processed: every row of both outboxes is on its topic, and every sink has committed the
 * offset after the last record.
 */
public final class QuiescenceDetector {
    private static final String OUTBOX = "select %s from outbox where aggregatetype = '%s'";
    private static final String EMAIL_OUTBOX = "select id::text from email_outbox";
    /** The id and version of the order that was changed last. */
    private static final String LAST_ORDER =
            "select aggregateid || ' ' || version from outbox where aggregatetype = 'order' order by id desc limit 1";

    private final ObjectMapper json = new ObjectMapper();
    private final Admin admin;
    private final TopicWatch watch;
    private final Database shop;
    private final String eventId;
    private final Database business;

    QuiescenceDetector(Admin admin, TopicWatch watch, Pipeline pipeline) {
        this.admin = admin;
        this.watch = watch;
        this.shop = pipeline.shop();
        this.eventId = pipeline.shopDatabase().eventId();
        this.business = pipeline.business();
    }

    /** A server didn't answer. */
    private static final class UnansweredException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        UnansweredException(String question, Throwable cause) {
            super(question + ": " + cause, cause);
        }
    }

    /**
     * What is still in progress before and after these sinks; empty if all events are processed. A server that doesn't
     * answer counts as still in progress.
     */
    public List<String> pending(Collection<Sink> sinks) {
        try {
            return look(sinks);
        } catch (UnansweredException e) {
            return List.of(e.getMessage());
        }
    }

    /**
     * Checks the stages in the order in which events pass them. Otherwise an earlier stage could still cause work in a
     * stage that was already checked.
     */
    private List<String> look(Collection<Sink> sinks) {
        List<String> pending = new ArrayList<>();
        for (Topic topic : List.of(Topic.ORDERS, Topic.PRODUCTS)) {
            addMissing(pending, topic, shop, OUTBOX.formatted(eventId, topic.aggregate()));
        }
        if (pending.isEmpty() && sinks.stream().anyMatch(sink -> sink.topic().equals(TopicWatch.CHANGED_ORDERS))) {
            addMissingChange(pending);
        }
        if (pending.isEmpty()) {
            sinks.stream().filter(sink -> !readsEmails(sink)).forEach(sink -> addLag(pending, sink));
        }
        if (pending.isEmpty()) {
            addMissing(pending, Topic.EMAILS, business, EMAIL_OUTBOX);
        }
        if (pending.isEmpty()) {
            sinks.stream().filter(QuiescenceDetector::readsEmails).forEach(sink -> addLag(pending, sink));
        }
        if (pending.isEmpty()) {
            addUnread(pending);
        }
        return pending;
    }

    /** Whether a sink reads records that only result from the work of the other sinks. */
    private static boolean readsEmails(Sink sink) {
        return sink.topic().equals(Topic.EMAILS.title());
    }

    /** Whether every event of the shop for this topic was published. */
    public boolean hasArrived(Topic topic) {
        List<String> pending = new ArrayList<>();
        addMissing(pending, topic, shop, OUTBOX.formatted(eventId, topic.aggregate()));
        return pending.isEmpty();
    }

    private void addMissing(List<String> pending, Topic topic, Database database, String outbox) {
        Set<String> missing = new HashSet<>(rows(database, outbox));
        int all = missing.size();
        for (ConsumerRecord<String, String> record : watch.records(topic.title())) {
            EventHeaders.find(record, "id").ifPresent(missing::remove);
        }
        if (!missing.isEmpty()) {
            pending.add((all - missing.size()) + " of " + all + " events are on " + topic.title());
        }
    }

    /** The source publishes changes in order, so once the last one is there, all are. */
    private void addMissingChange(List<String> pending) {
        for (String last : rows(shop, LAST_ORDER)) {
            String[] order = last.split(" ", -1);
            if (watch.records(TopicWatch.CHANGED_ORDERS).stream()
                    .filter(record -> record.key().contains(order[0]))
                    .noneMatch(record -> version(record).equals(order[1]))) {
                pending.add("the last change of " + order[0] + " is not on " + TopicWatch.CHANGED_ORDERS);
            }
        }
    }

    private String version(ConsumerRecord<String, String> record) {
        try {
            return json.readTree(record.value()).at("/payload/after/version").asText();
        } catch (IOException e) {
            throw new UncheckedIOException("A change of an order is not valid JSON", e);
        }
    }

    private static List<String> rows(Database database, String query) {
        try {
            return database.rows(query);
        } catch (SQLException e) {
            throw new UnansweredException("An outbox can't be read", e);
        }
    }

    private void addLag(List<String> pending, Sink sink) {
        Map<TopicPartition, Long> committed = committed(sink);
        watch.ends(sink.topic()).forEach((partition, end) -> {
            Long at = committed.get(partition);
            if (at == null || at < end) {
                pending.add(sink.name() + " has committed " + (at == null ? "nothing" : at) + " of " + end + " on "
                        + partition);
            }
        });
    }

    /** Whether a sink has committed these offsets, or later ones. */
    public boolean hasPassed(Sink sink, Map<TopicPartition, Long> offsets) {
        try {
            Map<TopicPartition, Long> committed = committed(sink);
            return offsets.entrySet().stream()
                    .allMatch(each -> committed.getOrDefault(each.getKey(), 0L) >= each.getValue());
        } catch (UnansweredException e) {
            return false;
        }
    }

    /** The offsets that a sink has committed. */
    public Map<TopicPartition, Long> committed(Sink sink) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        await(admin.listConsumerGroupOffsets(sink.group()).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        committed.put(partition, offset.offset());
                    }
                });
        return committed;
    }

    /** The end offset of each partition, including transaction markers. */
    public Map<TopicPartition, Long> logEnds(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        await(admin.listOffsets(latest).all()).forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    private void addUnread(List<String> pending) {
        Map<TopicPartition, Long> positions = watch.positions();
        logEnds(positions.keySet()).forEach((partition, end) -> {
            if (positions.get(partition) < end) {
                pending.add(partition + " is read up to " + positions.get(partition) + " of " + end);
            }
        });
    }

    private static <T> T await(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new UnansweredException("The broker doesn't answer", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the broker", e);
        }
    }
}
