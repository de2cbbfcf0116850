package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.config.SqlFragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which rows count as published, in SQL: those that look as the source would leave them. A row that isn't pending may
 * also have failed. To delete a row, {@link Retention} asks for more.
 *
 * <p>A <i>published value</i> is one that {@code published.assignments} gives a column to tell the row's state, as in
 * {@code status = 'sent'}. An <i>unset value</i> is what {@code pending.condition} expects in a column that the source
 * fills later: null, 0 or an empty text, as in {@code sent_by IS NULL}.
 *
 * <p>The <i>published column</i> is the one that the source fills when it publishes a row, such as
 * {@code published_at}. The <i>user's condition</i> is {@code pending.condition}, and its <i>conjuncts</i> are the
 * parts that AND joins.
 */
public final class PublishedRows {
    /** Mappers and MySQL write the year 0, 1 or 1970 for a time that isn't set. */
    private static final String AFTER_UNSET_TIMES = " > '1971-01-01'";

    /** A later time counts as unset too, such as the year 9999. No time zone is a day ahead. */
    static final String BEFORE_TOMORROW = " < current_timestamp + interval '1' day";

    /** The options that say which rows are pending, and what the source assigns to publish one. */
    private final PendingRows<?> rows;

    private final List<? extends Column> columns;
    /**
     * The condition that a row has the published values, such as {@code "status" = ('sent')}; empty if there are none.
     */
    private final Optional<String> hasPublishedValues;

    PublishedRows(PendingRows<?> rows, List<? extends Column> columns) {
        this.rows = rows;
        this.columns = columns;
        // The columns that decide whether a row is pending come first. Otherwise those count that look like a row's
        // state.
        this.hasPublishedValues = hasPublishedValuesIn(rows::tests)
                .or(() -> hasPublishedValuesIn(UnconfiguredColumns::looksLikeRowState));
    }

    /**
     * The condition that these columns have the values that the source assigns; empty if it assigns no published value
     * to any of them.
     */
    private Optional<String> hasPublishedValuesIn(Predicate<Column> chosen) {
        return Optional.of(columns.stream()
                        .filter(chosen)
                        .flatMap(column ->
                                publishedValueOf(column)
                                        .map(value -> column.sql() + " = (" + value.text() + ")")
                                        .stream())
                        .collect(joining(" AND ")))
                .filter(text -> !text.isEmpty());
    }

    /**
     * A time, a null, a default or an increment is no published value. Nor is a computed value that only replaces an
     * unset value.
     */
    private Optional<SqlFragment> publishedValueOf(Column column) {
        return rows.assignments()
                .flatMap(all -> all.valueOf(column.name()))
                .filter(value -> !column.isTimestamp() && !value.text().matches("(?i)null|default"))
                .filter(value -> !value.mentions(column.name()))
                .filter(value -> isConstant(value) || isNoLongerUnset(column).isEmpty());
    }

    private static boolean isConstant(SqlFragment value) {
        return value.dependsOnlyOn(List.of());
    }

    /**
     * The condition that the source has replaced the column's unset value, such as {@code "sent_by" IS NOT NULL}. Empty
     * if the column has no unset value.
     */
    private Optional<String> isNoLongerUnset(Column column) {
        Optional<SqlFragment> value = rows.assignments().flatMap(all -> all.valueOf(column.name()));
        if (value.isEmpty() || value.get().text().equalsIgnoreCase("null")) {
            return Optional.empty();
        }
        // In a row's state, 0 is one value among others, of which some mean a failure.
        boolean isRowState = UnconfiguredColumns.looksLikeRowState(column);
        for (SqlFragment part : rows.conjuncts()) {
            if (part.isNullTestOf(column.name())) {
                return Optional.of(column.sql() + " IS NOT NULL");
            } else if (!isRowState && part.isTestFor(column.name(), "0")) {
                return Optional.of(column.sql() + " > 0");
            } else if (!isRowState && part.isTestFor(column.name(), "''")) {
                return Optional.of(column.sql() + " <> ''");
            }
        }
        return Optional.empty();
    }

    /**
     * The condition that a row which isn't pending is published. It has the published values. If the source sets none,
     * its published column is set, and it still meets those parts of the user's condition that neither the source nor
     * the passing of time changes.
     */
    private String evidence() {
        return hasPublishedValues.orElseGet(() -> {
            List<String> parts = new ArrayList<>();
            rows.publishedColumn()
                    .map(published -> published.isTimestamp()
                            ? published.sql() + AFTER_UNSET_TIMES + " AND " + published.sql() + BEFORE_TOMORROW
                            : "NOT (" + published.isUnpublished() + ")")
                    .ifPresent(parts::add);
            columns.forEach(column -> isNoLongerUnset(column).ifPresent(parts::add));
            rows.conjuncts().stream()
                    .filter(this::stillHoldsAfterPublishing)
                    .forEach(part -> parts.add("(" + part.text() + ")"));
            return parts.isEmpty() ? "true" : String.join(" AND ", parts);
        });
    }

    /**
     * A part of the user's condition may stop holding if it reads a column that the source assigns, or compares a
     * timestamp with something outside of the row, such as the clock.
     */
    private boolean stillHoldsAfterPublishing(SqlFragment part) {
        boolean readsOnlyTheRow =
                part.dependsOnlyOn(columns.stream().map(Column::name).toList());
        return columns.stream()
                .filter(column -> part.mentions(column.name()))
                .noneMatch(column -> rows.sets(column)
                        || rows.publishedColumn().filter(column::equals).isPresent()
                        || (column.isTimestamp() && !readsOnlyTheRow));
    }

    /** The condition for published rows. It is never null. */
    public String condition() {
        return "((" + rows.pending() + ") IS NOT TRUE AND (" + evidence() + ") IS TRUE)";
    }

    /** The condition for rows that are neither pending nor published, such as failed and cancelled ones. */
    String leftAlone() {
        return "(" + rows.pending() + ") IS NOT TRUE AND (" + evidence() + ") IS NOT TRUE";
    }

    /**
     * The condition for those rows of {@link #leftAlone} that meet the user's condition, so that only their published
     * column keeps them from being published.
     */
    String heldByPublishedColumn() {
        return rows.condition()
                .filter(condition -> hasPublishedValues.isPresent())
                .map(condition -> "(" + condition.text() + ")")
                .orElse("false");
    }

    /** Whether the configuration has a published value or a condition, by which rows are left alone. */
    public boolean areChosen() {
        return hasPublishedValues.isPresent() || rows.condition().isPresent();
    }

    /** The condition for rows that look as if they were published before this time. */
    String before(String time) {
        String published = rows.publishedColumn().orElseThrow().sql();
        return published + " < " + time + " AND " + published + AFTER_UNSET_TIMES + " AND (" + evidence() + ") IS TRUE";
    }
}
