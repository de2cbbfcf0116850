package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.RowPreview;
import io.effectivelyonce.jdbc.table.RowVersionReader;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Describes the changes of a connector in table mode. */
final class TableMode implements WriteMode {
    private final TableConfig config;
    private final Dialect dialect;
    private final MetadataFields metadata;

    TableMode(TableConfig config, Dialect dialect, MetadataFields metadata) {
        this.config = config;
        this.dialect = dialect;
        this.metadata = metadata;
    }

    @Override
    public List<Effect> preview(Change change, OnDemandConnection database) {
        return List.of(effect(Change.Row.in(change), database));
    }

    private Effect effect(RowChange row, OnDemandConnection database) {
        String verb = row.deletion() ? "delete" : ChoiceValidator.word(config.mode());
        String version =
                row.version().isPresent() ? ", version " + row.version().getAsLong() : "";
        String action = verb + " " + row.table() + version;
        try {
            return database.run("planning the row", connection -> planned(action, row, connection));
        } catch (RecordException e) {
            throw e;
        } catch (ConnectException e) {
            return new Effect(action, "", columns(row), "", "The SQL depends on the table: " + e.getMessage());
        }
    }

    /** A table that doesn't fit the record would fail the task, so the preview must not accept the record. */
    private Effect planned(String action, RowChange row, Connection connection) throws SQLException, DatabaseException {
        try {
            return new RowPreview(row.table(), others -> dialect.tables(connection, others)).of(action, row);
        } catch (DatabaseException e) {
            if (e.reason() == FailureCause.MISCONFIGURED) {
                throw new RecordException(RecordException.Reaction.FAIL, e.getMessage());
            }
            throw e;
        }
    }

    private static Map<String, String> columns(RowChange row) {
        Map<String, String> values = new LinkedHashMap<>();
        Stream.concat(row.key().stream(), row.others().stream())
                .filter(column -> column.value().present())
                .forEach(column -> values.put(column.name(), PreviewValues.text(column.value())));
        return values;
    }

    @Override
    public WriteSet writeSet(Change change) {
        RowChange row = Change.Row.in(change);
        return new WriteSet(Set.of(row.rowId()), scopeOf(row), row.version(), row.deletion(), writtenColumns(row));
    }

    private WriteSet.Columns writtenColumns(RowChange row) {
        if (row.version().isEmpty() || config.defaultsMissingFields()) {
            return WriteSet.Columns.ALL;
        }
        Set<String> names = row.others().stream()
                .filter(column -> column.value().present())
                .map(ColumnValue::name)
                .collect(Collectors.toSet());
        return new WriteSet.Columns(names, row.replacesEarlierChanges());
    }

    /** Without key columns, each record inserts a row of its own. */
    private WriteSet.Scope scopeOf(RowChange row) {
        if (config.versioning().isPresent()) {
            return WriteSet.Scope.NONE;
        }
        return row.key().isEmpty() ? WriteSet.Scope.KEY : WriteSet.Scope.ROW_AND_KEY;
    }

    @Override
    public boolean hasVersionedRows() {
        return config.versioning().isPresent() && !config.offsetsAreVersions();
    }

    @Override
    public Optional<VersionedWrite> versionedWrite(SinkRecord record, Change change) {
        return hasVersionedRows() ? change.versionedRow().map(this::ofRow) : Optional.empty();
    }

    @Override
    public long fingerprint(SinkRecord record, Change change) {
        RowChange row = Change.Row.in(change);
        long key = config.keyMode() == TableConfig.KeyMode.KAFKA ? 0 : fingerprint(row.key());
        return Fingerprint.combine(key, row.deletion() ? 0 : contents(row));
    }

    private VersionedWrite ofRow(RowChange row) {
        long rowHash = Fingerprint.combine(Fingerprint.of(row.table().parts()), fingerprint(row.key()));
        return new VersionedWrite(rowHash, row.version().orElseThrow(), row.deletion(), () -> contents(row));
    }

    /** Returns a hash of the columns outside of the key, except those that differ between duplicates of an event. */
    private long contents(RowChange row) {
        long hash = 1;
        for (ColumnValue column : row.others()) {
            SelectedValue field = column.value();
            if (!metadata.isMetadata(column.name(), field.value())) {
                hash += Fingerprint.ofField(
                        column.name(), metadata.comparable(column.name(), field.schema(), field.value()));
            }
        }
        return hash;
    }

    /** Returns a hash that doesn't depend on the order of the columns. */
    private static long fingerprint(List<ColumnValue> columns) {
        long hash = 1;
        for (ColumnValue column : columns) {
            hash += Fingerprint.ofField(column.name(), column.value().value());
        }
        return hash;
    }

    @Override
    public List<RowVersion> rowVersions(List<Change> changes, OnDemandConnection database) {
        List<RowChange> rows = changes.stream().map(Change.Row::in).toList();
        return rows.isEmpty() || config.versioning().isEmpty()
                ? Collections.nCopies(rows.size(), new RowVersion.NotHigher())
                : database.run(
                        "reading the versions of rows",
                        connection -> new RowVersionReader(others -> dialect.tables(connection, others)).read(rows));
    }
}
