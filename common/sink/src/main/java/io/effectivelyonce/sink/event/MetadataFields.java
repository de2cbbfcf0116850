package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.config.RawOptions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Identifies the fields of a value that describe how and when an event was captured or delivered. Duplicates of one
 * event differ in these fields, for example a change and its copy in a later snapshot. Content comparisons therefore
 * exclude them, together with the {@link RetryFields}.
 */
public final class MetadataFields {
    /**
     * Matches the names that Debezium's {@code add.fields} produces by default, except those that identify the table.
     */
    private static final Pattern ADDED_BY_DEBEZIUM = Pattern.compile(
            "__(op|transaction_id|(transaction_)?(total|data_collection)_order|source_version|(source_)?"
                    + "(ts_[mun]s|snapshot|sequence|txid|lsn|xmin|server_id|gtid|file|pos|row|thread|query))");

    /** Matches the options of Kafka's InsertField that name a field for the record's position or time. */
    private static final Pattern INSERTS_POSITION =
            Pattern.compile("transforms\\.[^.]+\\.(offset|partition|timestamp)\\.field");

    /** The fields of Debezium's envelope that are metadata, which are all but {@code after}. */
    private static final Set<String> OF_CHANGE_EVENT =
            Set.of("before", "source", "op", "ts_ms", "ts_us", "ts_ns", "transaction");
    /** The fields of a change event's {@code source} that say which table has changed. */
    private static final List<String> OF_TABLE = List.of("db", "schema", "table");

    private static final String DELETE = "d";
    private static final Set<String> OPERATIONS = Set.of("c", "r", "u", DELETE);

    /** Matches the options with which a transform produces different contents even for a true duplicate. */
    private static final Pattern ADDS_POSITION_OR_TIME =
            Pattern.compile("transforms\\..*\\.((offset|timestamp)\\.field=.+|add\\.fields=(.*[ ,])?ts_[mun]s.*)");

    /** Matches the transforms after which this class still knows the fields that earlier ones added. */
    private static final Pattern KEEPS_NAMES = Pattern.compile("org\\.apache\\.kafka\\.connect\\.transforms\\."
            + "(RegexRouter|TimestampRouter|Filter|(InsertField|ReplaceField|Cast|TimestampConverter)\\$(Key|Value))");

    /** The names that the sink's own transforms give to such fields, in lower case. */
    private final Set<String> configured = new HashSet<>();

    private final RetryFields retries;

    /**
     * Creates the fields for records that share only a key and a version. Their timestamps are data.
     *
     * @param props the options of a sink, with those of its transforms
     */
    public MetadataFields(Map<String, String> props) {
        this(props, new RetryFields(props, /* ignoresTimestamps= */ false));
    }

    /** Returns the fields for records that have the same event ID, and so are probably attempts of one event. */
    public static MetadataFields underOneId(Map<String, String> props) {
        return new MetadataFields(props, new RetryFields(props, /* ignoresTimestamps= */ true));
    }

    private MetadataFields(Map<String, String> props, RetryFields retries) {
        this.retries = retries;
        for (String option : props.keySet()) {
            if (INSERTS_POSITION.matcher(option).matches()) {
                // A final ! or ? only makes the field required or optional.
                add(RawOptions.text(props, option).replaceFirst("[!?]$", ""));
            } else if (option.startsWith("transforms.") && option.endsWith(".add.fields")) {
                addOfDebezium(RawOptions.list(props, option), props.getOrDefault(option + ".prefix", "__"));
            }
        }
        // A field stays metadata if ReplaceField renames it. Each rename has the form old:new.
        for (String transform : RawOptions.list(props, "transforms")) {
            for (String rename : RawOptions.list(props, "transforms." + transform + ".renames")) {
                String[] names = rename.split(":", 2);
                if (names.length == 2 && isMetadataName(names[0])) {
                    add(names[1]);
                }
            }
        }
    }

