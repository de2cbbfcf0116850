package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.json.NulBehavior;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.truncate.Truncates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configuration of table mode.
 *
 * @param mode what a record does to its row
 * @param keyMode where the key of a row comes from
 * @param keyFields the fields of the key, or the names of its columns; empty for all fields
 * @param tables maps topics to tables
 * @param fields the fields of the value that are written; empty for all
 * @param defaultsMissingFields whether a record is the whole row, so that a column without a field gets its default
 * @param deletes how rows are deleted; empty if they aren't
 * @param ignoresTombstones whether the user has chosen to skip a tombstone that deletes nothing, or rows have no key
 * @param truncates the truncates of the source table that the user has listed
 * @param versioning the settings that let only newer versions be written; empty if events are written regardless of
 *     versions
 * @param create whether a missing table is created
 * @param evolve whether a missing column is added
 * @param onMissingRow what happens to an update that finds no row; empty to ignore it
 * @param unavailable the placeholder for a value that the source connector did not receive
 * @param onNul what happens to the character NUL in the columns outside of the key
 * @param encoder converts values to the strings that are sent to the database
 * @param topics the topics with which records reach the sink; empty if unknown
 * @param topicNames maps a topic to the name that its records have after the transforms
 * @param replica whether foreign keys and triggers are switched off, if the role may do that
 * @param statedOrigin whether the user has explicitly configured foreign keys and triggers to stay active, so that no
 *     warning is needed
 * @param transactionPerEvent when an event gets a transaction of its own
 */
public record TableConfig(
        InsertMode mode,
        KeyMode keyMode,
        List<String> keyFields,
        TableNameFormat tables,
        Set<String> fields,
        boolean defaultsMissingFields,
        Optional<Deletes> deletes,
        boolean ignoresTombstones,
        Truncates truncates,
        Optional<Versioning> versioning,
        boolean create,
        boolean evolve,
        Optional<Reaction> onMissingRow,
        UnavailableValue unavailable,
        NulBehavior onNul,
        NamedValueEncoder encoder,
        List<String> topics,
        TransformedTopicNames topicNames,
        boolean replica,
        boolean statedOrigin,
        TransactionPerEvent transactionPerEvent) {

    /** Returns whether records with the same Kafka key can insert different rows, whose offsets aren't stored. */
    public boolean mayAppendRowsOfKey() {
        return mode != InsertMode.UPDATE && keyMode != KeyMode.RECORD_KEY && keyMode != KeyMode.KAFKA;
    }

    /** The way in which a record that isn't a deletion changes its row. */
    public enum InsertMode {
        /** The row must be new. */
        INSERT,
        /** The row is inserted, or its columns are set. */
        UPSERT,
        /** The row must exist, and its columns are set. */
        UPDATE
    }

    /** Where the key of a row comes from. */
    public enum KeyMode {
        /** Rows have no key. */
        NONE,
        /** The key consists of the topic, partition and offset of the record. */
        KAFKA,
        /** The key is the record key, or fields of the record key. */
        RECORD_KEY,
        /** The key consists of fields of the record value. */
        RECORD_VALUE,
        /** The key consists of headers of the record. */
        RECORD_HEADER
    }

    /**
     * The settings for deleting rows.
     *
     * @param flag the column that marks a row as deleted; empty if the row itself is deleted
     * @param when the records other than tombstones that are deletions; it lists no type if only tombstones delete
     */
    public record Deletes(Optional<String> flag, TypeCondition when) {}

    /**
     * The settings that let a record change its row only if the record has a higher version than the row.
     *
     * @param from where a record carries its version
     * @param column the column that stores the version
     * @param deletedRowsTable the table that stores the versions of deleted rows
     * @param createsDeletedRowsTable whether that table is created if it is missing
     * @param detectsDuplicateEvents whether event IDs keep a producer's duplicates from reaching the comparison of
     *     versions
     */
    public record Versioning(
            Selector from,
            String column,
            TableName deletedRowsTable,
            boolean createsDeletedRowsTable,
            boolean detectsDuplicateEvents,
            boolean acceptsShadowedFields) {}

    /**
     * Returns whether the versions of deleted rows are stored in the table of deleted rows, which is necessary with
     * versions and hard deletes.
     */
    public boolean remembersDeleted() {
        return versioning.isPresent()
                && deletes.filter(deletion -> deletion.flag().isEmpty()).isPresent();
    }

    /** Returns the column that marks a row as deleted, if deletes are soft. */
    public Optional<String> softDeleteColumn() {
        return deletes.flatMap(Deletes::flag);
    }

    /** Returns the version column and the flag for soft deletes, which the sink fills itself. */
    public List<String> ownColumns() {
        return Stream.concat(versioning.map(Versioning::column).stream(), softDeleteColumn().stream())
                .toList();
    }

    public boolean offsetsAreVersions() {
        return versioning.isPresent() && versioning.get().from().root() == SelectorRoot.OFFSET;
    }

    /** Returns whether the sink updates or deletes rows, and so has to find them by a unique key. */
    public boolean changesExistingRows() {
        return mode != InsertMode.INSERT || deletes.isPresent();
    }
}
