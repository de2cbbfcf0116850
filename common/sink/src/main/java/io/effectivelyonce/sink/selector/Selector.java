package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Selects a part of a record: {@code key}, {@code key.id}, {@code value.order.id}, {@code value.`a.b`},
 * {@code header.id}, {@code topic}, {@code partition}, {@code offset}, {@code timestamp}, and inside {@code for.each}
 * also {@code item} and {@code item.sku}. Works on {@link Struct} and on schemaless {@link Map} alike.
 */
public final class Selector {
    /**
     * Where a bare name can mean a field, this prefix says that a part of the Kafka record is meant, as in
     * {@code kafkaRecord.timestamp}. A shorter one such as {@code record} is the name of a field in common envelopes.
     */
    public static final String OF_RECORD = "kafkaRecord.";

    private final SelectorRoot root;

    /** The names after the root. For a header, the first one is the header's name. */
    private final List<String> path;

    private final String text;

    Selector(SelectorRoot root, List<String> path, String text) {
        this.root = root;
        this.path = List.copyOf(path);
        this.text = text;
    }

    /**
     * Parses a selector.
     *
     * @throws SelectorSyntaxException with the position of the problem
     */
    public static Selector parse(String text) {
        return new SelectorParser(text).parse();
    }

    /** Returns the field of the record value with exactly this name, which may contain dots. */
    public static Selector valueField(String name) {
        return new Selector(SelectorRoot.VALUE, List.of(name), "value." + name);
    }

    public SelectorRoot root() {
        return root;
    }

    List<String> path() {
        return path;
    }

    /** Returns whether the selector refers to a field, and not a whole key, value or header. */
    public boolean isField() {
        return path.size() > (root == SelectorRoot.HEADER ? 1 : 0);
    }

    /** Returns whether the selector refers to one of these fields of the record's value, or a part of one. */
    public boolean isWithinValueField(Set<String> names) {
        return root == SelectorRoot.VALUE && isField() && names.contains(path.get(0));
    }

    /** Returns the selector of a field within the part that this selector names. */
    public Selector field(String name) {
        List<String> longer = new ArrayList<>(path);
        longer.add(name);
        return new Selector(root, longer, text + "." + name);
    }

    /**
     * Returns the selected value. A selector that starts at {@code item} finds nothing here, because there is no
     * current element.
     */
    public SelectedValue select(SinkRecord record) {
        return select(record, SelectedValue.missing());
    }

    /**
     * Returns the selected value.
     *
     * @param item the current element inside {@code for.each}
     * @throws RecordException if the header occurs more than once with different values, or the value
     *     {@linkplain DefaultedRecord may have been null}
     */
    public SelectedValue select(SinkRecord record, SelectedValue item) {
        SelectedValue found = find(record, item);
        DefaultedRecord.refuseIfDefault(record, root, text, found);
        return found;
    }

    /** Selects without the checks of {@link #select}. */
    SelectedValue find(SinkRecord record, SelectedValue item) {
        return switch (root) {
            case KEY -> walk(SelectedValue.of(record.keySchema(), record.key()), 0);
            case VALUE -> walk(SelectedValue.of(record.valueSchema(), record.value()), 0);
            case HEADER -> walk(header(record), 1);
            case TOPIC -> SelectedValue.of(Schema.STRING_SCHEMA, record.topic());
            case PARTITION -> SelectedValue.of(Schema.INT32_SCHEMA, record.originalKafkaPartition());
            case OFFSET -> SelectedValue.of(Schema.INT64_SCHEMA, record.originalKafkaOffset());
            case TIMESTAMP -> {
                RestampedRecord.refuseIfRestamped(record, "the selector timestamp");
                yield SelectedValue.of(Schema.OPTIONAL_INT64_SCHEMA, record.timestamp());
            }
            case ITEM -> walk(item, 0);
        };
    }

    /**
     * Returns a hint for the message about a missing value. The hint suggests a field or header with a similar name, or
     * says that the converter has not parsed the record into fields.
     */
    public Optional<String> nearMiss(SinkRecord record, SelectedValue item) {
        for (int depth = 0; depth < path.size(); depth++) {
            List<String> names = new ArrayList<>();
            if (root == SelectorRoot.HEADER && depth == 0) {
                record.headers().forEach(header -> names.add(header.key()));
            } else {
                Object parent = new Selector(root, path.subList(0, depth), text)
                        .find(record, item)
                        .value();
                Optional<String> unparsed = unparsedHint(depth, parent);
                if (unparsed.isPresent()) {
                    return unparsed;
                }
                names.addAll(fieldNames(parent));
            }
            String wanted = path.get(depth);
            if (!names.contains(wanted)) {
                return names.stream()
                        .filter(name -> Misspellings.areSimilarNames(name, wanted))
                        .findFirst()
                        .map(name -> "the record has '" + name + "' instead of '" + wanted
                                + "'; correct one of the two names");
            }
        }
        return Optional.empty();
    }

