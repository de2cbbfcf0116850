package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.EarlierConfigurations;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.inspect.EventTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Reads a sink's offsets, decisions and dead letters from its servers, in this order. */
public final class SinkEvidence {

    private final Sink sink;
    private final SinkOffsets offsets;
    private final Decisions decisions;
    private final DeadLetterQueue queue;
    private EarlierConfigurations earlier;

    /** For any records of the sink. */
    public SinkEvidence(Sink sink) {
        this(sink, original -> false);
        queue.requireWhole();
    }

    /** For the wanted records, whose dead letters are kept whole. */
    public SinkEvidence(Sink sink, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        this.sink = sink;
        this.offsets = sink.offsets();
        this.decisions = DecisionTopic.read(sink);
        this.queue = new DeadLetterQueue(sink, wanted);
    }

    public DeadLetterQueue queue() {
        return queue;
    }

    public Assessor assessor() {
        return assessor(offsets);
    }

    /** As if the sink were at other positions. */
    public Assessor assessor(SinkOffsets assumed) {
        earlier = Objects.requireNonNullElseGet(earlier, () -> new EarlierConfigurations(sink));
        return new Assessor(
                new Live(sink, earlier),
                new Snapshot(
                        assumed,
                        decisions,
                        queue.rejections(),
                        sink.inspector().table().map(EventTable::consumer),
                        sink.connector().stoppedAt(),
                        sink.connector().failedBeforeTheSink(),
                        sink.option("errors.tolerance").equalsIgnoreCase("all")));
    }

    /** The wanted dead letters, open or not, in the order of their offsets. Without any, the sink's target isn't asked. */
    public List<Assessment> deadLetters() {
        List<ConsumerRecord<byte[], byte[]>> originals = queue.letters().stream()
                .map(DeadLetter::original)
                .sorted(Comparator.comparingLong(ConsumerRecord::offset))
                .toList();
        return originals.isEmpty() ? List.of() : assessor().assess(originals);
    }

    /** The records that were skipped, and have since neither had their effect nor been given up. Kafka may have removed some of them. */
    public List<RecordPosition> openSkips() {
        LostOffsets losses = new LostOffsets(decisions);
        return decisions.all().stream()
                .filter(skip -> skip.kind() == Decision.Kind.SKIPPED && decisions.isLast(skip))
                .filter(skip -> !losses.isAcknowledged(skip.position().orElseThrow()))
                .filter(skip -> !isSettled(skip))
                .map(skip -> skip.position().orElseThrow())
                .toList();
    }

    private boolean isSettled(Decision skip) {
        Assessor assessor = assessor();
        RecordState state = sink.reader()
                .find(skip.position().orElseThrow())
                .map(record -> assessor.assess(List.of(record)).get(0).facts())
                .or(() -> assessor.expired(skip.record(), skip.eventId()))
                .orElseThrow()
                .state();
        return state != RecordState.NOT_APPLIED && state != RecordState.CANNOT_KNOW;
    }

    /** The error that kept some decisions from being read. Without them it is unknown which dead letters are open. */
    public Optional<String> decisionsReadError() {
        return decisions.readError();
    }

    private record Live(Sink sink, EarlierConfigurations earlier) implements EvidenceSource {
        @Override
        public boolean wasFiltered(ConsumerRecord<byte[], byte[]> record) {
            return earlier.filter(record);
        }

        @Override
        public boolean hadDeliveryTable(ConsumerRecord<byte[], byte[]> record) {
            return earlier.hadDeliveryTable(record);
        }

        @Override
        public List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records) {
            return sink.records().lookUp(records);
        }

        @Override
        public Optional<Evidence> stored(String id) {
            return sink.records().stored(id);
        }

        @Override
        public Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> record) {
            return sink.records().writeSet(record);
        }

        @Override
        public List<OffsetRange> ranges(String topic) {
            return sink.reader().ranges(List.of(topic));
        }

        @Override
        public void read(List<OffsetRange> ranges, Consumer<List<ConsumerRecord<byte[], byte[]>>> action) {
            sink.reader().read(ranges, action);
        }

        @Override
        public void progress(long done, long total) {
            sink.cluster().report().progress("Checking", done, total);
        }
    }
}
