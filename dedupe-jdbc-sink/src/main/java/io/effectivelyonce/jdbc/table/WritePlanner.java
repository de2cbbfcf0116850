package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.InsertMode;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.table.RowWrite.Kind;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.VersionUnits;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Decides which write each change needs and which outcome it has, as if the previous changes had already been written.
 * One planner handles the changes that have the same table and the same key columns.
 */
public final class WritePlanner {
    private static final Comparator<EncodedChange> BY_VERSION =
            Comparator.comparingLong(row -> row.version().orElseThrow());

    /**
     * A planned write, with the change that it comes from.
     *
     * @param key identifies the row: its {@link RowState#rowNumber} if the row was read, and otherwise its key values
     *     as strings
     */
    public record Step(EncodedChange row, Object key, RowWrite write) {
        public boolean hasFormOf(Step other) {
            return write.form().equals(other.write.form());
        }
    }

    private final TableConfig config;
    private final List<Step> steps;

    /**
     * The state of each row after the changes that were planned so far. This map and the next three are keyed by
     * {@link RowState#rowNumber}.
     */
    private final Map<Object, RowState> states = new HashMap<>();

    private final Map<Object, EncodedChange> inserted = new HashMap<>();
    private final Map<Object, EncodedChange> deleted = new HashMap<>();
    private final Map<Object, EncodedChange> skippedUpdates = new HashMap<>();
    private boolean deletesMissingRow;

    /**
     * @param steps the list that collects the writes; the planners of several tables share it, so that it keeps the
     *     order of the events
     */
    public WritePlanner(TableConfig config, List<Step> steps) {
        this.config = config;
        this.steps = steps;
    }

    /**
     * Returns the first change of each row that didn't exist. Such a row couldn't be locked, so another session may
     * have inserted and deleted it meanwhile.
     */
    List<EncodedChange> inserted() {
        return List.copyOf(inserted.values());
    }

    /** Returns the last deletion of each row that was deleted. */
    List<EncodedChange> deleted() {
        return List.copyOf(deleted.values());
    }

    /**
     * Returns the last update of each deleted row that was skipped because it lacks values. A row is only inserted
     * again with all its values, unless its key has changed, so the source has usually resent an old update. But the
     * insert may also have been rejected, and must then not be applied later as if it were the row's newest state.
     */
    List<EncodedChange> skippedUpdates() {
        return List.copyOf(skippedUpdates.values());
    }

    boolean deletesMissingRow() {
        return deletesMissingRow;
    }

    /** Returns the state that a row has after the changes that were planned so far. */
    RowState current(RowState initial) {
        return states.getOrDefault(initial.rowNumber(), initial);
    }

    /** Plans a change without knowing the state of its row, which was neither read nor locked. */
    public Outcome addWithoutState(EncodedChange row) {
        if (row.deletion()) {
            addStep(row, row.key(), Kind.DELETE, List.of(), List.of());
        } else {
            addWrite(row, row.key(), config.mode() == InsertMode.INSERT ? Kind.INSERT : Kind.UPSERT);
        }
        return Outcome.APPLIED;
    }

