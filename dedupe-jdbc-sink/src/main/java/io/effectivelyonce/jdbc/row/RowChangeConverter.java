package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.VersionExtractor;
import io.effectivelyonce.sink.filter.TypeMatcher;
import io.effectivelyonce.sink.json.ClaimCheckMarkers;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts a record to the change of a row. */
public final class RowChangeConverter {
    /** Debezium puts this header on the record that inserts a row under its new key, after the key was changed. */
    private static final String OLD_KEY = "__debezium.oldkey";

    private static final Set<String> NOT_DELETED = Set.of("false", "0");

    private final TableConfig config;
    private final RowKeyExtractor keyExtractor;
    private final Optional<VersionExtractor> versions;
    private final UnavailableValue unavailable;
    private final Optional<TypeMatcher> deletions;
    private final SourceWarnings sourceWarnings = new SourceWarnings();
    private final RecentDeleteEvents deleteEvents = new RecentDeleteEvents();

    /** The mapping of the previous record, which usually fits the next one too. */
    private ColumnMapping mapping = ColumnMapping.EMPTY;

    public RowChangeConverter(TableConfig config) {
        this.config = config;
        this.keyExtractor = new RowKeyExtractor(config);
        this.versions = config.versioning()
                .map(versioning ->
                        new VersionExtractor(versioning.from(), Reaction.REJECT, versioning.acceptsShadowedFields()));
        this.unavailable = config.unavailable();
        this.deletions = config.deletes()
                .filter(deletes -> !deletes.when().in().isEmpty())
                .map(deletes -> new TypeMatcher(TableModeOptions.DELETE_WHEN_IN, deletes.when()));
    }

    /**
     * Converts a record to a change. The result is empty for a tombstone that deletes nothing.
     *
     * @throws RecordException if the record can't become a row
     */
    public Optional<RowChange> read(SinkRecord record) {
        boolean deletion = deletes(record);
        if (record.value() == null && (config.deletes().isEmpty() || deletesOnlyByEvents())) {
            return Optional.empty();
        }
        if (deletesOnlyByEvents() && deletion) {
            deleteEvents.add(record);
        } else {
            deleteEvents.remove(record);
        }
        List<ColumnValue> key = keyExtractor.of(record);
        checkKey(key);
        SelectorRoot ofKey = config.keyMode() == TableConfig.KeyMode.RECORD_KEY ? SelectorRoot.KEY : SelectorRoot.VALUE;
        key.forEach(column -> DefaultedRecord.refuseIfDefault(record, ofKey, column.name(), column.value()));
        OptionalLong version =
                versions.isPresent() ? OptionalLong.of(versions.get().of(record)) : OptionalLong.empty();
        if (!deletion && unavailable.markers().is(record.value())) {
            throw ClaimCheckMarkers.fault("the value");
        }
        List<ColumnValue> fields =
                deletion ? List.of() : RecordFields.of(record.valueSchema(), record.value(), "value");
        if (!mapping.fits(key, fields)) {
            mapping = ColumnMapping.of(config, key, fields);
        }
        if (mapping.mappedFields().isEmpty() && isOfDebezium(record)) {
            mapping.requireListedField(config);
        }
        mapping.flagField().ifPresent(position -> refuseOwnFlag(fields.get(position)));
        mapping.versionField()
                .ifPresent(position -> refuseOtherVersion(record, fields.get(position), version.getAsLong()));
        List<ColumnValue> others = columnsOutsideKey(record, fields);
        if (key.isEmpty() && others.isEmpty()) {
            throw new RecordException(
                    "the record has no field to write; correct it, or " + TableModeOptions.FIELDS_WHITELIST);
        }
        boolean fromSourceTable = isFromSourceTable(record);
        if (fromSourceTable) {
            sourceWarnings.check(record);
        }
        return Optional.of(new RowChange(
                table(record),
                deletion,
                mapping,
                key,
                others,
                version,
                /* hasSchema= */ record.value() instanceof Struct,
                /* keyChanged= */ record.headers().lastWithName(OLD_KEY) != null,
                fromSourceTable,
                /* whole= */ isOfDebezium(record)));
    }

    /** Debezium names the schema of a row {@code prefix.schema.table.Value}. */
    private static boolean isOfDebezium(SinkRecord record) {
        return record.value() instanceof Struct row
                && String.valueOf(row.schema().name()).endsWith(".Value");
    }

    /**
     * Returns whether the record is a captured row of another table. A sink with offsets as versions is assumed to be a
     * CDC replica.
     */
    private boolean isFromSourceTable(SinkRecord record) {
        return record.value() instanceof Struct && (config.offsetsAreVersions() || isOfDebezium(record));
    }

    /** Returns whether a tombstone lacks the key or the version, which only the value of a delete event has. */
    private boolean deletesOnlyByEvents() {
        return deletions.isPresent()
                && (config.keyMode() == TableConfig.KeyMode.RECORD_VALUE
                        || config.versioning()
                                .filter(versioning -> versioning.from().root() == SelectorRoot.VALUE)
                                .isPresent());
    }

    /** Returns whether a tombstone only follows a delete event, as one does that is sent for log compaction. */
    public boolean repeatsDeletion(SinkRecord tombstone) {
        return deleteEvents.precede(tombstone);
    }

