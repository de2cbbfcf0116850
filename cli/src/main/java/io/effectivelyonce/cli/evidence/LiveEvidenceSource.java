package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.traits.IdTable;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Fetches the evidence from a sink's real servers. It loads no plugin and contacts no target until a record is looked
 * up.
 */
final class LiveEvidenceSource implements EvidenceSource {
    private final Sink sink;
    private final Map<RecordPosition, String> failures;
    private final boolean failedBeforeTheSink;
    private final boolean toleratesErrors;
    private final boolean hasOffsetsAsVersions;

    /** Null until its first use. */
    private ConfigHistory configHistory;

    /** Null until its first use. */
    private List<String> otherTopics;

    /** Null until its first use. */
    private Holds holds;

    private boolean cannotReadVersions;

    LiveEvidenceSource(Sink sink) {
        this.sink = sink;
        this.failures = sink.connector().stoppedAt();
        this.failedBeforeTheSink = sink.connector().failedBeforeTheSink();
        this.toleratesErrors = sink.option("errors.tolerance").equalsIgnoreCase("all");
        this.hasOffsetsAsVersions = sink.traits().hasOffsetsAsVersions();
    }

    @Override
    public List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records) {
        if (ReusedOffsets.haveStopped(sink.connector())) {
            // Every verdict and every repair of a single record would rest on the claim or version of another record.
            throw CommandException.refused(sink.name()
                    + " has failed because the offsets in its target belong to other records; "
                    + ReusedOffsets.FIX);
        }
        return sink.records().lookUp(records);
    }

    @Override
    public Optional<Evidence> stored(String id) {
        return sink.records().stored(id);
    }

    @Override
    public Optional<String> consumerName() {
        return sink.inspector().table().map(DedupeTable::consumer);
    }

    @Override
    public Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> record) {
        return sink.records().writeSet(record);
    }

    @Override
    public Set<Object> keyNames(ConsumerRecord<byte[], byte[]> record) {
        return sink.records().keyNames(record);
    }

    @Override
    public Holds holds() {
        if (holds == null) {
            holds = Holds.of(sink);
        }
        return holds;
    }

    @Override
    public Optional<HeldKey> heldKey(ConsumerRecord<byte[], byte[]> record) {
        return sink.records().heldKey(record);
    }

    @Override
    public boolean preservesKeyOrder() {
        return sink.inspector().preservesKeyOrder();
    }

    /** The stored offsets also know a connector that was deleted, and Connect also knows one that stores none. */
    @Override
    public Optional<String> otherTopicOfConsumer() {
        if (otherTopics == null) {
            List<String> own = sink.topics();
            otherTopics = Stream.concat(sink.inspector().storedTopics().stream(), topicsOfOtherConnectors())
                    .filter(topic -> !own.contains(topic))
                    .toList();
        }
        return otherTopics.stream().findFirst();
    }

    private Stream<String> topicsOfOtherConnectors() {
        if (consumerName().isEmpty()) {
            return Stream.empty();
        }
        return sink.cluster().deployed().stream()
                .filter(other ->
                        other.kind() == sink.connector().kind() && !other.name().equals(sink.name()))
                .map(sink.cluster()::requireSink)
                .flatMap(other ->
                        other
                                .check("the consumer name", () -> topicsIfSameConsumer(other), List.<String>of())
                                .stream());
    }

    private List<String> topicsIfSameConsumer(Sink other) {
        boolean isSame = other.traits()
                        .idTable()
                        .map(IdTable::consumerOption)
                        .map(other::option)
                        .equals(consumerName())
                && other.claimsAddress().mayBe(sink.claimsAddress());
        return isSame ? other.topics() : List.of();
    }

    /** A version that can't be read counts as none, so that the operator can still decide with a flag. */
    @Override
    public List<RowVersion> rowVersions(List<ConsumerRecord<byte[], byte[]>> records) {
        if (sink.option("version.column").isEmpty()) {
            return Collections.nCopies(records.size(), new RowVersion.NotHigher());
        }
        if (!cannotReadVersions) {
            try {
                return sink.inspector()
                        .rowVersions(records.stream()
                                .map(raw -> sink.records().decode(raw).orElseThrow())
                                .toList());
            } catch (ConnectException e) {
                cannotReadVersions = true;
                sink.cluster()
                        .report()
                        .warn("the versions of the rows can't be read, so they are ignored: " + e.getMessage());
            }
        }
        return Collections.nCopies(records.size(), new RowVersion.Cleared());
    }

    /**
     * Connect doesn't identify the record when a converter or a transform fails a task, so then any unreadable record
     * counts as the cause.
     */
    @Override
    public Optional<String> failure(InspectedRecord record) {
        return Optional.ofNullable(failures.get(record.position()))
                .or(() -> record.unreadable().filter(why -> failedBeforeTheSink));
    }

    @Override
    public DeliveryKind deliveryKind() {
        return sink.deliveryKind();
    }

    @Override
    public boolean toleratesErrors() {
        return toleratesErrors;
    }

    @Override
    public boolean resendsRejected() {
        return sink.settings().is("delivery.resend.rejected", "true")
                || sink.settings().is(RedriveOptions.REDRIVE, "true");
    }

    @Override
    public ConfigHistory configHistory() {
        if (configHistory == null) {
            configHistory = ConfigHistory.read(sink);
        }
        return configHistory;
    }

    @Override
    public boolean hasOffsetsAsVersions() {
        return hasOffsetsAsVersions;
    }

    @Override
    public List<OffsetRange> ranges(List<String> furtherTopics) {
        Set<String> topics = new HashSet<>(sink.topics());
        topics.addAll(furtherTopics);
        return sink.reader().ranges(topics);
    }

    @Override
    public void readWhile(List<OffsetRange> ranges, Predicate<List<ConsumerRecord<byte[], byte[]>>> wantsMore) {
        // The predicate needs the history, which can't be read from Kafka while the same consumer reads the ranges.
        configHistory();
        sink.reader().readWhile(ranges, wantsMore);
    }

    @Override
    public void progress(String activity, long done, long total) {
        sink.cluster().report().progress(activity, done, total);
    }
}
