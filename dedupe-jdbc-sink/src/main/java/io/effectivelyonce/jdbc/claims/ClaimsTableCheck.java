package io.effectivelyonce.jdbc.claims;

import static io.effectivelyonce.jdbc.claims.ClaimsLayout.CONSUMER;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.DAY;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.EVENT_ID;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.TIME;

import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.event.EventIdType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds all reasons why an existing table may reject a claim, or treat two events as one. Each problem is fixed by
 * setting an option, by an ALTER that doesn't affect the table's other users, or, as a last resort, by migrating the
 * claims to a new table. The constructor runs all checks.
 */
final class ClaimsTableCheck {
    private static final int USUAL_LENGTH = 255;

    private final ClaimsConfig config;
    private final ClaimsLayout layout;
    private final ClaimsMigration migration;
    private final boolean partitionedByDay;
    private final List<String> problems = new ArrayList<>();
    private final List<String> alterations = new ArrayList<>();
    private boolean needsNewTable;

    /** @param others the problems that only this database has, each of which a new table would cure */
    ClaimsTableCheck(
            ClaimsConfig config,
            ClaimsLayout layout,
            ClaimsMigration migration,
            boolean partitionedByDay,
            List<String> others) {
        this.config = config;
        this.layout = layout;
        this.migration = migration;
        this.partitionedByDay = partitionedByDay;
        others.forEach(this::cureByNewTable);
        checkPartitions();
        Optional<ClaimsColumn> id = layout.column(EVENT_ID);
        if (id.isEmpty()) {
            cureByNewTable("has no column event_id");
            return;
        }
        checkId(id.get());
        checkConsumer();
        checkRetention();
        checkRequiredColumns();
    }

    /** Returns the problems, each worded to follow the table's name in a message. */
    List<String> problems() {
        return problems;
    }

    /** Returns the clauses of an ALTER TABLE that cure the problems which no option cures. */
    List<String> alterations() {
        return alterations;
    }

    boolean needsNewTable() {
        return needsNewTable;
    }

    private void cureByAlter(String problem, String clause) {
        problems.add(problem);
        alterations.add(clause);
    }

    private void cureByNewTable(String problem) {
        problems.add(problem);
        needsNewTable = true;
    }

    private void checkPartitions() {
        if (config.daily() && !partitionedByDay) {
            problems.add("is not partitioned by RANGE (event_day), but " + RetentionOptions.LAYOUT + " is daily; set "
                    + RetentionOptions.LAYOUT + "=plain");
        } else if (!config.daily() && partitionedByDay) {
            problems.add("is partitioned by event_day; set " + RetentionOptions.LAYOUT + "=daily");
        }
    }

    private void checkId(ClaimsColumn id) {
        String mismatch = "has event_id of type " + id.declared() + ", but " + EventIdOptions.TYPE + " is "
                + config.type().columnType();
        if (id.kind() == Kind.UUID) {
            if (config.type() != EventIdType.UUID) {
                String keep = "; if all IDs are UUIDs, set " + EventIdOptions.TYPE + "=uuid, and keep the table";
                cureByNewTable(config.composite() ? mismatch : mismatch + keep);
            }
        } else if (id.isExactText() || id.kind() == Kind.INEXACT_TEXT) {
            if (config.type() != EventIdType.TEXT) {
                problems.add(mismatch + "; set " + EventIdOptions.TYPE + "=text");
            }
            checkExactness(id, id.length());
        } else {
            cureByNewTable(mismatch);
        }
    }

    private void checkExactness(ClaimsColumn column, int length) {
        if (column.kind() == Kind.INEXACT_TEXT) {
            cureByAlter(
                    "has " + column.name() + " of type " + column.declared() + ", which may treat different values as"
                            + " equal, so a new event could be skipped as a duplicate",
                    migration.toExactText(column, length));
        }
    }

