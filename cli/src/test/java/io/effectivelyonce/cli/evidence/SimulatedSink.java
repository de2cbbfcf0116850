package io.effectivelyonce.cli.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.repair.RepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic of one partition, a sink with its target, its dead letters and decisions, and what has really happened there.
 */
final class SimulatedSink implements EvidenceSource, RepairSteps {

    static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final TopicPartition QUEUE = new TopicPartition("dead", 0);
    private static final int BATCH = 7;
    static final Duration KEY_WINDOW = Duration.ofHours(24);

    enum Kind {
        CLAIMED_INSERTS,
        CLAIMED_UPSERTS,
        PLAIN_INSERTS,
        PLAIN_UPSERTS,
        VERSIONED_ROWS,
        INDEX,
        MAILS_WITH_TABLE,
        MAILS_WITH_KEYS,
        PLAIN_MAILS;

        boolean hasClaims() {
            return this == CLAIMED_INSERTS || this == CLAIMED_UPSERTS;
        }

        boolean hasTable() {
            return hasClaims() || this == MAILS_WITH_TABLE;
        }

        boolean sendsMails() {
            return this == MAILS_WITH_TABLE || this == MAILS_WITH_KEYS || this == PLAIN_MAILS;
        }

        boolean overwrites() {
            return this == CLAIMED_UPSERTS || this == PLAIN_UPSERTS;
        }

        Scope scope() {
            if (this == CLAIMED_INSERTS || this == PLAIN_INSERTS) {
                return Scope.ALL;
            }
            return overwrites() ? Scope.ROW_AND_KEY : Scope.NONE;
        }

        boolean hasVersions() {
            return this == VERSIONED_ROWS || this == INDEX;
        }
    }

    enum Content {
        VALID,
        /** By the server, until the cause is repaired. */
        REFUSED,
        UNREADABLE,
        DELETION
    }

    /** A record's value. The event's number is also its version. */
    record Value(int event, Content content) {
        static Value of(ConsumerRecord<byte[], byte[]> record) {
            String[] parts = new String(record.value(), UTF_8).split(" ", 2);
            return new Value(Integer.parseInt(parts[0]), Content.valueOf(parts[1]));
        }

        byte[] bytes() {
            return (event + " " + content).getBytes(UTF_8);
        }
    }

    private record Stored(Finding finding, Instant at) {}

    /** The command's process has ended. */
    static final class Killed extends RuntimeException {}

    Kind kind;
    int consumer;
    int idScheme;
    boolean refuses = true;
    boolean tolerates = true;
    boolean running = true;
    int filteredKey = -1;
    boolean findsRecordsTooOld;
    Holds holds = new Holds(List.of());
    Instant time = Instant.parse("2026-12-01T00:00:00Z");

    final List<ConsumerRecord<byte[], byte[]>> topic = new ArrayList<>();
    int logStart;
    Optional<Long> committed = Optional.empty();
    Optional<RecordPosition> failedAt = Optional.empty();
    final List<DeadLetter> deadLetters = new ArrayList<>();
    private long queueEnd;
    private final Map<String, Decision> decisions = new LinkedHashMap<>();
    private final Map<String, Stored> table = new HashMap<>();
    private final Map<Integer, Instant> keysAtService = new HashMap<>();
    private final Map<Byte, Integer> versions = new HashMap<>();
    int stepsUntilKill = -1;

    /** The truth: how often each event has had its effect, and the offset of the record that each row shows. */
    final Map<Integer, Integer> effects = new HashMap<>();

    final Map<Byte, Long> rows = new HashMap<>();
    /** The events that had had their effect when a task took them for new. */
    final Set<Integer> unrecognised = new HashSet<>();

    /**
     * The events that have had an outcome other than a rejection, that a newer version has replaced, or that an
     * operator has given up.
     */
    final Set<Integer> finished = new HashSet<>();

    /** The events that had had their effect before the target was emptied. */
    final Set<Integer> erased = new HashSet<>();

    /** What the present task has found removed when it began to read. */
    Optional<OffsetRange> notedGap = Optional.empty();

