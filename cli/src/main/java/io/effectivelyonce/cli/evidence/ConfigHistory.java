package io.effectivelyonce.cli.evidence;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.edits.OptionEdits;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.Finding;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * A sink's previous configurations, as far as the workers' config topic still retains them. They are the only evidence
 * that a record without a claim was filtered, or that a delivery table is older than its rows.
 *
 * <p>A {@link Finding} says what the sink's target shows of a record. The sink has <em>committed past</em> a record if
 * its committed offset is above the record's. An edit is <em>harmful</em> if one of the sink's rules for changed
 * options reports it, for example a change of the version source.
 */
final class ConfigHistory {
    /** Tasks may go on for this long with a configuration that was replaced. */
    private static final Duration RESTART = Duration.ofMinutes(10);

    /** With these findings, today's configuration would write a record, and the target shows nothing of it. */
    static final Set<Finding> UNWRITTEN = Set.of(
            Finding.NOT_APPLIED, Finding.UNCOVERED, Finding.ABSENT, Finding.ABSENT_OR_DELETED, Finding.REPLACEABLE);

    /** The key is the time at which the configuration was replaced. */
    private final NavigableMap<Long, Sink> replaced = new TreeMap<>();

    /** The differences of each of these configurations from today's, which are found at their first use. */
    private final Map<Long, OptionEdits> edits = new HashMap<>();

    /** The sink with today's configuration. It is null only in a history that wasn't read, and so has no entries. */
    private Sink present;

    /** Is false if the config topic can't be read, or has no configuration of this connector. */
    private boolean isKnown = true;

    /** Since when the options {@code delivery.*} have been today's; {@code Long.MAX_VALUE} if that is unknown. */
    private long deliveryTableSince = Long.MAX_VALUE;

    /** Says why the config topic can't be read. */
    private Optional<String> warning = Optional.empty();

    /**
     * Returns an empty history if the config topic can't be read, because without a history the verdicts only become
     * more cautious.
     */
    static ConfigHistory read(Sink sink) {
        List<ConsumerRecord<byte[], byte[]>> stored = new ArrayList<>();
        String key = "connector-" + sink.name();
        try {
            List<String> topic = sink.worker().configTopic().stream().toList();
            if (topic.isEmpty()) {
                return sink.worker().isStandalone()
                        ? unreadable(sink, "a standalone worker has none", "look at earlier versions of its file")
                        : unreadable(sink, "its name is unknown", "specify the worker's properties in --worker-config");
            }
            Cluster cluster = sink.cluster();
            TopicReader reader = cluster.reader(
                    cluster.firstThatMayRead(topic, List.of(sink::consumerSettings, cluster.logins()::worker)));
            MemoryLimit limit = new MemoryLimit("the earlier configurations of " + sink.name(), "");
            reader.forEach(reader.ranges(topic), record -> {
                if (key.equals(Texts.of(record.key())) && record.value() != null) {
                    // Each configuration is parsed, and becomes a sink.
                    limit.add(20L * RecordPosition.bytesOf(record));
                    stored.add(record);
                }
            });
            return of(stored, sink);
        } catch (IOException | CommandException | KafkaException e) {
            return unreadable(
                    sink,
                    e.getClass().getSimpleName(),
                    "rerun with the worker's credentials, or with more heap for a very long history");
        }
    }

    private static ConfigHistory unreadable(Sink sink, String cause, String fix) {
        ConfigHistory empty = new ConfigHistory();
        String text = "the workers' config topic can't be read (" + cause
                + "), so it is unknown whether an earlier configuration of " + sink.name()
                + " filtered a record; " + fix;
        empty.isKnown = false;
        empty.present = sink;
        empty.warning = Optional.of(text);
        return empty;
    }

    /** @param stored the connector's records in the config topic, the oldest first; the last one is today's */
    private static ConfigHistory of(List<ConsumerRecord<byte[], byte[]>> stored, Sink sink) throws IOException {
        ConfigHistory history = new ConfigHistory();
        history.present = sink;
        // A topic that lacks even the present configuration is that of other workers.
        history.isKnown = !stored.isEmpty();
        Map<String, String> today =
                ConfigFiles.under("delivery.", sink.connector().config());
        for (int i = 0; i < stored.size(); i++) {
            Map<String, String> options = ConfigFiles.options(
                    new ObjectMapper().readTree(stored.get(i).value()).path("properties"));
            // The first configuration has replaced none, so it was in force at once.
            long inForce = stored.get(i).timestamp() + (i == 0 ? 0 : RESTART.toMillis());
            boolean hasTodaysTable = ConfigFiles.under("delivery.", options).equals(today);
            // The time is the beginning of the last unbroken series of configurations with today's delivery options.
            history.deliveryTableSince =
                    hasTodaysTable ? Math.min(history.deliveryTableSince, inForce) : Long.MAX_VALUE;
            if (i + 1 < stored.size()) {
                long end = stored.get(i + 1).timestamp();
                sink.cluster()
                        .asSink(new Connector(options, Optional.empty()))
                        .ifPresent(earlier -> history.replaced.put(end, earlier));
            }
        }
        return history;
    }

