package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.RecordException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Fails the task on a delete that may target the wrong row or document.
 *
 * <p>Unless a table has {@code REPLICA IDENTITY FULL}, PostgreSQL logs only the key of a deleted row, and Debezium
 * fills the other columns with zeros, empty strings or their defaults. The record doesn't show which values are real.
 * So a sink may read a column from such a delete only if the record's key has that column too.
 */
public final class DeleteTargetCheck {
    private static final String ACCEPT = Risk.MISDIRECTED_DELETES.howToAccept();

    /** These connectors of Debezium require the whole deleted row in the binary log. */
    private static final Set<String> WITH_WHOLE_ROWS = Set.of("mysql", "mariadb");

    private static final Selector OPERATION = Selector.parse("value.op");
    private static final Selector BEFORE = Selector.parse("value.before");
    private static final Selector CONNECTOR = Selector.parse("value.source.connector");

    private final boolean isAccepted;
    private final String kindOfTarget;

    /** The original name of each value field that the sink's transforms rename, by its new name. */
    private final Map<String, String> originalNames = new HashMap<>();

    /** The value fields that the sink's transforms add, and that are no columns. */
    private final Set<String> addedFields = new HashSet<>();

    /** The columns that transforms copy into the key or the headers, by the option that lists them. */
    private final Map<String, List<String>> copiedColumns = new HashMap<>();

    /** The column that a transform copies into each header, by the header's name. */
    private final Map<String, String> columnsOfHeaders = new HashMap<>();

    /** Debezium's transform marks a delete in this field, which a later transform may rename. */
    private Selector deleted = Selector.valueField("__deleted");

    private Optional<String> extractedKeyField = Optional.empty();
    private Optional<String> timestampRouter = Optional.empty();
    private boolean keyIsFromValue;

    /** @param props the options of a sink, with those of its transforms */
    public DeleteTargetCheck(Map<String, String> props) {
        this(props, "table or index");
    }

    /** @param kindOfTarget what messages call the place to which a delete goes */
    public DeleteTargetCheck(Map<String, String> props, String kindOfTarget) {
        this.kindOfTarget = kindOfTarget;
        this.isAccepted = Risk.MISDIRECTED_DELETES.isAcceptedIn(props);
        RawOptions.list(props, "transforms").forEach(name -> readTransform(props, "transforms." + name));
    }

    private void readTransform(Map<String, String> props, String transform) {
        String type = RawOptions.text(props, transform + ".type");
        if (type.endsWith("ValueToKey") || type.endsWith("HeaderFrom$Value")) {
            keyIsFromValue |= type.endsWith("ValueToKey");
            List<String> columns = RawOptions.list(props, transform + ".fields");
            List<String> headers = RawOptions.list(props, transform + ".headers");
            copiedColumns.put(transform + ".fields", columns);
            for (int i = 0; i < Math.min(columns.size(), headers.size()); i++) {
                columnsOfHeaders.put(headers.get(i), columns.get(i));
            }
        } else if (type.endsWith("ExtractField$Key")) {
            extractedKeyField = Optional.of(RawOptions.text(props, transform + ".field"));
        } else if (type.endsWith("TimestampRouter")) {
            timestampRouter = Optional.of(transform);
        } else if (type.endsWith("ReplaceField$Value")) {
            RawOptions.list(props, transform + ".renames").forEach(rename -> addRename(rename.split(":", 2)));
        } else if (type.endsWith("InsertField$Value")) {
            for (String part : List.of("static", "topic", "partition", "offset", "timestamp")) {
                // A final ! or ? only makes the field required or optional.
                addedFields.add(RawOptions.text(props, transform + "." + part + ".field")
                        .replaceFirst("[!?]$", ""));
            }
        }
        // Each entry of Debezium's list has the form source.lsn or source.lsn:name.
        String prefix = props.getOrDefault(transform + ".add.fields.prefix", "__");
        RawOptions.list(props, transform + ".add.fields")
                .forEach(entry ->
                        addedFields.add(prefix + entry.replaceFirst(".*:", "").replace('.', '_')));
    }

    private void addRename(String[] oldAndNew) {
        if (oldAndNew.length == 2) {
            originalNames.put(oldAndNew[1], originalName(oldAndNew[0]));
            if (originalName(oldAndNew[0]).equals("__deleted")) {
                deleted = Selector.valueField(oldAndNew[1]);
            }
        }
    }

    private String originalName(String field) {
        return originalNames.getOrDefault(field, field);
    }

    /** Returns whether the record is a Debezium delete whose columns {@link #requireRealValues} has to check. */
    public boolean mayHaveMadeUpValues(SinkRecord record) {
        if (isAccepted || record.value() == null) {
            return false;
        }
        if (isEnvelopeOfDelete(record)) {
            return !WITH_WHOLE_ROWS.contains(textAt(CONNECTOR, record));
        }
        Header operation = record.headers().lastWithName("__op");
        return textAt(deleted, record).equals("true") || (operation != null && "d".equals(operation.value()));
    }

