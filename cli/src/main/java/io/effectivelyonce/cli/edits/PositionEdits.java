package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the edits that would make a sink reread or skip records. It compares the offsets at which the two
 * configurations would resume, so an edit is no longer harmful once the operator has set the offsets.
 */
record PositionEdits(Sink before, Sink after) {

    private static final String BROKERS = "consumer.override.bootstrap.servers";
    private static final String RESET = "consumer.override.auto.offset.reset";

    /** Returns the options that choose the topics and differ. */
    List<String> optionsOfTopics() {
        return before.differences(after, List.of("topics", "topics.regex"));
    }

    /** Returns the options that choose the offsets and differ. */
    List<String> optionsOfOffsets() {
        return before.differences(after, List.of(Connector.GROUP, BROKERS, RESET));
    }

    List<HarmfulEdit> ofTopics() {
        List<String> options = optionsOfTopics();
        List<String> added = onlyIn(after, before);
        List<String> removed = onlyIn(before, after);
        List<HarmfulEdit> found = new ArrayList<>();
        unread(after, added)
                .ifPresent(records -> found.add(new HarmfulEdit(
                        options, "the sink immediately applies past events: " + records, Section.TOPICS)));
        unread(before, removed)
                .ifPresent(records -> found.add(new HarmfulEdit(
                        options, "the sink never reads the events that still wait: " + records, Section.TOPICS)));
        if (comparesOffsetsOfOtherTopics(added, removed)) {
            found.add(HarmfulEdit.of(Harm.OTHER_VERSIONS, options, ", whose offsets are the versions"));
        }
        return found.isEmpty() ? uncheckedIfTopicsAreHidden(options) : found;
    }

    private List<HarmfulEdit> uncheckedIfTopicsAreHidden(List<String> options) {
        String reason =
                "Kafka hides the topics of a pattern that your principal may not describe; leave out --command-config";
        return before.mayHaveHiddenTopics() || after.mayHaveHiddenTopics()
                ? List.of(HarmfulEdit.unchecked(options, reason))
                : List.of();
    }

    private static List<String> onlyIn(Sink sink, Sink other) {
        List<String> topics = new ArrayList<>(sink.topics());
        topics.removeAll(other.topics());
        return topics;
    }

    /** Describes the records of these topics that the sink has yet to read; empty if there are none. */
    private static Optional<String> unread(Sink sink, List<String> topics) {
        SinkOffsets offsets = sink.offsets();
        return recordsIn(
                sink.reader().ranges(topics).stream()
                        .map(all -> all.notBefore(offsets.start(all)))
                        .toList(),
                sink);
    }

    /** The ranges are read, because they may hold only the markers that end transactions, which no sink commits. */
    private static Optional<String> recordsIn(List<OffsetRange> ranges, Sink sink) {
        List<OffsetRange> filled =
                ranges.stream().filter(range -> range.size() > 0).toList();
        List<OffsetRange> withRecords = sink.reader().firstOfEach(filled).stream()
                .flatMap(first -> filled.stream().filter(range -> range.contains(RecordPosition.of(first))))
                .toList();
        return withRecords.isEmpty() ? Optional.empty() : Optional.of(describe(withRecords));
    }

    private static String describe(List<OffsetRange> ranges) {
        long records = ranges.stream().mapToLong(OffsetRange::size).sum();
        List<String> topics = ranges.stream()
                .map(range -> range.partition().topic())
                .distinct()
                .sorted()
                .toList();
        return (records == 1 ? "1 record" : "up to " + records + " records") + " of " + topics.get(0)
                + (topics.size() == 1 ? "" : " and " + (topics.size() - 1) + " more");
    }

    private boolean comparesOffsetsOfOtherTopics(List<String> added, List<String> removed) {
        if (added.isEmpty()
                || !before.traits().hasVersions()
                || !after.traits().versionSource().equals(Optional.of("offset"))) {
            return false;
        }
        List<String> written = removed.stream()
                .flatMap(topic -> Targets.of(topic, before).stream())
                .toList();
        return !after.settings().is("key.ignore", "true")
                && added.stream()
                        .flatMap(topic -> Targets.of(topic, after).stream())
                        .anyMatch(written::contains);
    }

    List<HarmfulEdit> ofOffsets() {
        List<String> options = optionsOfOffsets();
        if (options.contains(BROKERS) && after.cluster().logins().replacesAddresses()) {
            String reason = "your own Kafka address replaces that of both sinks; leave out --command-config";
            return List.of(HarmfulEdit.unchecked(options, reason));
        }
        Section section = options.contains(BROKERS) ? Section.KAFKA_CLUSTER : Section.GROUP;
        return movedOffsets()
                .map(moved -> List.of(new HarmfulEdit(options, moved, section)))
                .orElseGet(() -> uncheckedIfTopicsAreHidden(options));
    }

    /** Says what the later sink reads again or skips in the topics that both read; empty if it does neither. */
    Optional<String> movedOffsets() {
        List<String> topics = new ArrayList<>(after.topics());
        topics.retainAll(before.topics());
        // A running sink commits between these reads, so any offset between its two counts as the same position.
        SinkOffsets first = before.offsets();
        SinkOffsets later = after.offsets();
        SinkOffsets last = before.offsets();
        List<OffsetRange> again = new ArrayList<>();
        List<OffsetRange> skipped = new ArrayList<>();
        for (OffsetRange all : after.reader().ranges(topics)) {
            again.add(all.notBefore(later.start(all)).before(first.start(all)));
            skipped.add(all.notBefore(last.start(all)).before(later.start(all)));
        }
        List<String> effects = new ArrayList<>();
        recordsIn(again, after).ifPresent(records -> effects.add("reads " + records + " again"));
        recordsIn(skipped, after).ifPresent(records -> effects.add("skips " + records));
        return effects.isEmpty()
                ? Optional.empty()
                : Optional.of("the sink continues at other offsets, so it " + String.join(" and ", effects));
    }
}