    SimulatedSink(Kind kind) {
        this.kind = kind;
    }

    void produce(int key, Value value) {
        topic.add(new RecordPosition(PARTITION, topic.size())
                .record(now().toEpochMilli(), new byte[] {(byte) key}, value.bytes(), List.of()));
    }

    SinkOffsets offsets() {
        return new SinkOffsets(
                committed.map(offset -> Map.of(PARTITION, offset)).orElse(Map.of()), "earliest", running);
    }

    SinkEvidence evidence() {
        DeadLetterQueue queue = new DeadLetterQueue("sink");
        deadLetters.forEach(queued -> queue.add(queued, false));
        queue.ends().put(QUEUE.toString(), queueEnd);
        return new SinkEvidence(this, offsets(), new Decisions(decisions.values(), Optional.empty()), queue);
    }

    @Override
    public Optional<String> consumerName() {
        return Optional.of("consumer " + consumer).filter(name -> kind.hasTable());
    }

    @Override
    public Optional<String> failure(InspectedRecord record) {
        return failedAt.filter(record.position()::equals).map(position -> "it is refused");
    }

    @Override
    public Holds holds() {
        return holds;
    }

    @Override
    public boolean toleratesErrors() {
        return tolerates;
    }

    @Override
    public ConfigHistory configHistory() {
        return new ConfigHistory();
    }

    Repairs repairs() {
        return new Repairs(this, new Decision.Author("ann", ""));
    }

    Decision intend(Decision.Kind kind, Assessment record) {
        return Repairs.intended(kind, record.evidence(), repairs().author(), now());
    }

    /** Takes the steps that a skip takes at the record itself. */
    void skip(Assessment record, Runnable moveOffset) {
        Decision skip = intend(Decision.Kind.SKIPPED, record);
        store(List.of(skip));
        moveOffset.run();
        store(List.of(skip.done()));
    }

    OffsetRange all() {
        return new OffsetRange(PARTITION, logStart, topic.size());
    }

    /** The offsets between the committed one and the beginning of the topic. */
    Optional<OffsetRange> gap() {
        return committed.map(offset -> new OffsetRange(PARTITION, offset, logStart));
    }

    /** A new task reads up to an offset. When it stops at a record, the next one is already on its way. */
    void work(long until) {
        failedAt = Optional.empty();
        running = true;
        notedGap = gap();
        for (long offset = offsets().start(all()); offset < until; offset++) {
            ConsumerRecord<byte[], byte[]> record = topic.get((int) offset);
            if (deliver(record, true) == Outcome.REJECTED) {
                if (!tolerates) {
                    failedAt = Optional.of(RecordPosition.of(record));
                    if (!kind.overwrites() && offset + 1 < until) {
                        deliver(topic.get((int) offset + 1), true);
                    }
                    return;
                }
                Optional<String> named = Optional.of(id(record))
                        .filter(id -> kind.hasTable() && Value.of(record).content() != Content.UNREADABLE);
                String message = named.map(id -> "event " + id + ": ").orElse("") + "refused";
                deadLetters.add(
                        new DeadLetter("sink", new RecordPosition(QUEUE, queueEnd++), record, "refused", message));
            }
            committed = Optional.of(offset + 1);
        }
    }

    /** Empties the table or index, and begins again under a new name. */
    void rebuild() {
        consumer++;
        erased.addAll(effects.keySet());
        effects.clear();
        finished.clear();
        versions.clear();
        rows.clear();
        committed = Optional.empty();
    }

    private Outcome deliver(ConsumerRecord<byte[], byte[]> record, boolean byTask) {
        Outcome outcome = apply(record, byTask);
        if (outcome != Outcome.REJECTED) {
            finished.add(Value.of(record).event());
        }
        return outcome;
    }