    /**
     * Returns the row that a tombstone names, with its version if it has one. The result is empty if it lacks the key.
     */
    public Optional<RowChange> rowOf(SinkRecord tombstone) {
        List<ColumnValue> key;
        try {
            key = keyExtractor.of(tombstone);
        } catch (RecordException unusableKey) {
            return Optional.empty();
        }
        if (key.isEmpty() || !key.stream().allMatch(column -> column.value().hasValue())) {
            return Optional.empty();
        }
        return Optional.of(new RowChange(
                table(tombstone),
                /* deletion= */ true,
                ColumnMapping.of(config, key, List.of()),
                key,
                List.of(),
                versionIfAny(tombstone),
                /* hasSchema= */ false,
                /* keyChanged= */ false,
                /* fromSourceTable= */ false,
                /* whole= */ false));
    }

    private OptionalLong versionIfAny(SinkRecord tombstone) {
        try {
            return versions.isPresent() ? OptionalLong.of(versions.get().of(tombstone)) : OptionalLong.empty();
        } catch (RecordException withoutVersion) {
            return OptionalLong.empty();
        }
    }

    private boolean deletes(SinkRecord record) {
        return record.value() == null
                || (deletions.isPresent() && deletions.get().matches(record));
    }

    /** Every change but a deletion sets the column for soft deletes to false, whatever the record has for it. */
    private void refuseOwnFlag(ColumnValue field) {
        if (field.value().hasValue()
                && !NOT_DELETED.contains(String.valueOf(field.value().value()).toLowerCase(Locale.ROOT))) {
            // A list that the connector has must stay, or its events would no longer delete their rows.
            String fix = deletions.isPresent()
                    ? "send an event of " + TableModeOptions.DELETE_WHEN_IN
                    : "set delete.when.from to that field and " + TableModeOptions.DELETE_WHEN_IN + "=true";
            throw new RecordException("the record has a value for " + ColumnValue.quoted(field.name())
                    + ", the column for soft deletes, but isn't a deletion, so its row would not be marked; " + fix
                    + ", exclude the field with the transform ReplaceField, or for a new table, set another "
                    + TableModeOptions.DELETE_COLUMN);
        }
    }

    /** The version column gets the version, whatever the record has for it. A time is stored as a number. */
    private void refuseOtherVersion(SinkRecord record, ColumnValue field, long version) {
        Selector from = config.versioning().orElseThrow().from();
        Object own = field.value().value();
        if (own != null
                && !own.equals(from.select(record).value())
                && !own.toString().equals(Long.toString(version))) {
            throw new RecordException(
                    Reaction.FAIL,
                    "the value's field " + ColumnValue.quoted(field.name()) + " differs from the version at " + from
                            + ", which would replace it in the version column; rename the field or exclude it with"
                            + " the transform ReplaceField, or for a new table, set another "
                            + TableModeOptions.VERSION_COLUMN);
        }
    }

    private TableName table(SinkRecord record) {
        try {
            return config.tables().of(record.topic());
        } catch (IllegalArgumentException e) {
            throw new RecordException(Reaction.FAIL, e.getMessage());
        }
    }

    private void checkKey(List<ColumnValue> key) {
        if (key.isEmpty() && config.changesExistingRows()) {
            throw new RecordException("the record has no field for a key; send one from the producer, or choose"
                    + " another "
                    + TableModeOptions.PK_MODE);
        }
        for (ColumnValue column : key) {
            if (!column.value().hasValue()) {
                throw new RecordException("the key column " + column.name() + " is "
                        + (column.value().present() ? "null" : "missing")
                        + ", but a row requires it; send it from the producer, or specify other columns with "
                        + TableModeOptions.PK_FIELDS);
            }
        }
    }

    private List<ColumnValue> columnsOutsideKey(SinkRecord record, List<ColumnValue> fields) {
        List<ColumnValue> others = new ArrayList<>(mapping.mappedFields().size());
        for (ColumnMapping.MappedField mapped : mapping.mappedFields()) {
            SelectedValue value = fields.get(mapped.field()).value();
            others.add(new ColumnValue(mapped.column(), valueToWrite(record, mapped.column(), value)));
        }
        return others;
    }

    /**
     * Returns a missing value for Debezium's placeholder of an unchanged value, so that the column keeps what it has.
     */
    private SelectedValue valueToWrite(SinkRecord record, String name, SelectedValue value) {
        if (unavailable.markers().is(value.value())) {
            throw ClaimCheckMarkers.fault("column " + ColumnValue.quoted(name));
        }
        if (!unavailable.is(value.value())) {
            DefaultedRecord.refuseIfDefault(record, SelectorRoot.VALUE, name, value);
            return config.onNul().apply(value);
        }
        if (config.mode() == TableConfig.InsertMode.INSERT) {
            throw new RecordException("column " + ColumnValue.quoted(name)
                    + " has no value in the record: the source sent "
                    + UnavailableValue.OPTION
                    + " instead, and a new row has no old value to keep. " + UnavailableValue.FIX
                    + ". Alternatively, set " + TableModeOptions.INSERT_MODE + "=upsert");
        }
        sourceWarnings.valueLeftOut(record, name);
        return new SelectedValue(false, value.schema(), null);
    }
}
