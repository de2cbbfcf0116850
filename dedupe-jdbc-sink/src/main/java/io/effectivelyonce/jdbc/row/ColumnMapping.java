package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * Maps the fields of a record's value to columns. That depends only on names, so consecutive records with the same
 * fields share one mapping.
 *
 * @param keyNames the names of the key columns
 * @param fieldNames the names of all fields of the value
 * @param mappedFields the fields that are written to columns outside of the key
 * @param flagField the position of the field that is named like the column for soft deletes, if it would be written
 * @param versionField the same for the version column
 */
record ColumnMapping(
        List<String> keyNames,
        List<String> fieldNames,
        List<MappedField> mappedFields,
        OptionalInt flagField,
        OptionalInt versionField) {
    static final ColumnMapping EMPTY =
            new ColumnMapping(List.of(), List.of(), List.of(), OptionalInt.empty(), OptionalInt.empty());

    /** The position of a field in the value, and the name of its column. */
    record MappedField(int field, String column) {}

    /**
     * Creates the mapping for records with these key columns and fields.
     *
     * @throws RecordException if a field would be lost
     */
    static ColumnMapping of(TableConfig config, List<ColumnValue> key, List<ColumnValue> fields) {
        List<String> keyNames = names(key);
        Set<String> reserved = new HashSet<>(keyNames);
        reserved.addAll(config.ownColumns());
        refuseMisspeltEntry(config, keyNames, names(fields));
        Optional<String> flag = config.deletes().flatMap(TableConfig.Deletes::flag);
        Optional<String> version = config.versioning().map(TableConfig.Versioning::column);
        OptionalInt flagField = OptionalInt.empty();
        OptionalInt versionField = OptionalInt.empty();
        Set<String> used = new HashSet<>();
        List<MappedField> mappedFields = new ArrayList<>(fields.size());
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i).name();
            String name = config.tables().column(field);
            boolean selected = config.fields().isEmpty() || config.fields().contains(field);
            if (selected && version.equals(Optional.of(name))) {
                versionField = OptionalInt.of(i);
            }
            if (selected && flag.equals(Optional.of(name))) {
                flagField = OptionalInt.of(i);
            }
            if (selected && !reserved.contains(name)) {
                if (!used.add(name)) {
                    throw new RecordException("two fields of the value would be written to column " + name + "; set "
                            + TableModeOptions.QUOTE + "=always, or rename one");
                }
                mappedFields.add(new MappedField(i, name));
            }
        }
        return new ColumnMapping(keyNames, names(fields), mappedFields, flagField, versionField);
    }

    /** A listed field may be absent, because its column is added first, unless another field is spelt like it. */
    private static void refuseMisspeltEntry(TableConfig config, List<String> keyNames, List<String> fields) {
        Set<String> absent = new TreeSet<>(config.fields());
        fields.forEach(absent::remove);
        keyNames.forEach(absent::remove);
        for (String listed : absent) {
            for (String field : fields) {
                if (!config.fields().contains(field)
                        && !keyNames.contains(field)
                        && SimilarNames.areSimilar(listed, field)) {
                    throw new RecordException(
                            Reaction.FAIL,
                            TableModeOptions.FIELDS_WHITELIST + " has " + ColumnValue.quoted(listed)
                                    + ", but the record's field is spelt " + ColumnValue.quoted(field)
                                    + ", and would not be written; correct the"
                                    + " list, or rename the field with the transform ReplaceField. If it is another field, exclude it with"
                                    + " that transform");
                }
            }
        }
    }

    /** Fails the task if the list matches nothing in a complete row. A partial record may lack all listed fields. */
    void requireListedField(TableConfig config) {
        if (!config.fields().isEmpty()
                && !fieldNames.stream().map(config.tables()::column).allMatch(keyNames::contains)
                && Collections.disjoint(config.fields(), fieldNames)
                && Collections.disjoint(config.fields(), keyNames)) {
            throw new RecordException(
                    Reaction.FAIL,
                    TableModeOptions.FIELDS_WHITELIST
                            + " matches no field of a Debezium row, so only its key would be written. List the fields"
                            + " under the names that they have after all transforms, and without a topic or a"
                            + " table. To write only the key, list one of its fields");
        }
    }

    boolean fits(List<ColumnValue> key, List<ColumnValue> fields) {
        return haveNames(key, keyNames) && haveNames(fields, fieldNames);
    }

    private static List<String> names(List<ColumnValue> columns) {
        return columns.stream().map(ColumnValue::name).toList();
    }

    private static boolean haveNames(List<ColumnValue> columns, List<String> names) {
        if (columns.size() != names.size()) {
            return false;
        }
        for (int i = 0; i < names.size(); i++) {
            if (!columns.get(i).name().equals(names.get(i))) {
                return false;
            }
        }
        return true;
    }
}
