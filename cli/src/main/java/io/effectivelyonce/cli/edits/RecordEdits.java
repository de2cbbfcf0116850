package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.RecordInspector;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.Section;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks the edits that are usually harmless, and whose harm only real records can reveal: changes to converters, to
 * transforms and to the address of the sink's server. The edits are tested on the latest records of each partition.
 * Each {@code optionsOf…} method returns the edited options of one kind. The caller invokes the matching {@code of…}
 * method, which returns the harmful edits, only if there are such options.
 *
 * <p>A server <em>knows</em> a record if it has the record's event ID or version, or a newer version. If the records
 * can't prove an edit harmless, it is also returned, as <em>unchecked</em>.
 *
 * @param before the sink with its configuration before the edit
 * @param after the sink with the edited configuration
 */
record RecordEdits(Sink before, Sink after) {
    private static final int OFFSETS_PER_PARTITION = 20;

    /** Matches the options of converters, transforms and predicates. Group 1 is the option without its suffix. */
    private static final String DECODING = "((?:key|value|header)\\.converter|transforms|predicates)(\\..*)?";

    /** Returns the converters, transforms and predicates that have an edited option. */
    List<String> optionsOfDecoding() {
        List<String> options = new ArrayList<>(before.connector().config().keySet());
        options.addAll(after.connector().config().keySet());
        options.removeIf(option -> !option.matches(DECODING));
        return before.differences(after, options).stream()
                .map(option -> option.replaceFirst(DECODING, "$1"))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the edits that give a record another event ID, key or version.
     *
     * @param given records that the operator has supplied, which are tried too
     */
    List<HarmfulEdit> ofDecoding(List<ConsumerRecord<byte[], byte[]>> given) {
        boolean writesRowsOrDocuments = bothWriteRowsOrDocuments();
        if (!before.traits().comparesIds() && !writesRowsOrDocuments) {
            return List.of();
        }
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>(given);
        records.addAll(lastBefore(OffsetRange::until));
        List<HarmfulEdit> found = new ArrayList<>();
        if (before.traits().comparesIds() && after.traits().comparesIds()) {
            found.addAll(compare(Harm.OTHER_IDS, "event ID", records, RecordInspector::id));
        }
        // A write also includes its table or index, so renaming the target would make every key look changed.
        if (writesRowsOrDocuments && keepsTablesOrIndexes()) {
            String part = before.writesIndex() ? "document ID or index" : "key or table";
            found.addAll(compare(Harm.OTHER_KEY, part, records, ofWrites(WriteSet::touches)));
        }
        if (before.traits().hasVersions() && after.traits().hasVersions()) {
            found.addAll(compare(Harm.OTHER_VERSIONS, "version", records, ofWrites(WriteSet::version)));
        }
        return found.stream().distinct().toList();
    }

    /** Only such sinks have options that name a table or an index for a topic. */
    private boolean bothWriteRowsOrDocuments() {
        return Targets.areNamedBy(before, after);
    }

    /** Returns whether those options are known to give each topic the same table or index as before. */
    private boolean keepsTablesOrIndexes() {
        return !Targets.differ(before, after);
    }

    /**
     * Reads one part of what a sink makes of a record, such as its event ID. It is empty if the sink filters or rejects
     * the record.
     */
    private interface Reading extends BiFunction<RecordInspector, ConsumerRecord<byte[], byte[]>, Optional<?>> {
        default boolean acceptsAny(Sink sink, List<ConsumerRecord<byte[], byte[]>> records) {
            return records.stream()
                    .anyMatch(record -> apply(sink.records(), record).isPresent());
        }
    }

    private static Reading ofWrites(Function<WriteSet, ?> part) {
        return (sink, record) -> sink.writeSet(record).map(part);
    }

    /**
     * Returns the edit if a record gets another reading, or that it is unchecked if no record can be compared. A record
     * that one of the sinks filters or rejects has nothing to compare.
     */
    private List<HarmfulEdit> compare(
            Harm harm, String part, List<ConsumerRecord<byte[], byte[]>> records, Reading reading) {
        boolean compared = false;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Optional<?> earlier = reading.apply(before.records(), record);
            Optional<?> later = reading.apply(after.records(), record);
            compared |= earlier.isPresent() && later.isPresent();
            if (earlier.isPresent() && later.isPresent() && !earlier.equals(later)) {
                String evidence = ", by which " + RecordPosition.of(record) + " gets another " + part;
                return List.of(HarmfulEdit.of(harm, optionsOfDecoding(), evidence));
            }
        }
        return compared || repairsNewSink(records, reading)
                ? List.of()
                : uncheckedIfUsed(
                        optionsOfDecoding(),
                        "no recent record is accepted both before and after it; supply one with --value-file");
    }

