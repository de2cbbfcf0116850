package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.selector.Selector;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects two different events with the same ID, or two different changes to a key with the same version. The target
 * drops the second as a duplicate, and its response doesn't distinguish a conflict from a true duplicate. This class
 * therefore compares hashes of the records that the task has recently read, without querying any server.
 *
 * <p>The second record is invalid if this task has applied the first. Any other difference is only a suspected
 * conflict, because the second record may be a correction of a rejected one, or a statement or a service may have
 * decided its outcome.
 *
 * @param <E> what a record is converted to
 */
public final class ConflictCheck<E> implements OutcomeCheck<E> {
    public static final Metric CONFLICTS = Metric.of(
            "conflicting-versions-total",
            "Records with the same key and version as a recent record but different contents. A busy task detects"
                    + " only some.");

    private static final Logger LOG = LoggerFactory.getLogger(ConflictCheck.class);
    private static final int SLOTS = 8_192;

    /** Hashing takes processor time, so a busy task hashes only so many records whose identity is new to it. */
    private static final int HASHED_PER_SECOND = 500;

    /** A busy task also hashes a fixed sample of the identities, which finds a conflict between distant records. */
    private static final int ONE_IN = 251;

    private enum Kind {
        ID(
                "event ID",
                "If it is a different event, publish it under a new ID. If this happens often, set event.id.from to"
                        + " an ID that is unique to each event, unlike an order ID or a customer ID"),
        VERSION(
                "key and the same version",
                "If it is a later change, publish it under a new ID and a higher version. If that happens often, set"
                        + " version.from, or the version that a statement compares, to a number that increases with"
                        + " each change; see docs/operating/monitoring.md#conflictingversions");

        final String identity;
        final String fix;

        Kind(String identity, String fix) {
            this.identity = identity;
            this.fix = fix;
        }
    }

    /**
     * @param identity the hash of the event ID, or of the row and the version
     * @param checkedId the hash of an event ID that another check compares, or 0
     * @param written computes the hash of the values that the sink writes
     */
    private record Write(long identity, long checkedId, LongSupplier written) {}

    /**
     * The hashes of one record.
     *
     * @param read the hash of its key, value and headers. If that is equal, the written values can differ only in the
     *     record's position, its time or the {@link RetryFields}, as those of a true duplicate do
     * @param type the hash of its type, or 0 if it has none, as a duplicate that was sent by hand
     */
    private record Contents(long identity, long checkedId, long written, long read, long type) {
        boolean differsFrom(Contents other) {
            if (checkedId != 0 && checkedId == other.checkedId) {
                return false; // The check of IDs decides whether this is a retry.
            }
            return (written != other.written && read != other.read)
                    || (type != other.type && type != 0 && other.type != 0);
        }
    }

    private record First(Contents contents, String position, boolean wasApplied) {}

    private record Stop(String connector, String position, Contents contents) {}

    /**
     * The findings that have failed this worker's tasks. A restarted task has not applied the first record, and would
     * mistake the second for a duplicate. Only a failure adds an entry, and failing again on the same finding adds
     * none.
     */
    private static final Map<Stop, String> STOPS = new ConcurrentHashMap<>();

    /** The identities in those findings, which even a busy task must hash. */
    private static final Set<Long> STOPPED_IDENTITIES = ConcurrentHashMap.newKeySet();

    private final String connector;
    private final boolean stopsTask;
    private final Kind kind;
    private final BiFunction<SinkRecord, E, Optional<Write>> writes;
    private final Optional<Selector> typeFrom;
    private final MetadataFields metadata;
    private final LongAdder conflicts = new LongAdder();
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /** This array and the next are caches, in which an identity replaces the one in its slot. */
    private final long[] recentIdentities = new long[SLOTS];

    private final First[] firsts = new First[SLOTS];

    /** The keys are weak, because a record whose partition is revoked gets no outcome. */
    private final Map<PendingRecord<E>, Contents> pending = new WeakHashMap<>();

    private long second;
    private int hashesLeft = SLOTS / 2;

    private ConflictCheck(
            Kind kind,
            BiFunction<SinkRecord, E, Optional<Write>> writes,
            Optional<Selector> typeFrom,
            Map<String, String> props) {
        this.connector = RawOptions.text(props, "name");
        this.stopsTask = !RawOptions.text(props, ErrorTolerance.TOLERANCE).equalsIgnoreCase("all");
        this.kind = kind;
        this.typeFrom = typeFrom;
        this.metadata = kind == Kind.ID ? MetadataFields.underOneId(props) : new MetadataFields(props);
        this.writes = MetadataFields.mayBeHidden(props) ? (record, event) -> Optional.empty() : writes;
    }