    /** Returns when the last configuration was replaced that had set the option to another value. */
    Optional<Instant> lastReplaced(String option, String today) {
        // An option that was not set is read as an empty text.
        List<String> unsetOrSame = List.of("", today.strip());
        return replaced.descendingMap().entrySet().stream()
                .filter(then ->
                        !unsetOrSame.contains(then.getValue().connector().written(option)))
                .map(then -> Instant.ofEpochMilli(then.getKey()))
                .findFirst();
    }

    /**
     * Returns a line for each harmful edit between today's configuration and one that can have read a record with this
     * timestamp, or empty if the history is unknown.
     */
    Optional<List<String>> editsSince(long timestamp) {
        Map<String, Instant> lastInForce = new LinkedHashMap<>();
        for (long end : replaced.tailMap(timestamp).keySet()) {
            editsAt(end).lines().forEach(line -> lastInForce.put(line, Instant.ofEpochMilli(end)));
        }
        List<String> lines = lastInForce.entrySet().stream()
                .map(each -> "at " + each.getValue() + ", " + each.getKey())
                .toList();
        return isKnown ? Optional.of(lines) : Optional.empty();
    }

    /** Returns whether a record with this timestamp can have been read while the versions had another source. */
    boolean hadOtherVersions(long timestamp) {
        return replaced.tailMap(timestamp).keySet().stream()
                .anyMatch(end -> editsAt(end).changeVersions());
    }

    /** Returns the edits between the configuration that was replaced at this time and today's. */
    private OptionEdits editsAt(long end) {
        return edits.computeIfAbsent(end, absent -> new OptionEdits(replaced.get(end), present));
    }

    /**
     * Most principals can't read the config topic, so this warns only if the history matters, that is, if the sink has
     * committed past a record without an effect.
     *
     * @param finding what the target shows of a record that the sink has committed past
     */
    void warnIfUnreadable(Finding finding) {
        if (UNWRITTEN.contains(finding)) {
            warning.ifPresent(text -> present.cluster().report().warn(text));
        }
    }

    /**
     * Returns what the earlier configurations say about a record that the sink has committed past, if the target lacks
     * its effect.
     */
    Optional<Judgement> judge(InspectedRecord record, SinkOffsets offsets) {
        if (RecordPosition.isRestamped(record.raw())) {
            // The timestamp may be the dead letter queue's, which doesn't show which configuration was in force.
            return Optional.empty();
        }
        Finding finding = record.evidence().finding();
        if (UNWRITTEN.contains(finding) && filtered(record.raw())) {
            return Judgement.is(RecordState.FILTERED, "the configuration at the time excluded it");
        }
        // UNCOVERED means that all rows of the delivery table are newer than the record.
        // That is a contradiction only with the reset to the earliest offset, because a sink that begins at the end of
        // its topics skips the records that arrive while it starts.
        if (finding == Finding.UNCOVERED
                && offsets.reset().equals(SinkOffsets.EARLIEST)
                && record.raw().timestamp() > deliveryTableSince) {
            String contradiction =
                    ", but the sink had the table by then; it was read but not applied, or rows were lost";
            return Optional.of(Judgement.cannotKnow(record.evidence().reason() + contradiction, Judgement.Gap.MISSING));
        }
        return Optional.empty();
    }

    /** Returns whether an earlier configuration was in force at the record's timestamp, and filters the record out. */
    private boolean filtered(ConsumerRecord<byte[], byte[]> raw) {
        Map.Entry<Long, Sink> then = replaced.higherEntry(raw.timestamp());
        try {
            // A record that a transform drops is decoded as empty, and counts as filtered.
            return then != null
                    && then.getValue()
                            .records()
                            .decode(raw)
                            .map(then.getValue().inspector()::filters)
                            .orElse(true);
        } catch (CommandException | RecordException e) {
            return false;
        }
    }
}