    /** Returns whether a transform adds a position or a time, and a later one may move it to an unknown field. */
    static boolean mayBeHidden(Map<String, String> props) {
        boolean isAdded = false;
        for (String name : RawOptions.list(props, "transforms")) {
            String prefix = "transforms." + name + ".";
            if (isAdded
                    && !KEEPS_NAMES
                            .matcher(RawOptions.text(props, prefix + "type"))
                            .matches()) {
                return true;
            }
            isAdded |= props.entrySet().stream()
                    .filter(option -> option.getKey().startsWith(prefix))
                    .map(option -> option.getKey() + "=" + option.getValue())
                    .anyMatch(ADDS_POSITION_OR_TIME.asMatchPredicate());
        }
        return false;
    }

    /** Each entry has the form {@code source.lsn} or {@code source.lsn:name}. */
    private void addOfDebezium(List<String> entries, String prefix) {
        for (String entry : entries) {
            String[] names = entry.replace('.', '_').split(":", 2);
            if (isMetadataName("__" + names[0])) {
                add(prefix + names[names.length - 1]);
            }
        }
    }

    private void add(String name) {
        configured.add(name.toLowerCase(Locale.ROOT));
    }

    /** The case is ignored, because a table's columns may have another case than the record's fields. */
    private boolean isMetadataName(String field) {
        if (configured.isEmpty() && !field.startsWith("__")) {
            return false;
        }
        String name = field.toLowerCase(Locale.ROOT);
        return configured.contains(name) || ADDED_BY_DEBEZIUM.matcher(name).matches();
    }

    /** Returns whether a field or column is metadata. The operation of a delete is not, because it changes the data. */
    public boolean isMetadata(String name, Object value) {
        return (isMetadataName(name) && !DELETE.equals(value)) || retries.isListed(name);
    }

    /** Returns the names of a value's own fields that are metadata. A value that is no struct or map has none. */
    public Set<String> namesIn(Object value) {
        Collection<?> names = fieldNames(value);
        boolean isChangeEvent = names.containsAll(List.of("op", "source", "after"))
                && OPERATIONS.contains(String.valueOf(field(value, "op")))
                && (field(value, "source") instanceof Struct || field(value, "source") instanceof Map);
        Set<String> found = new HashSet<>();
        for (Object each : names) {
            if (each instanceof String name
                    && (isMetadata(name, field(value, name)) || (isChangeEvent && OF_CHANGE_EVENT.contains(name)))) {
                found.add(name);
            }
        }
        if (isChangeEvent && field(value, "after") == null) {
            found.remove("before"); // Only this field says which row was deleted.
        }
        return found;
    }

    boolean comparesHeader(String name) {
        return retries.comparesHeader(name);
    }

    /** Returns the value of a column in a form that is equal for all duplicates of an event. */
    public Object comparable(String column, Schema schema, Object value) {
        return retries.comparable(column, schema, value);
    }

    /** Returns a record's value in a form that is equal for all duplicates of an event. */
    public Object removedFrom(Object value) {
        Object fields = retries.comparable("", null, value);
        Set<String> metadata = namesIn(value);
        if (metadata.isEmpty()) {
            return fields;
        }
        Map<Object, Object> others = new HashMap<>((Map<?, ?>) fields);
        others.keySet().removeAll(metadata);
        Map<String, Object> table = metadata.contains("source") ? tableIn(field(value, "source")) : Map.of();
        if (!table.isEmpty()) {
            others.put("source", table);
        }
        return others;
    }

    /** Equal rows of two tables are different events. */
    private static Map<String, Object> tableIn(Object source) {
        Collection<?> names = fieldNames(source);
        Map<String, Object> table = new HashMap<>();
        for (String name : OF_TABLE) {
            if (names.contains(name)) {
                table.put(name, field(source, name));
            }
        }
        return table;
    }

    private static Collection<?> fieldNames(Object value) {
        if (value instanceof Struct struct) {
            return struct.schema().fields().stream().map(Field::name).toList();
        }
        return value instanceof Map<?, ?> map ? map.keySet() : List.of();
    }

    private static Object field(Object value, Object name) {
        return value instanceof Struct struct ? struct.get((String) name) : ((Map<?, ?>) value).get(name);
    }
}