    private static boolean isEnvelopeOfDelete(SinkRecord record) {
        return textAt(OPERATION, record).equals("d")
                && BEFORE.find(record, SelectedValue.missing()).present();
    }

    private static String textAt(Selector selector, SinkRecord record) {
        Object value = selector.find(record, SelectedValue.missing()).value();
        return value instanceof String || value instanceof Boolean ? value.toString() : "";
    }

    /**
     * Fails the task if an option reads a column that may be made up in this record.
     *
     * @param delete a record for which {@link #mayHaveMadeUpValues} is true
     */
    public void requireRealValues(SinkRecord delete, String option, Collection<Selector> selectors) {
        copiedColumns.forEach((transformOption, columns) -> columns.stream()
                .filter(column -> !isReal(List.of(column), delete))
                .findFirst()
                .ifPresent(column -> fail(transformOption, Selector.valueField(column))));
        for (Selector selector : selectors) {
            if (selector.root() == SelectorRoot.VALUE && !isReal(selector.path(), delete)) {
                fail(option, selector);
            }
        }
    }

    /**
     * Fails the task if a request or an email is addressed by a column that may be made up in this record. Unlike
     * {@link #requireRealValues}, it allows a copy of such a column in a key or header that no selector reads.
     *
     * @param addressing the selectors that determine the destination or the event ID, by option
     */
    public void requireRealAddress(SinkRecord record, Map<String, List<Selector>> addressing) {
        if (mayHaveMadeUpValues(record)) {
            addressing.forEach((option, selectors) -> selectors.stream()
                    .filter(selector -> mayBeMadeUp(selector, record))
                    .findFirst()
                    .ifPresent(selector -> fail(option, selector)));
        }
    }

    private boolean mayBeMadeUp(Selector selector, SinkRecord delete) {
        return switch (selector.root()) {
            // A placeholder that finds no field, such as ${event.id}, doesn't stand for a column.
            case VALUE -> selector.find(delete, SelectedValue.missing()).present() && !isReal(selector.path(), delete);
            case KEY -> keyIsFromValue;
            case HEADER -> {
                String column = columnsOfHeaders.get(selector.path().get(0));
                yield column != null && !isReal(List.of(column), delete);
            }
            default -> false;
        };
    }

    private boolean isReal(List<String> path, SinkRecord delete) {
        if (path.isEmpty()) {
            return false;
        }
        if (!isEnvelopeOfDelete(delete)) {
            return isReal(path.get(0), delete);
        }
        return !path.get(0).equals("before") || (path.size() > 1 && isReal(path.get(1), delete));
    }

    private boolean isReal(String field, SinkRecord delete) {
        String original = originalName(field);
        if (original.startsWith("__") || addedFields.contains(original)) {
            return true;
        }
        List<String> keyFields =
                delete.key() instanceof String text ? UnparsedJson.fieldNames(text) : Selector.fieldNames(delete.key());
        return !keyIsFromValue
                && (keyFields.contains(field)
                        || keyFields.contains(original)
                        || extractedKeyField.equals(Optional.of(original)));
    }

    private void fail(String option, Selector selector) {
        String finding = keyIsFromValue
                ? "ValueToKey has replaced the record key, which would show whether that column is in the primary key"
                : "the source's record key lacks that column";
        throw new RecordException(
                RecordException.Reaction.FAIL,
                option + " reads " + selector + " from a Debezium delete, but " + finding
                        + ". Debezium may fill columns outside the primary key with zeros or empty strings, so the"
                        + " delete could miss its row or hit another one. Use the source's record key or a header"
                        + " instead. If the sink reads only the primary key, or the source logged the whole deleted row,"
                        + " as with REPLICA IDENTITY FULL or MySQL, " + ACCEPT);
    }

    /** Must be called for a delete if the name of its table or index contains the topic. */
    public void requireTopicOfWrites() {
        timestampRouter.ifPresent(
                transform -> failForTarget(transform + " puts the record's timestamp into the topic"));
    }

    /** Must be called for a delete, with each placeholder in the name of its index. */
    public void requireNameOfWrites(SinkRecord delete, String option, Placeholder placeholder) {
        SelectorRoot root = placeholder.selector().root();
        if (root == SelectorRoot.TOPIC) {
            requireTopicOfWrites();
        } else if (root == SelectorRoot.TIMESTAMP) {
            failForTarget(option + " contains the record's timestamp");
        } else if (root == SelectorRoot.VALUE && delete.value() == null) {
            failForTarget(option + " contains " + placeholder + ", which a tombstone lacks");
        }
    }

    private void failForTarget(String cause) {
        if (!isAccepted) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "the delete may go to a different " + kindOfTarget + " from the data that it deletes, because "
                            + cause
                            + ". Use a name that is the same for all records of a key, or stop deleting. If each"
                            + " delete does get the name of its key's writes, " + ACCEPT);
        }
    }
}