    /**
     * Returns the check of event IDs.
     *
     * @param id returns the ID by which the sink recognises a duplicate of the event, if it has one
     * @param written returns the {@link Fingerprint} of the values that the sink writes
     */
    public static <E> OutcomeCheck<E> ofIds(
            Function<E, Optional<EventId>> id, ToLongBiFunction<SinkRecord, E> written, Map<String, String> props) {
        String typeFrom = RawOptions.text(props, EventFilter.FROM);
        return new ConflictCheck<E>(
                Kind.ID,
                (record, event) -> id.apply(event)
                        .map(known -> new Write(known.fingerprint(), 0, () -> written.applyAsLong(record, event))),
                Optional.of(Selector.parse(typeFrom.isEmpty() ? "header." + EventContent.TYPE_HEADER : typeFrom)),
                props);
    }

    /**
     * Returns the check of versions, and registers its metric. Types don't count, because the row is the same.
     *
     * @param writes returns the write of a record, if the target would drop it for an equal version
     * @param checkedId returns the event's ID if the sink has the check {@link #ofIds} too
     */
    public static <E> OutcomeCheck<E> ofVersions(
            BiFunction<SinkRecord, E, Optional<VersionedWrite>> writes,
            Function<E, Optional<EventId>> checkedId,
            Map<String, String> props,
            TaskMetrics metrics) {
        ConflictCheck<E> check = new ConflictCheck<>(
                Kind.VERSION,
                (record, event) -> writes.apply(record, event)
                        .map(write -> new Write(
                                write.rowAndVersionHash(),
                                checkedId.apply(event).map(EventId::fingerprint).orElse(0L),
                                write.contents())),
                Optional.empty(),
                props);
        metrics.register(CONFLICTS, check.conflicts::sum);
        return check;
    }

    @Override
    public void converted(PendingRecord<E> entry, SinkRecord record) {
        writes.apply(record, entry.event())
                .filter(write -> isWorthHashing(write.identity()))
                .ifPresent(write -> pending.put(
                        entry,
                        new Contents(
                                write.identity(),
                                write.checkedId(),
                                write.written().getAsLong(),
                                read(record),
                                type(record))));
    }

    private boolean isWorthHashing(long identity) {
        int slot = Math.floorMod(identity, SLOTS);
        boolean isKnown =
                recentIdentities[slot] == identity || firstOf(identity).isPresent();
        recentIdentities[slot] = identity;
        return isKnown || identity % ONE_IN == 0 || STOPPED_IDENTITIES.contains(identity) || takeHash();
    }

    private boolean takeHash() {
        long now = System.currentTimeMillis() / 1_000;
        if (now != second) {
            second = now;
            hashesLeft = Math.max(hashesLeft, HASHED_PER_SECOND);
        }
        return hashesLeft-- > 0;
    }

    private long read(SinkRecord record) {
        long hash =
                Fingerprint.combine(Fingerprint.of(record.key()), Fingerprint.of(metadata.removedFrom(record.value())));
        for (Header header : record.headers()) {
            if (metadata.comparesHeader(header.key())) {
                hash += Fingerprint.ofField(header.key(), header.value());
            }
        }
        return hash;
    }

    private long type(SinkRecord record) {
        return typeFrom.map(from -> Fingerprint.of(from.select(record).value())).orElse(0L);
    }

    private Optional<First> firstOf(long identity) {
        return Optional.ofNullable(firsts[Math.floorMod(identity, SLOTS)])
                .filter(first -> first.contents().identity() == identity);
    }

    @Override
    public Optional<RecordException> completed(PendingRecord<E> entry, Outcome outcome) {
        Contents contents = pending.remove(entry);
        if (contents == null || outcome == Outcome.FILTERED) {
            return Optional.empty();
        }
        Optional<First> first = firstOf(contents.identity());
        String position = Coordinates.of(entry.record());
        Stop stop = new Stop(connector, position, contents);
        if (outcome != Outcome.APPLIED && STOPS.containsKey(stop)) {
            return conflict(STOPS.get(stop));
        }
        if (first.isEmpty() || outcome == Outcome.APPLIED) {
            firsts[Math.floorMod(contents.identity(), SLOTS)] =
                    new First(contents, position, outcome == Outcome.APPLIED);
        }
        if (first.isEmpty() || !first.get().contents().differsFrom(contents)) {
            return Optional.empty();
        }
        conflicts.increment();
        String finding = first.get().position() + " has the same " + kind.identity + ", but different contents";
        // A key that is deleted and created again reuses its versions, so its records are stale.
        boolean isDropped = outcome == Outcome.DUPLICATE || outcome == Outcome.STALE;
        if (isDropped && first.get().wasApplied()) {
            if (stopsTask) {
                STOPS.put(stop, finding);
                STOPPED_IDENTITIES.add(contents.identity());
            }
            return conflict(finding);
        }
        if (warning.isDue("")) {
            LOG.warn(
                    "{}: {}, so probably only one of them is applied, unless this one repairs a rejected record. {}.",
                    position,
                    finding,
                    kind.fix);
        }
        return Optional.empty();
    }

    private Optional<RecordException> conflict(String finding) {
        return Optional.of(new RecordException(RecordException.CONFLICT + finding + ". " + kind.fix
                + ". If it is a retry, list the fields in which it differs in " + RetryFields.OPTION));
    }
}