    /**
     * Returns whether the edit only repairs a sink that has never accepted a record. A sink that was deployed with the
     * wrong converter has written nothing, and no record would suit both converters. The topics' first records
     * distinguish this case from a sink whose producer has changed its format.
     */
    private boolean repairsNewSink(List<ConsumerRecord<byte[], byte[]>> recent, Reading reading) {
        return reading.acceptsAny(after, recent)
                && !reading.acceptsAny(before, recent)
                && !before.mayHaveHiddenTopics()
                && before.ranges().stream().allMatch(partition -> partition.from() == 0)
                && !reading.acceptsAny(before, firstRecords());
    }

    /** Returns that the edit can't be checked, or nothing if the sink's topics have never had a record. */
    private List<HarmfulEdit> uncheckedIfUsed(List<String> options, String reason) {
        boolean mayHaveWritten =
                before.mayHaveHiddenTopics() || before.ranges().stream().anyMatch(partition -> partition.until() > 0);
        return mayHaveWritten ? List.of(HarmfulEdit.unchecked(options, reason)) : List.of();
    }

    /** Returns the options that name another host or schema, if the server shows which events it has. */
    List<String> optionsOfServer() {
        boolean showsEvents = Stream.of(before, after)
                .allMatch(sink -> sink.writesIndex() || sink.traits().idTable().isPresent());
        boolean isSame = before.traits().address().equals(after.traits().address());
        return showsEvents && !isSame
                ? before.differences(after, before.traits().addressOptions())
                : List.of();
    }

    /**
     * Returns the edit if the new address lacks the sink's latest events. Another name of the same server, a pooler and
     * a promoted standby all have the events that the sink has committed past. A backup has only the older ones, which
     * can be all those of a quiet partition.
     */
    List<HarmfulEdit> ofServer() {
        SinkOffsets offsets = before.offsets();
        // The start is the offset at which the sink would continue.
        List<ConsumerRecord<byte[], byte[]>> committed = lastBefore(offsets::start);
        List<InspectedRecord> onNew =
                committed.isEmpty() ? List.of() : after.records().lookUp(committed);
        Set<RecordPosition> knownToNew = knownAmong(onNew);
        boolean newServerKnowsAll = !committed.isEmpty() && knownToNew.size() == committed.size();
        if (newServerKnowsAll) {
            return List.of();
        }
        Optional<Set<RecordPosition>> knownToOld = queryOldServer(committed);
        if (committed.isEmpty()) {
            return uncheckedWithoutEffects();
        }
        if (knownToOld.isEmpty()) {
            return withoutOldServer(onNew, knownToNew);
        }
        return compareServers(knownToOld.get(), knownToNew);
    }

    /** Returns the records that the old server knows, or empty if it doesn't answer, as after a failover. */
    private Optional<Set<RecordPosition>> queryOldServer(List<ConsumerRecord<byte[], byte[]>> records) {
        return before.check(
                "the old server",
                () -> Optional.of(knownAmong(before.records().lookUp(records))),
                /* fallback= */ Optional.empty());
    }

    /** The old server doesn't answer, and is assumed to have had the events. */
    private List<HarmfulEdit> withoutOldServer(List<InspectedRecord> onNew, Set<RecordPosition> knownToNew) {
        if (knownToNew.isEmpty()) {
            return otherServer();
        }
        return knowsEndOfEachPartition(onNew)
                ? List.of()
                : uncheckedServer("the old server doesn't respond, and the new one doesn't show the latest event of"
                        + " each partition");
    }

