package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The edits after which a sink reads a past, or leaves records unread. They are found by comparing the offsets at which
 * both sinks would continue, so an edit stops being harmful when the operator has set the offsets.
 */
record PositionEdits(SinkOptions before, SinkOptions after) {
    private static final String GROUP = "consumer.override.group.id";
    private static final String BROKERS = "consumer.override.bootstrap.servers";
    private static final String RESET = "consumer.override.auto.offset.reset";

    /** Returns the options that choose the topics and differ. */
    List<String> optionsOfTopics() {
        return edited("topics", "topics.regex");
    }

    /** Returns the options that choose the offsets and differ. */
    List<String> optionsOfOffsets() {
        return edited(GROUP, BROKERS, RESET);
    }

    private List<String> edited(String... options) {
        return Stream.of(options)
                .filter(option -> !before.resolved(option).equals(after.resolved(option)))
                .toList();
    }

    List<HarmfulEdit> ofTopics() {
        String option = String.join(" and ", optionsOfTopics());
        List<String> added = onlyIn(after.sink(), before.sink());
        List<String> removed = onlyIn(before.sink(), after.sink());
        List<HarmfulEdit> found = new ArrayList<>();
        unread(after.sink(), added)
                .ifPresent(records -> found.add(new HarmfulEdit(
                        option, "the sink gives past events their effect at once: " + records, Section.TOPICS)));
        unread(before.sink(), removed)
                .ifPresent(records -> found.add(new HarmfulEdit(
                        option, "the sink never reads the events that still wait: " + records, Section.TOPICS)));
        if (comparesOffsetsOfOtherTopics(added, removed)) {
            found.add(Harm.OTHER_VERSIONS.of(option + ", whose offsets are the versions"));
        }
        return found;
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
        if (added.isEmpty() || !before.hasVersions() || !after.hasVersions() || !after.is("version.from", "offset")) {
            return false;
        }
        List<String> written = removed.stream()
                .flatMap(topic -> Targets.of(topic, before).stream())
                .toList();
        return !after.is("key.ignore", "true")
                && added.stream()
                        .flatMap(topic -> Targets.of(topic, after).stream())
                        .anyMatch(written::contains);
    }

    List<HarmfulEdit> ofOffsets() {
        List<String> options = optionsOfOffsets();
        Section section = options.contains(BROKERS) ? Section.KAFKA_CLUSTER : Section.GROUP;
        return movedOffsets().map(moved -> new HarmfulEdit(String.join(" and ", options), moved, section)).stream()
                .toList();
    }

    /** Says what the later sink reads again or skips in the topics that both read; empty if it does neither. */
    Optional<String> movedOffsets() {
        List<String> topics = new ArrayList<>(after.sink().topics());
        topics.retainAll(before.sink().topics());
        // A running sink commits between these reads, so any offset between its two counts as the same position.
        SinkOffsets first = before.sink().offsets();
        SinkOffsets later = after.sink().offsets();
        SinkOffsets last = before.sink().offsets();
        List<OffsetRange> again = new ArrayList<>();
        List<OffsetRange> skipped = new ArrayList<>();
        for (OffsetRange all : after.sink().reader().ranges(topics)) {
            again.add(all.notBefore(later.start(all)).before(first.start(all)));
            skipped.add(all.notBefore(last.start(all)).before(later.start(all)));
        }
        List<String> effects = new ArrayList<>();
        recordsIn(again, after.sink()).ifPresent(records -> effects.add("reads " + records + " again"));
        recordsIn(skipped, after.sink()).ifPresent(records -> effects.add("skips " + records));
        return effects.isEmpty()
                ? Optional.empty()
                : Optional.of("the sink continues at other offsets, so it " + String.join(" and ", effects));
    }
}
