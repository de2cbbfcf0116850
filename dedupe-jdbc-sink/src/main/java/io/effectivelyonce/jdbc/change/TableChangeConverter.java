package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.row.RowChangeConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.EventId;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts a record to the change of a row. */
final class TableChangeConverter implements ChangeConverter {
    private final TableConfig config;
    private final RowChangeConverter rows;
    private final Optional<Reaction> onUnmatched;

    TableChangeConverter(TableConfig config, Optional<Reaction> onUnmatched) {
        this.config = config;
        this.rows = new RowChangeConverter(config);
        this.onUnmatched = onUnmatched;
    }

    @Override
    public Optional<Match> match(SinkRecord record) {
        // A sink that only adds rows keeps a log, in which a truncate is an event like any other.
        boolean isCopy = config.changesExistingRows() && config.keyMode() != TableConfig.KeyMode.KAFKA;
        if (isCopy && config.truncates().skips(record)) {
            return Optional.empty();
        }
        Optional<RowChange> row = rows.read(record);
        return row.isPresent() ? Optional.of(id -> new Change.Row(row.get())) : matchTombstone(record);
    }

    /** Decides what becomes of a tombstone that deletes nothing. */
    private Optional<Match> matchTombstone(SinkRecord tombstone) {
        if (config.ignoresTombstones() || rows.repeatsDeletion(tombstone)) {
            return Optional.empty();
        }
        RecordException error = new RecordException(
                onUnmatched.orElse(Reaction.REJECT),
                "the record is a tombstone that deletes nothing, so its row would stay; " + fix());
        boolean namesNoRow = config.keyMode() == TableConfig.KeyMode.RECORD_VALUE;
        if (namesNoRow || (config.deletes().isEmpty() && onUnmatched.isPresent())) {
            throw error;
        }
        return rows.rowOf(tombstone).map(row -> new Unmatched(new Change.Row(row, Optional.of(error))));
    }

    private String fix() {
        String ignore = ", or set behavior.on.unmatched=ignore to keep such rows";
        if (config.deletes().isPresent()) {
            return "send an event of " + TableModeOptions.DELETE_WHEN_IN
                    + ", whose value has the key or the version that a tombstone lacks" + ignore;
        }
        boolean namesRow = config.keyMode() == TableConfig.KeyMode.RECORD_KEY
                || config.keyMode() == TableConfig.KeyMode.RECORD_HEADER;
        String otherKey = " and " + TableModeOptions.PK_MODE + "=record_key, but only if each record's key equals its"
                + " row's key, because changes otherwise go to the wrong rows";
        return "set " + TableModeOptions.DELETE_ENABLED + "=true" + (namesRow ? "" : otherKey) + ignore;
    }

    private record Unmatched(Change change) implements Match {
        @Override
        public Change toChange(Optional<EventId> id) {
            return change;
        }

        @Override
        public boolean isEvent() {
            return false;
        }
    }
}