    /**
     * Plans the next change, whose row was read and locked.
     *
     * @param initial the state of the row before the first change of the batch
     * @throws RecordException if there is no row to update
     */
    Outcome add(EncodedChange row, RowState initial) {
        RowState state = current(initial);
        Optional<Outcome> late = outcomeIfDropped(config, row, state);
        if (late.isPresent()) {
            if (hasCoarserUnit(row, state)) {
                throw VersionUnits.mixedUnits();
            }
            return late.get();
        }
        if (config.remembersDeleted()
                && state.isDeleted()
                && !row.unavailableColumns().isEmpty()
                && !row.keyChanged()) {
            skippedUpdates.merge(initial.rowNumber(), row, BinaryOperator.maxBy(BY_VERSION));
            return Outcome.STALE;
        }
        if (row.deletion()) {
            states.put(initial.rowNumber(), delete(row, state));
        } else if (config.mode() == InsertMode.UPDATE && !state.exists()) {
            failUnlessMissingRowsAreIgnored();
        } else if (!state.exists() && !row.unavailableColumns().isEmpty()) {
            throw new RecordException(
                    "column " + ColumnValue.quoted(row.unavailableColumns().get(0))
                            + " has no value in the record, because the source omits unchanged TOAST values, and"
                            + " there is no row that has it; take a new snapshot of the source table (see "
                            + MessageParts.REPAIR_OF_COPY + "). " + UnavailableValue.FIX);
        } else {
            if (skippedUpdates.containsKey(initial.rowNumber())) {
                refuseIfOlder(
                        row, skippedUpdates.get(initial.rowNumber()).version().orElseThrow());
            }
            addWrite(row, initial.rowNumber(), kindOfWrite(row, state));
            if (!initial.exists()) {
                inserted.putIfAbsent(initial.rowNumber(), row);
            }
            states.put(initial.rowNumber(), state.written(row.version(), /* asDeleted= */ false));
        }
        return Outcome.APPLIED;
    }

    /**
     * Returns duplicate or stale if the change comes too late for the row's state. Many producers send a delete with
     * the version of the row's last update, so a delete wins against a write of its version. Two changes never share an
     * offset.
     */
    static Optional<Outcome> outcomeIfLate(TableConfig config, EncodedChange row, RowState state) {
        OptionalLong highest = state.highestVersion();
        if (row.version().isEmpty() || highest.isEmpty() || row.version().getAsLong() > highest.getAsLong()) {
            return Optional.empty();
        }
        if (row.version().getAsLong() < highest.getAsLong()) {
            return Optional.of(Outcome.STALE);
        }
        if (config.offsetsAreVersions()) {
            return Optional.of(Outcome.DUPLICATE);
        }
        if (row.deletion()) {
            return state.isLive() ? Optional.empty() : Optional.of(Outcome.DUPLICATE);
        }
        return Optional.of(state.isLive() ? Outcome.DUPLICATE : Outcome.STALE);
    }

    /**
     * Like {@link #outcomeIfLate}, but rejects a write that has a delete's version and a new event ID. That write is
     * not a duplicate of the last update, so it may create the row again.
     */
    static Optional<Outcome> outcomeIfDropped(TableConfig config, EncodedChange row, RowState state) {
        Optional<Outcome> late = outcomeIfLate(config, row, state);
        boolean losesTie =
                late.equals(Optional.of(Outcome.STALE)) && row.version().equals(state.highestVersion());
        if (losesTie
                && config.versioning()
                        .filter(TableConfig.Versioning::detectsDuplicateEvents)
                        .isPresent()) {
            throw new RecordException(
                    "the row was deleted with the version that this new event has, so it is unclear which came"
                            + " first. If the event creates the row again, publish it with a new ID and a higher version."
                            + " If it preceded the delete, as for a second sink that writes this table, dismiss or skip"
                            + " it. If you are rebuilding the table, delete its rows in the table of deleted rows before the replay");
        }
        return late;
    }

    /** Returns whether a late change only seems stale, because its version is a timestamp in a coarser unit. */
    static boolean hasCoarserUnit(EncodedChange late, RowState state) {
        return VersionUnits.isLowerButLater(
                late.version().orElseThrow(), state.highestVersion().orElseThrow());
    }

    /** Rejects an insert that is older than one of the {@link #skippedUpdates} of its row. */
    static void refuseIfOlder(EncodedChange insert, long skippedVersion) {
        if (insert.version().orElseThrow() < skippedVersion) {
            throw new RecordException("the record would insert a stale row: a later update of that row, with version "
                    + skippedVersion
                    + ", was skipped, because it lacked a TOAST value while the row was missing; take a new"
                    + " snapshot of the source table (see " + MessageParts.REPAIR_OF_COPY + "). "
                    + UnavailableValue.FIX);
        }
    }

