package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.json.MalformedValues;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import io.effectivelyonce.sink.task.DetachedTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Reports to the CLI what a sink connector would write for a record, and what evidence its target has about the record.
 * An inspector connects only when it needs the server, and throws a {@code ConnectException} without secrets if that
 * fails. Not thread-safe.
 *
 * <p>The evidence for a record shows whether it has been applied to the target. A sink implements the protected
 * methods, which receive converted records. The CLI calls the final methods, which convert each record as the task
 * does.
 *
 * @param <E> the type to which the sink converts a record
 */
public abstract class SinkInspector<E> implements AutoCloseable {
    /** A record together with the event to which the sink's task converts it. */
    public record ConvertedRecord<E>(SinkRecord record, E event) {}

    private final Map<String, String> props;
    private final RecordConverter<E> converter;
    private final Optional<EventIdExtractor> ids;
    private final MetadataFields metadata;
    private final MetadataFields metadataUnderOneId;
    private final Optional<String> transformUsingTimestamp;

    protected SinkInspector(Map<String, String> props, RecordConverter<E> converter, Optional<EventIdExtractor> ids) {
        this.props = props;
        this.converter =
                MalformedValues.rejectedBefore(DefaultedRecord.markingFor(props, EventFilter.around(props, converter)));
        this.ids = ids;
        this.metadata = new MetadataFields(props);
        this.metadataUnderOneId = MetadataFields.underOneId(props);
        this.transformUsingTimestamp = RestampedRecord.transformUsingTimestamp(props);
    }

    /** Returns the content by which the record is compared with another that has its event ID. */
    public final EventContent content(SinkRecord record) {
        return EventContent.of(record, metadataUnderOneId);
    }

    /** Returns the fields that comparisons of records with one key and version leave out. */
    protected final MetadataFields metadata() {
        return metadata;
    }

    /** Returns the statements, rows, documents or requests that the sink would write for the record. */
    protected abstract List<Effect> effects(ConvertedRecord<E> read);

    /** Returns the evidence for each of these records, none of which has a row in the {@link #table}. */
    protected abstract List<Evidence> examine(List<ConvertedRecord<E>> events);

    /** See {@link #writeSet}. */
    protected abstract WriteSet writeSetOf(ConvertedRecord<E> read);

    protected abstract DetachedTask newTask(Map<String, String> props, TaskPurpose purpose);

    /**
     * Rejects a record that is invalid only because of what the target is, such as a {@link RestampedRecord} whose
     * timestamp the target needs. This may ask the server.
     */
    protected void refuseIfUnfitForTarget(ConvertedRecord<E> read) {}

    /** Returns the conditions by which the sink chooses records after the connector's own {@code when.in} has. */
    protected List<TypeCondition> conditions() {
        return List.of();
    }

    protected Optional<VersionedWrite> versionedWriteOf(ConvertedRecord<E> read) {
        return Optional.empty();
    }

    protected Optional<String> indexOf(ConvertedRecord<E> read) {
        return Optional.empty();
    }

    /** Returns whether the sink compares versions in a database, where a claim doesn't show that a row was written. */
    public boolean hasVersionedRows() {
        return false;
    }

    /** Returns what the version of its row shows about each event. */
    protected List<RowVersion> rowVersionsOf(List<E> events) {
        return Collections.nCopies(events.size(), new RowVersion.NotHigher());
    }

    /**
     * Returns whether the target lacks the claims table or a stored offset, given that the sink has written these
     * partitions.
     */
    public boolean hasLostState(List<TopicPartition> written) {
        return false;
    }

    /** Returns the offsets that the target itself stores for these partitions, if the sink keeps any there. */
    public Map<TopicPartition, Long> storedOffsets(List<TopicPartition> partitions) {
        return Map.of();
    }

    /** Returns the topics for which the target itself stores an offset under the sink's consumer name. */
    public List<String> storedTopics() {
        return List.of();
    }

    /** Returns the warnings about the configuration that a task logs at its start. This may ask the server. */
    public List<String> warnings() {
        return List.of();
    }

    public Optional<DedupeTable> table() {
        return Optional.empty();
    }

    /** Returns the held records of a sink that can hold keys, whether or not it is configured to do so now. */
    public Optional<HeldRecords> heldRecords() {
        return Optional.empty();
    }

    /** Returns whether a rejected record holds its key, and the order of different keys is declared irrelevant. */
    public boolean preservesKeyOrder() {
        return false;
    }

    public Optional<RequestsInDoubt> requestsInDoubt() {
        return Optional.empty();
    }

    public Optional<SearchCluster> cluster() {
        return Optional.empty();
    }

    @Override
    public abstract void close();

    public final boolean readsIds() {
        return ids.isPresent();
    }