    private Outcome apply(ConsumerRecord<byte[], byte[]> record, boolean byTask) {
        Value value = Value.of(record);
        byte key = record.key()[0];
        if (value.content() == Content.UNREADABLE) {
            return Outcome.REJECTED;
        }
        if (key == filteredKey) {
            return Outcome.FILTERED;
        }
        if (stored(id(record)).filter(row -> row.finding() == Finding.APPLIED).isPresent()
                || (kind == Kind.MAILS_WITH_KEYS
                        && keysAtService
                                .getOrDefault(value.event(), Instant.MIN)
                                .isAfter(time))) {
            return Outcome.DUPLICATE;
        }
        if (byTask && kind.hasTable() && effects.containsKey(value.event())) {
            unrecognised.add(value.event());
        }
        if (value.content() == Content.REFUSED && refuses) {
            if (kind == Kind.MAILS_WITH_TABLE) {
                table.put(consumer + id(record), new Stored(Finding.ABSENT, now()));
            }
            return Outcome.REJECTED;
        }
        if (kind.hasVersions()) {
            effects.put(value.event(), 1);
            if (versions.getOrDefault(key, -1) >= value.event()) {
                return Outcome.STALE;
            }
            versions.put(key, value.event());
            topic.stream()
                    .filter(other -> other.key()[0] == key && Value.of(other).event() < value.event())
                    .forEach(outdated -> finished.add(Value.of(outdated).event()));
            if (value.content() == Content.DELETION) {
                versions.remove(key);
            }
        } else {
            effects.merge(value.event(), 1, kind.overwrites() ? Math::max : Integer::sum);
        }
        rows.put(key, record.offset());
        keysAtService.put(value.event(), time.plus(KEY_WINDOW));
        if (kind.hasTable()) {
            table.put(consumer + id(record), new Stored(Finding.APPLIED, now()));
        }
        return Outcome.APPLIED;
    }

    /** Whether the index shows this very record. */
    boolean indexShows(ConsumerRecord<byte[], byte[]> record) {
        Value value = Value.of(record);
        return Objects.equals(
                versions.get(record.key()[0]), value.content() == Content.DELETION ? null : value.event());
    }

    private String id(ConsumerRecord<byte[], byte[]> record) {
        return "/" + idScheme + "/" + Value.of(record).event();
    }