    private Kind kindOfWrite(EncodedChange row, RowState state) {
        if (config.mode() == InsertMode.UPDATE || (state.exists() && row.lacksRequired())) {
            return Kind.UPDATE;
        }
        return config.mode() == InsertMode.INSERT ? Kind.INSERT : upsertKind(row, state);
    }

    private static Kind upsertKind(EncodedChange row, RowState state) {
        if (row.definition().upserts()) {
            return Kind.UPSERT;
        }
        return state.exists() ? Kind.UPDATE : Kind.INSERT;
    }

    private void failUnlessMissingRowsAreIgnored() {
        if (config.onMissingRow().isPresent()) {
            throw new RecordException(
                    config.onMissingRow().get(),
                    "there is no row with this key to update; insert it first, set " + TableModeOptions.INSERT_MODE
                            + "=upsert, or " + TableModeOptions.ON_MISSING_ROW + "=ignore");
        }
    }

    private RowState delete(EncodedChange row, RowState state) {
        Object key = state.rowNumber();
        if (config.softDeleteColumn().isPresent()) {
            return softDelete(row, state);
        }
        if (state.exists()) {
            addStep(row, key, Kind.DELETE, List.of(), List.of());
        } else {
            deletesMissingRow = true;
        }
        deleted.put(key, row);
        return state.gone(row.version());
    }

    /**
     * Plans a soft delete, which sets the row's flag. A missing row is inserted as deleted only if there is a version
     * to store.
     */
    private RowState softDelete(EncodedChange row, RowState state) {
        if (!state.exists() && row.version().isEmpty()) {
            return state;
        }
        addWrite(row, state.rowNumber(), state.exists() ? Kind.UPDATE : upsertKind(row, state));
        return state.written(row.version(), /* asDeleted= */ true);
    }

    private void addWrite(EncodedChange row, Object key, Kind kind) {
        Optional<String> flag = config.softDeleteColumn();
        if (flag.isEmpty()) {
            addStep(row, key, kind, row.names(), row.textValues());
            return;
        }
        List<String> names = new ArrayList<>(row.names());
        List<String> textValues = new ArrayList<>(row.textValues());
        names.add(flag.get());
        textValues.add(row.deletion() ? "1" : "0");
        addStep(row, key, kind, names, textValues);
    }

    private void addStep(EncodedChange row, Object key, Kind kind, List<String> names, List<String> textValues) {
        List<String> columns = new ArrayList<>(row.keyNames());
        List<String> values = new ArrayList<>(row.key());
        columns.addAll(names);
        values.addAll(textValues);
        config.versioning().ifPresent(versioning -> {
            columns.add(versioning.column());
            values.add(Long.toString(row.version().orElseThrow()));
        });
        boolean replacesRow = config.defaultsMissingFields() && !row.deletion() && kind != Kind.INSERT;
        List<String> defaulted = replacesRow ? columnsWithoutField(row, columns) : List.of();
        steps.add(new Step(
                row, key, new RowWrite(kind, row.definition(), row.key().size(), columns, values, defaulted)));
    }

    /**
     * Returns the columns that a whole row leaves to their defaults. A row never gets another primary key or number.
     */
    private List<String> columnsWithoutField(EncodedChange row, List<String> written) {
        TableDefinition table = row.definition();
        List<String> kept = Stream.of(written, row.unavailableColumns(), table.primaryKey(), table.orderedDefaults())
                .flatMap(List::stream)
                .toList();
        List<String> listed =
                config.fields().stream().map(config.tables()::column).toList();
        return table.columns().keySet().stream()
                .filter(column -> !table.column(column).generated()
                        && !table.column(column).identity())
                .filter(column -> kept.stream().noneMatch(name -> table.isSameColumn(name, column)))
                .filter(column ->
                        listed.isEmpty() || listed.stream().anyMatch(name -> table.isSameColumn(name, column)))
                .toList();
    }
}
