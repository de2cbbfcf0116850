package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.collision.TopicCollisions;
import io.effectivelyonce.sink.event.CoordinateIdValidator;
import io.effectivelyonce.sink.selector.CompositeId;
import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Extracts the document ID of a record from one selector, or from several whose values are combined. Checks that all
 * supported server versions accept it.
 */
final class DocumentIdExtractor {
    private static final int MAX_BYTES = 512;
    private static final int MAX_BYTES_OF_A_CHAR = 3;

    private static final String FIX =
            "if a transform renames several topics to one name, remove it and set the index in " + DocumentOptions.INDEX
                    + "; otherwise set " + DocumentOptions.ID_FROM + " to a field of the key or the value"
                    + TopicCollisions.IF_WRITTEN;

    private final List<Selector> from;
    private final boolean ofPosition;
    private final Optional<CoordinateIdValidator> coordinateValidator;

    private DocumentIdExtractor(
            List<Selector> from, boolean ofPosition, Optional<CoordinateIdValidator> coordinateValidator) {
        this.from = List.copyOf(from);
        this.ofPosition = ofPosition;
        this.coordinateValidator = coordinateValidator;
    }

    static DocumentIdExtractor from(List<Selector> selectors) {
        return new DocumentIdExtractor(selectors, false, CoordinateIdValidator.of(selectors, FIX));
    }

    /** Uses the record's position in Kafka as the ID, in Confluent's format: topic+partition+offset. */
    static DocumentIdExtractor ofPosition() {
        return new DocumentIdExtractor(List.of(), true, Optional.of(CoordinateIdValidator.ofAll(FIX)));
    }

    /** Whether a record without a key has no ID. */
    boolean needsKey() {
        return from.stream().anyMatch(selector -> selector.root() == SelectorRoot.KEY);
    }

    String of(SinkRecord record) {
        coordinateValidator.ifPresent(ids -> ids.validate(record));
        return ofPosition
                ? record.topic() + "+" + record.originalKafkaPartition() + "+" + record.originalKafkaOffset()
                : checked(text(record));
    }

    private String text(SinkRecord record) {
        return from.size() == 1
                ? part(from.get(0), record)
                : CompositeId.of(
                        from.stream().map(selector -> part(selector, record)).toList());
    }

    private static String part(Selector selector, SinkRecord record) {
        SelectedValue found = UnionStructs.unwrap(selector.select(record));
        boolean hasFields = found.value() instanceof Struct || found.value() instanceof Map;
        if (!hasFields || PrimaryKeyText.isDecimal(found.value())) {
            return part(selector, found, record);
        }
        List<String> parts = fields(found).entrySet().stream()
                .map(field -> part(selector.field(field.getKey()), field.getValue(), record))
                .toList();
        return parts.isEmpty() ? part(selector, SelectedValue.missing(), record) : CompositeId.of(parts);
    }

    /**
     * Sorted by name, because the fields of a key without a schema have no fixed order, and the same key must always
     * give the same ID.
     */
    private static SortedMap<String, SelectedValue> fields(SelectedValue key) {
        SortedMap<String, SelectedValue> fields = new TreeMap<>();
        if (key.value() instanceof Struct struct) {
            struct.schema()
                    .fields()
                    .forEach(field -> fields.put(
                            field.name(), SelectedValue.of(field.schema(), struct.getWithoutDefault(field.name()))));
        } else {
            ((Map<?, ?>) key.value())
                    .forEach((name, value) -> fields.put(String.valueOf(name), SelectedValue.of(null, value)));
        }
        return fields;
    }

    private static String part(Selector selector, SelectedValue found, SinkRecord record) {
        if (!found.hasValue()) {
            throw new RecordException("there is no document ID: " + selector + " is missing or null"
                    + selector.hint(record) + "; set " + DocumentOptions.ID_FROM + " to the selector of the ID");
        }
        // header converters turn both 007 and 7 into the same number, so a header must be text
        Optional<String> ofColumn =
                selector.root() == SelectorRoot.HEADER ? Optional.empty() : PrimaryKeyText.of(found.value());
        String part = ofColumn.orElseGet(() -> IdText.of(selector, found));
        if (part.isEmpty()) {
            throw new RecordException("the document ID at " + selector + " is empty; a document needs an ID");
        }
        return part;
    }

    private String checked(String id) {
        if (id.length() > MAX_BYTES / MAX_BYTES_OF_A_CHAR && bytes(id) > MAX_BYTES) {
            throw new RecordException(
                    "the document ID at " + this + " has " + bytes(id) + " bytes, and the server accepts " + MAX_BYTES
                            + " at most; set " + DocumentOptions.ID_FROM + " to a shorter ID");
        }
        if (!Surrogates.arePaired(id)) {
            throw new RecordException("the document ID at " + this
                    + " contains half of a surrogate pair, which is not a character: two IDs could become one");
        }
        return id;
    }

    private static int bytes(String id) {
        return id.getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public String toString() {
        return from.stream().map(Selector::toString).collect(Collectors.joining(","));
    }
}