    @Override
    public List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream()
                .map(record -> new InspectedRecord(
                        record,
                        Optional.of(id(record)).filter(id -> kind != Kind.INDEX),
                        stored(id(record)).orElseGet(() -> withoutRow(record)),
                        Optional.of("no JSON").filter(why -> Value.of(record).content() == Content.UNREADABLE),
                        new EventContent(Value.of(record).event(), 0),
                        false))
                .toList();
    }

    private Evidence withoutRow(ConsumerRecord<byte[], byte[]> record) {
        Value value = Value.of(record);
        Instant made = Instant.ofEpochMilli(record.timestamp());
        if (value.content() == Content.UNREADABLE || record.key()[0] == filteredKey) {
            return new Evidence(value.content() == Content.UNREADABLE ? Finding.INVALID : Finding.FILTERED, "");
        }
        Optional<Instant> began = table.values().stream().map(Stored::at).min(Comparator.naturalOrder());
        Integer version = versions.get(record.key()[0]);
        return switch (kind) {
            case CLAIMED_INSERTS, CLAIMED_UPSERTS ->
                new Evidence(findsRecordsTooOld ? Finding.STOPS_TASK : Finding.NOT_APPLIED, "");
            case PLAIN_INSERTS, PLAIN_MAILS -> new Evidence(Finding.UNPROTECTED, "");
            case PLAIN_UPSERTS -> new Evidence(Finding.OVERWRITES, "");
            case VERSIONED_ROWS -> new Evidence(Finding.REPEATABLE, "");
            case MAILS_WITH_TABLE ->
                began.filter(made::isAfter).isPresent()
                        ? new Evidence(Finding.NOT_APPLIED, "")
                        : new Evidence(Finding.UNCOVERED, "", began);
            case MAILS_WITH_KEYS ->
                made.plus(KEY_WINDOW).isBefore(time)
                        ? new Evidence(Finding.UNPROTECTED, "")
                        : new Evidence(Finding.REPEATABLE, "", Optional.empty(), Optional.of(made.plus(KEY_WINDOW)));
            case INDEX -> new Evidence(inIndex(value, version), "");
        };
    }

    private static Finding inIndex(Value value, Integer version) {
        if (version == null) {
            return value.content() == Content.DELETION ? Finding.DELETED : Finding.ABSENT_OR_DELETED;
        }
        if (version == value.event()) {
            return Finding.APPLIED;
        }
        return version > value.event() ? Finding.SUPERSEDED : Finding.ABSENT;
    }

    @Override
    public Optional<Evidence> stored(String id) {
        return Optional.ofNullable(table.get(consumer + id))
                .map(row -> new Evidence(row.finding(), "", Optional.of(row.at())));
    }

    @Override
    public Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> record) {
        Value value = Value.of(record);
        Set<Object> row = Set.of(record.key()[0]);
        return Optional.of(
                        kind == Kind.INDEX
                                ? new WriteSet(row, Scope.ROW, OptionalLong.of(value.event()), false)
                                : WriteSet.of(row, kind.scope()))
                .filter(reach -> value.content() != Content.UNREADABLE && record.key()[0] != filteredKey);
    }

    @Override
    public Set<Object> keyNames(ConsumerRecord<byte[], byte[]> record) {
        return Set.of(List.of("key", record.key()[0]));
    }

    @Override
    public Optional<String> otherTopicOfConsumer() {
        return Optional.empty();
    }

    @Override
    public List<RowVersion> rowVersions(List<ConsumerRecord<byte[], byte[]>> records) {
        return Collections.nCopies(records.size(), new RowVersion.NotHigher());
    }

    @Override
    public List<OffsetRange> ranges(List<String> furtherTopics) {
        return List.of(all());
    }

    @Override
    public void readWhile(List<OffsetRange> ranges, Predicate<List<ConsumerRecord<byte[], byte[]>>> wantsMore) {
        for (OffsetRange range : ranges) {
            int from = (int) range.from();
            while (from < range.until()
                    && wantsMore.test(topic.subList(from, (int) Math.min(from + BATCH, range.until())))) {
                from += BATCH;
            }
        }
    }

    @Override
    public Optional<HeldKey> heldKey(ConsumerRecord<byte[], byte[]> record) {
        return Optional.empty();
    }

    @Override
    public boolean preservesKeyOrder() {
        return false;
    }

    @Override
    public boolean resendsRejected() {
        return false;
    }

    @Override
    public boolean hasOffsetsAsVersions() {
        return false;
    }

    @Override
    public DeliveryKind deliveryKind() {
        return DeliveryKind.REQUEST;
    }

    @Override
    public void progress(String activity, long done, long total) {}

    void step() {
        if (stepsUntilKill-- == 0) {
            throw new Killed();
        }
    }

    @Override
    public void store(List<Decision> stored) {
        step();
        keep(stored);
    }

    void keep(List<Decision> stored) {
        for (Decision decision : stored) {
            decisions.remove(decision.key());
            decisions.put(decision.key(), decision);
        }
    }

    boolean hasLostDeadLetters() {
        return deadLetters.size() < queueEnd;
    }

    @Override
    public void withdraw(Decision decision) {
        step();
        decisions.remove(decision.key());
    }

    @Override
    public DetachedTask.Result write(ConsumerRecord<byte[], byte[]> record, Optional<Instant> deadline) {
        step();
        return new DetachedTask.Result(deliver(record, false), "");
    }

    @Override
    public Optional<Instant> claim(String id, ConsumerRecord<byte[], byte[]> record) {
        step();
        if (stored(id).filter(row -> row.finding() == Finding.APPLIED).isEmpty()) {
            table.put(consumer + id, new Stored(Finding.APPLIED, now()));
        }
        return stored(id).flatMap(Evidence::at);
    }

    @Override
    public void removeClaim(String id, Instant appliedBefore) {
        step();
        table.computeIfPresent(consumer + id, (key, row) -> row.at().isBefore(appliedBefore) ? null : row);
    }

    @Override
    public void release(RecordEvidence record) {}

    @Override
    public Instant now() {
        time = time.plusMillis(5);
        return time;
    }
}