    private List<HarmfulEdit> compareServers(Set<RecordPosition> knownToOld, Set<RecordPosition> knownToNew) {
        if (knownToNew.isEmpty()) {
            return knownToOld.isEmpty() ? uncheckedWithoutEffects() : otherServer();
        }
        long lacking =
                knownToOld.stream().filter(each -> !knownToNew.contains(each)).count();
        String consequence = "the new address lacks " + lacking + " of the sink's latest events, as a backup or a"
                + " lagging standby does, so they are missing there, or can be applied a second time";
        return lacking == 0 ? List.of() : List.of(new HarmfulEdit(optionsOfServer(), consequence, Section.STORED));
    }

    private List<HarmfulEdit> otherServer() {
        return List.of(HarmfulEdit.of(Harm.OTHER_SERVER, optionsOfServer(), ""));
    }

    private List<HarmfulEdit> uncheckedWithoutEffects() {
        return uncheckedServer("no recent record was applied, so the new address can't be checked");
    }

    private List<HarmfulEdit> uncheckedServer(String reason) {
        return uncheckedIfUsed(
                optionsOfServer(),
                reason + "; if you are sure that it has the same data, make this edit by hand, after which the file"
                        + " passes");
    }

    private static Set<RecordPosition> knownAmong(List<InspectedRecord> records) {
        return records.stream()
                .filter(InspectedRecord::isKnownToTarget)
                .map(InspectedRecord::position)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the target knows the last record of each partition, not counting those that leave no trace:
     * filtered records, records with a dead letter, applied deletes, and the earlier records of their documents. A
     * partition that has only such records doesn't count, because the old server wouldn't show them either.
     */
    private boolean knowsEndOfEachPartition(List<InspectedRecord> records) {
        Predicate<InspectedRecord> hasDeadLetter = readDeadLetters();
        Map<TopicPartition, Boolean> knowsEnd = new HashMap<>();
        for (InspectedRecord record : records) {
            // The records are in offset order, so the last one that counts decides.
            if (record.isKnownToTarget()) {
                knowsEnd.put(record.position().partition(), true);
            } else if (!record.isDropped() && !hasDeadLetter.test(record) && !isDeleted(record, records)) {
                knowsEnd.put(record.position().partition(), false);
            }
        }
        return !knowsEnd.containsValue(false);
    }

    /** Returns whether the record, or a later one of its document, is an applied delete. */
    private boolean isDeleted(InspectedRecord record, List<InspectedRecord> records) {
        RecordPosition position = record.position();
        return records.stream()
                .filter(InspectedRecord::isAppliedDelete)
                .filter(delete -> delete.position().partition().equals(position.partition()))
                .filter(delete -> delete.position().offset() >= position.offset())
                .anyMatch(delete -> documentOf(delete).equals(documentOf(record)));
    }

    private Optional<?> documentOf(InspectedRecord record) {
        return after.records().writeSet(record.raw()).map(WriteSet::touches);
    }

    /** Reads the sink's dead letter queue, and returns the test of whether a record has a dead letter there. */
    private Predicate<InspectedRecord> readDeadLetters() {
        DeadLetterQueue queue = DeadLetterQueue.read(before, /* wanted= */ original -> false);
        return record -> queue.rejection(DeadLetter.fingerprint(record.raw())).isPresent();
    }

    /** Returns the first records of each partition, provided that Kafka has removed none. */
    private List<ConsumerRecord<byte[], byte[]>> firstRecords() {
        // The partitions begin at offset 0, so the last records before this offset are their first ones.
        return lastBefore(partition -> OFFSETS_PER_PARTITION);
    }

    /** Returns the last records of each partition before the offset that the function gives for that partition. */
    private List<ConsumerRecord<byte[], byte[]>> lastBefore(ToLongFunction<OffsetRange> end) {
        List<OffsetRange> tails = before.ranges().stream()
                .map(partition -> partition.before(end.applyAsLong(partition)))
                .map(range -> range.notBefore(range.until() - OFFSETS_PER_PARTITION))
                .toList();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        MemoryLimit limit = new MemoryLimit("the latest records of " + tails.size() + " partitions", "");
        before.reader().forEach(tails, record -> {
            limit.add(RecordPosition.bytesOf(record));
            records.add(record);
        });
        return records;
    }
}