    private void checkConsumer() {
        Optional<ClaimsColumn> found = layout.column(CONSUMER);
        int length = Math.max(USUAL_LENGTH, config.consumer().length());
        if (found.isEmpty()) {
            addConsumer(length);
            return;
        }
        ClaimsColumn consumer = found.get();
        Optional<String> whyNotStorable = consumer.whyNotStorable(config.consumer());
        if (!consumer.isExactText() && consumer.kind() != Kind.INEXACT_TEXT) {
            cureByNewTable("has consumer of type " + consumer.declared() + ", which may reject or alter names");
        } else if (whyNotStorable.isPresent()) {
            cureByAlter(
                    "can't hold the name in " + DedupeOptions.CONSUMER + ", which " + whyNotStorable.get(),
                    migration.toExactText(consumer, length));
        } else {
            checkExactness(consumer, consumer.length());
        }
        checkKeys(consumer);
    }

    /**
     * The new column's default and the old key let the program that has filled the table continue unchanged, even if it
     * references that key in ON CONFLICT.
     */
    private void addConsumer(int length) {
        Set<String> key = Set.of(EVENT_ID);
        if (!layout.keys().contains(key)) {
            cureByNewTable("has no column consumer");
            return;
        }
        cureByAlter("has no column consumer", migration.addConsumer(length) + ", ADD UNIQUE (event_id, consumer)");
        if (layout.column(TIME).isEmpty() && config.retention().isEmpty()) {
            // The CLI needs the time of a claim in order to apply its event again.
            alterations.add(migration.addTime());
        }
        checkFurtherKeys(key);
    }

    private void checkKeys(ClaimsColumn consumer) {
        Set<String> key = partitionedByDay ? Set.of(EVENT_ID, CONSUMER, DAY) : Set.of(EVENT_ID, CONSUMER);
        if (layout.keys().contains(key)) {
            // A key on the ID alone can't reject a claim of the only consumer that uses the table.
            boolean isOnlyConsumer = consumer.defaultValue().equals(Optional.of(config.consumer()));
            checkFurtherKeys(isOnlyConsumer && !partitionedByDay ? Set.of(EVENT_ID) : key);
        } else if (layout.keys().stream().anyMatch(columns -> columns.contains(TIME))) {
            cureByNewTable(
                    "has processed_at in its key: a redelivered event would get another key, and be applied twice");
        } else {
            cureByNewTable("has no unique key over exactly the whole columns (event_id, consumer"
                    + (partitionedByDay ? ", event_day)" : ")"));
        }
    }

    /** A further key is harmless if it includes the columns that identify a claim, or a number that is always new. */
    private void checkFurtherKeys(Set<String> identifying) {
        for (Set<String> key : layout.keys()) {
            if (!key.containsAll(identifying) && key.stream().noneMatch(this::isNewInEachClaim)) {
                cureByNewTable("has the additional unique key " + key + ", which may reject event IDs");
            }
        }
    }

    private boolean isNewInEachClaim(String name) {
        Optional<ClaimsColumn> column = layout.column(name);
        return column.isPresent()
                && !name.equals(TIME)
                && (column.get().numbered() || layout.filledColumns().contains(column.get()));
    }

    private void checkRetention() {
        if (config.retention().isEmpty()) {
            return;
        }
        requireColumn(
                DAY,
                Kind.DATE,
                "has no column event_day of type date, which determines how long event IDs are retained",
                migration.addDay());
        requireColumn(
                TIME,
                Kind.TIMESTAMP,
                "has no column processed_at with a timestamp, which protects recent event IDs from deletion",
                migration.addTime());
    }

    private void requireColumn(String name, Kind kind, String problem, String addition) {
        if (layout.column(name).isEmpty()) {
            cureByAlter(problem, addition);
        } else if (!layout.has(name, kind)) {
            cureByNewTable(problem);
        }
    }

    private void checkRequiredColumns() {
        Set<String> filled = new HashSet<>(Set.of(EVENT_ID, CONSUMER));
        layout.filledColumns().forEach(column -> filled.add(column.name()));
        if (config.retention().isPresent() || partitionedByDay) {
            filled.add(DAY);
        }
        for (ClaimsColumn column : layout.columns()) {
            if (column.notNull() && column.lacksDefault() && !filled.contains(column.name())) {
                String problem = "requires a value for " + column.name() + ", which the sink doesn't fill";
                if (column.name().equals(DAY)) {
                    problems.add(problem + " without a retention; set " + RetentionOptions.KEEP);
                } else {
                    cureByAlter(problem, migration.allowNull(column));
                }
            }
        }
    }
}