    /** Returns the {@link #nearMiss} in brackets after a space, or an empty string if there is none. */
    public String hint(SinkRecord record) {
        return nearMiss(record, SelectedValue.missing())
                .map(hint -> " (" + hint + ")")
                .orElse("");
    }

    /**
     * Returns a hint in brackets after a space if the value that this selector has found is JSON inside text, or else
     * an empty string.
     */
    public String jsonHint(Object found) {
        return UnparsedJson.is(found) ? " (" + unparsedHint(path.size(), found).orElseThrow() + ")" : "";
    }

    /** Returns a hint if the value after this many names of the path is text or bytes that nobody has parsed. */
    private Optional<String> unparsedHint(int depth, Object found) {
        if (depth == 0 && root != SelectorRoot.ITEM && (found instanceof String || found instanceof byte[])) {
            return Optional.of(UnparsedJson.hintForWhole(root, found instanceof String));
        }
        return UnparsedJson.is(found)
                ? Optional.of(UnparsedJson.hintForPart(root, path.subList(0, depth)))
                : Optional.empty();
    }

    /**
     * Rejects a record in which this selector has found nothing only because there are no fields to look in. Any code
     * that accepts a missing field must call this method. Otherwise every field of such a record would count as
     * missing.
     *
     * @throws RecordException if the path leads into something that is neither an object nor null
     */
    public void requireFields(SinkRecord record, SelectedValue item) {
        for (int depth = root == SelectorRoot.HEADER ? 1 : 0; depth < path.size(); depth++) {
            Selector parent = new Selector(root, path.subList(0, depth), text);
            Object found = UnionStructs.unwrap(parent.find(record, item)).value();
            if (found != null && !(found instanceof Struct) && !(found instanceof Map)) {
                throw new RecordException(text + " can't be read, because "
                        + unparsedHint(depth, found)
                                .orElse(parent.canonical() + " is not an object; have the producer send one"));
            }
        }
    }

    /** Returns the names of the fields of a struct or a map, or an empty list for any other value. */
    public static List<String> fieldNames(Object parent) {
        if (parent instanceof Struct struct) {
            return struct.schema().fields().stream().map(Field::name).toList();
        }
        return parent instanceof Map<?, ?> map
                ? map.keySet().stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Follows the path from the name with the index {@code from} on. */
    private SelectedValue walk(SelectedValue start, int from) {
        SelectedValue here = start;
        for (int i = from; i < path.size(); i++) {
            here = child(here, path.get(i));
        }
        return here;
    }

    private static SelectedValue child(SelectedValue parent, String name) {
        if (parent.value() instanceof Struct struct) {
            Field field = struct.schema().field(name);
            // a null field stays null: the default of its schema would be a guess, and the same one for every record
            return field == null
                    ? UnionStructs.branch(struct)
                            .map(branch -> child(branch, name))
                            .orElse(SelectedValue.missing())
                    : SelectedValue.of(field.schema(), struct.getWithoutDefault(field.name()));
        }
        if (parent.value() instanceof Map<?, ?> map && map.containsKey(name)) {
            Schema schema = parent.schema();
            return SelectedValue.of(schema == null ? null : schema.valueSchema(), map.get(name));
        }
        return SelectedValue.missing();
    }

    private SelectedValue header(SinkRecord record) {
        String name = path.get(0);
        SelectedValue found = SelectedValue.missing();
        for (Header header : record.headers()) {
            if (header.key().equals(name)) {
                if (found.present() && !Objects.deepEquals(found.value(), header.value())) {
                    throw new RecordException("header '" + name
                            + "' occurs more than once with different values, so it is unclear which one to use. Have"
                            + " the producer or a transform keep only one");
                }
                found = SelectedValue.of(header.schema(), header.value());
            }
        }
        return found;
    }

    /** Returns the selector as text in its normal form: backticks only where a name needs them. */
    public String canonical() {
        StringBuilder canonical = new StringBuilder(root.word());
        for (String name : path) {
            boolean plain = name.indexOf('.') < 0 && name.indexOf('`') < 0;
            canonical
                    .append('.')
                    .append(plain ? name : '`' + name.replace("\\", "\\\\").replace("`", "\\`") + '`');
        }
        return canonical.toString();
    }

    /** Returns the selector as it was configured. */
    @Override
    public String toString() {
        return text;
    }
}