    /** Returns the event ID in its stored form, even if the rest of the record is invalid. */
    public final Optional<String> eventId(SinkRecord record) {
        try {
            return ids.flatMap(extractor -> extractor.select(original(record))).map(EventId::text);
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns what the task would write for a record, or empty if the record is filtered. This writes nothing.
     *
     * @throws RecordException if the record is invalid
     */
    public final Optional<List<Effect>> preview(SinkRecord record) {
        return read(record).map(this::effects);
    }

    /** Returns the rows, documents or resources that a record writes, or empty if it is filtered or invalid. */
    public final Optional<WriteSet> writeSet(SinkRecord record) {
        try {
            return read(record).map(this::writeSetOf);
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the index of the {@link #cluster} that gets a record, or empty if the record is filtered.
     *
     * @throws RecordException if the record is invalid
     */
    public final Optional<String> index(SinkRecord record) {
        return read(record).flatMap(this::indexOf);
    }

    /** Returns what a valid record writes under a version from its producer. This needs no server. */
    public final Optional<VersionedWrite> versionedWrite(SinkRecord record) {
        try {
            return read(record).flatMap(this::versionedWriteOf);
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    /** Returns what the version of its row shows about each of these valid records. */
    public final List<RowVersion> rowVersions(List<SinkRecord> records) {
        return rowVersionsOf(records.stream()
                .flatMap(record -> read(record).stream())
                .map(ConvertedRecord::event)
                .toList());
    }

    /** Returns whether the configuration filters a record out. This needs no server. */
    public final boolean filters(SinkRecord record) {
        try {
            return read(record).isEmpty();
        } catch (RecordException e) {
            return false;
        }
    }

    /** Returns whether the sink rejects a dead letter because it needs a timestamp that the DLQ may have replaced. */
    public final boolean refusesTimestampOf(SinkRecord record) {
        try {
            read(record);
            return false;
        } catch (RecordException e) {
            return e.reason().equals(RestampedRecord.REASON);
        }
    }

    /** Says why the sink filters this record. */
    public final String whyFiltered(SinkRecord record) {
        return Stream.concat(Stream.of(EventFilter.condition(props)), conditions().stream())
                .flatMap(condition -> condition.whyNotChosen(original(record)).stream())
                .findFirst()
                .orElse("the sink ignores this tombstone");
    }

    /** Returns the form in which the sink stores an ID that an operator has typed. */
    public final String storedId(String typed) {
        try {
            return ids.map(extractor -> extractor.type().parse(typed).text()).orElse(typed);
        } catch (RecordException e) {
            return typed;
        }
    }

    /**
     * Returns the evidence for each record. A stored row counts before today's filters, because the configuration may
     * have changed.
     */
    public final List<Evidence> lookUp(List<SinkRecord> records) {
        List<Optional<String>> eventIds = records.stream().map(this::eventId).toList();
        Map<String, Evidence> stored = table().map(table ->
                        table.find(eventIds.stream().flatMap(Optional::stream).toList()))
                .orElse(Map.of());
        List<Optional<Evidence>> known = new ArrayList<>();
        List<ConvertedRecord<E>> others = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            SinkRecord record = records.get(i);
            known.add(eventIds.get(i).map(stored::get).or(() -> readInto(others, record)));
        }
        // Each gap in known stands for the next record of others, and examine() keeps their order.
        Iterator<Evidence> examined =
                others.isEmpty() ? Collections.emptyIterator() : examine(others).iterator();
        return known.stream()
                .map(evidence -> evidence.orElseGet(examined::next))
                .toList();
    }

    /**
     * Starts a task for a repair. If it applies records outside the deduplication window, the caller must find those
     * with {@link #lookUp}.
     */
    public final DetachedTask startTask(boolean appliesTooOld) {
        Map<String, String> changed = new HashMap<>(props);
        if (appliesTooOld) {
            changed.put(TooOldBehavior.OPTION, "apply");
        }
        return newTask(changed, TaskPurpose.REPAIR);
    }

    /** Starts a task that writes as the connector does. */
    public final DetachedTask startTask(TaskPurpose purpose) {
        return newTask(props, purpose);
    }

    /** Adds the converted record to the list, or returns the evidence that the record is filtered or invalid. */
    private Optional<Evidence> readInto(List<ConvertedRecord<E>> events, SinkRecord record) {
        try {
            Optional<ConvertedRecord<E>> read = read(record);
            read.ifPresent(events::add);
            return read.isPresent()
                    ? Optional.empty()
                    : Optional.of(new Evidence(Finding.FILTERED, "the configuration excludes it"));
        } catch (RecordException e) {
            return Optional.of(new Evidence(Finding.INVALID, e.getMessage()));
        }
    }

    /**
     * Converts a record, or returns empty if it is filtered.
     *
     * @throws RecordException if the record is invalid
     */
    private Optional<ConvertedRecord<E>> read(SinkRecord delivered) {
        SinkRecord record = original(delivered);
        transformUsingTimestamp.ifPresent(option -> RestampedRecord.refuseIfRestamped(record, option));
        if (!(converter.convert(record) instanceof RecordConverter.Converted<E> converted)) {
            return Optional.empty();
        }
        ConvertedRecord<E> read = new ConvertedRecord<>(record, converted.event());
        refuseIfUnfitForTarget(read);
        return Optional.of(read);
    }

    /** Restores a dead letter's original coordinates, if the connector redrives dead letters. */
    private SinkRecord original(SinkRecord record) {
        return RedriveOptions.isEnabled(props) ? DeadLetterConverter.original(record) : record;
    }
}
