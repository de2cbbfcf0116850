package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The edits that are mostly harmless, so that only records can show a harmful one: those of converters and transforms,
 * and another address of the sink's server. They are tried on the latest records of each partition.
 */
record RecordEdits(SinkOptions before, SinkOptions after) {
    private static final int OFFSETS_PER_PARTITION = 20;
    private static final String DECODING = "((?:key|value|header)\\.converter|transforms|predicates)(\\..*)?";

    /** Returns the converters, transforms and predicates that have an edited option. */
    List<String> optionsOfDecoding() {
        return Stream.of(before, after)
                .flatMap(sink -> sink.sink().connector().config().keySet().stream())
                .filter(option -> option.matches(DECODING))
                .filter(option -> !before.resolved(option).equals(after.resolved(option)))
                .map(option -> option.replaceFirst(DECODING, "$1"))
                .distinct()
                .sorted()
                .toList();
    }

    /** @param given records that the operator has supplied, which are tried too */
    List<HarmfulEdit> ofDecoding(List<ConsumerRecord<byte[], byte[]>> given) {
        boolean writesByKey = before.isIndex() || (before.isTableMode() && after.isTableMode());
        if (!before.reliesOnIds() && !writesByKey) {
            return List.of();
        }
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>(given);
        records.addAll(lastBefore(OffsetRange::until));
        List<HarmfulEdit> found = new ArrayList<>();
        if (before.reliesOnIds()) {
            firstWithOther(
                            "event id",
                            records,
                            (sink, record) -> sink.sink().records().id(record))
                    .map(Harm.OTHER_IDS::of)
                    .ifPresent(found::add);
        }
        if (writesByKey && !Targets.differ(before, after)) {
            firstWithOther(
                            before.isIndex() ? "document id or index" : "key or table",
                            records,
                            (sink, record) -> writeSet(sink, record).map(WriteSet::touches))
                    .map(Harm.OTHER_KEY::of)
                    .ifPresent(found::add);
        }
        if (before.hasVersions() && after.hasVersions()) {
            firstWithOther(
                            "version",
                            records,
                            (sink, record) -> writeSet(sink, record).map(WriteSet::version))
                    .map(Harm.OTHER_VERSIONS::of)
                    .ifPresent(found::add);
        }
        return found;
    }

    private static Optional<WriteSet> writeSet(SinkOptions sink, ConsumerRecord<byte[], byte[]> record) {
        return sink.sink().records().writeSet(record);
    }

    /** A record that one of the sinks filters or rejects has nothing to compare. */
    private Optional<String> firstWithOther(
            String part,
            List<ConsumerRecord<byte[], byte[]>> records,
            BiFunction<SinkOptions, ConsumerRecord<byte[], byte[]>, Optional<?>> reading) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Optional<?> earlier = reading.apply(before, record);
            Optional<?> later = reading.apply(after, record);
            if (earlier.isPresent() && later.isPresent() && !earlier.equals(later)) {
                return Optional.of(String.join(" and ", optionsOfDecoding()) + ", by which " + RecordPosition.of(record)
                        + " gets another " + part);
            }
        }
        return Optional.empty();
    }

    /** Returns the options that name another host or schema, if the server shows which events it has. */
    List<String> optionsOfServer() {
        boolean showsEvents = Stream.of(before, after)
                .allMatch(sink -> sink.isIndex() || sink.hasClaims() || sink.hasDeliveryTable());
        boolean isSame =
                before.hosts().equals(after.hosts()) && before.currentSchema().equals(after.currentSchema());
        return Stream.of(before.urlOption(), "connection.currentSchema")
                .filter(option ->
                        showsEvents && !isSame && !before.resolved(option).equals(after.resolved(option)))
                .toList();
    }

    /**
     * Another name of the same server, a pooler and a promoted standby all have the events that the sink has passed.
     */
    List<HarmfulEdit> ofServer() {
        SinkOffsets offsets = before.sink().offsets();
        List<ConsumerRecord<byte[], byte[]>> passed = lastBefore(offsets::start);
        // After a failover the old server doesn't answer, and is then assumed to have had the events.
        boolean staysBehind = !passed.isEmpty()
                && !knowsAny(after, passed)
                && CommandException.valueOr(() -> knowsAny(before, passed), true);
        return staysBehind ? List.of(Harm.OTHER_SERVER.of(String.join(" and ", optionsOfServer()))) : List.of();
    }

    private static boolean knowsAny(SinkOptions sink, List<ConsumerRecord<byte[], byte[]>> records) {
        return sink.sink().records().lookUp(records).stream().anyMatch(InspectedRecord::isKnownToTarget);
    }

    private List<ConsumerRecord<byte[], byte[]>> lastBefore(ToLongFunction<OffsetRange> end) {
        List<OffsetRange> tails = before.sink().ranges().stream()
                .map(all -> all.before(end.applyAsLong(all)))
                .map(range -> range.notBefore(range.until() - OFFSETS_PER_PARTITION))
                .toList();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        before.sink().reader().forEach(tails, records::add);
        return records;
    }
}
