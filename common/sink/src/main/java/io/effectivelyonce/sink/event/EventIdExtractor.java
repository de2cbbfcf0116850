package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.CompositeId;
import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Reads the event ID of a record from one field, or from several fields that form a composite ID. Only the task thread
 * uses this class.
 */
public final class EventIdExtractor {
    private static final String FIX =
            "set event.id.from=topic,partition,offset, and if a transform gives several topics the same name, remove"
                    + " it (table.name.format of the JDBC sink can specify one table for all topics). If the sink has"
                    + " already written, follow " + MessageParts.COLLIDING_TOPICS;

    private final List<Selector> selectors;
    private final EventIdType type;

    /** This validator is present if the IDs consist only of topic, partition and offset. */
    private final Optional<CoordinateIdValidator> coordinateIds;

    public EventIdExtractor(List<Selector> selectors, EventIdType type) {
        this.selectors = List.copyOf(selectors);
        this.type = type;
        this.coordinateIds = CoordinateIdValidator.of(selectors, FIX);
    }

    /** Returns the selectors of the ID, as they were configured. */
    public String places() {
        return selectors.stream().map(Selector::toString).collect(Collectors.joining(", "));
    }

    /** Returns whether the ID, or a part of it, comes from this selector. */
    public boolean reads(Selector selector) {
        return selectors.stream().anyMatch(part -> part.canonical().equals(selector.canonical()));
    }

    public List<Selector> selectors() {
        return selectors;
    }

    public EventIdType type() {
        return type;
    }

    /**
     * Returns whether the IDs consist only of topic, partition and offset, and so do not depend on the content of the
     * event.
     */
    public boolean isOfCoordinates() {
        return coordinateIds.isPresent();
    }

    /**
     * Returns the record's ID; empty if one of its fields is missing, null or empty, or if no selector is configured.
     *
     * @throws RecordException if the ID is built from the record's position in Kafka, and records of another partition
     *     would get the same IDs
     */
    public Optional<EventId> read(SinkRecord record) {
        coordinateIds.ifPresent(ids -> ids.validate(record));
        return select(record);
    }

    /**
     * Reads the ID without checking that it is unique. This serves a sink that does not deduplicate by ID, so that
     * several events may have the same ID.
     */
    public Optional<EventId> select(SinkRecord record) {
        if (selectors.isEmpty()) {
            // An ID without parts would be the same for all events.
            return Optional.empty();
        }
        if (selectors.size() == 1) {
            return part(selectors.get(0), record).map(type::parse);
        }
        List<String> parts = new ArrayList<>(selectors.size());
        for (Selector selector : selectors) {
            Optional<String> part = part(selector, record);
            if (part.isEmpty()) {
                return Optional.empty();
            }
            parts.add(part.get());
        }
        return Optional.of(type.ofParts(CompositeId.of(parts)));
    }

    private static Optional<String> part(Selector selector, SinkRecord record) {
        SelectedValue found = selector.select(record);
        return found.hasValue()
                ? Optional.of(IdText.of(selector, found)).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    /**
     * Returns the {@linkplain Selector#hint hint} of a selector for the message about a record without an ID, or an
     * empty string.
     */
    public String hint(SinkRecord record) {
        return selectors.stream()
                .map(selector -> selector.hint(record))
                .filter(hint -> !hint.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the ID of a record for a sink that has no way to do without it.
     *
     * @throws RecordException with this reaction if the record has no ID
     */
    public EventId require(SinkRecord record, RecordException.Reaction reaction) {
        return read(record)
                .orElseThrow(() -> new RecordException(
                        reaction,
                        "the record has no event ID at " + places() + hint(record) + "; set " + EventIdOptions.FROM
                                + " to the ID's selector, and make sure that no transform removes the ID"));
    }
}
