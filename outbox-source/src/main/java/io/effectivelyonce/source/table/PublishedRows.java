package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.config.SqlFragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds the SQL condition for rows that count as published: those that look as the source would leave them. It isn't
 * enough that a row is no longer pending, because it may have failed. {@link Retention} requires further proof before
 * it deletes a row.
 *
 * <p>A row is <i>pending</i> if its <i>published column</i>, such as {@code published_at}, is not yet set, and it meets
 * the <i>user's condition</i>, which is {@code pending.condition}. Either may be absent. Any other row is published if
 * it shows the {@link #evidence}, which depends on what {@code published.assignments} sets:
 *
 * <pre>
 *    user's condition               assignments         evidence
 * 1. status = 'new'                 status = 'sent'     status = 'sent'
 * 2. sent_by IS NULL AND tries &lt; 5  sent_by = host()    sent_by IS NOT NULL AND tries &lt; 5
 * 3. none                           none                published_at is a plausible time
 * </pre>
 *
 * <p>In the first case, {@code 'sent'} is a <i>published value</i>: one that indicates the row's state. In the second,
 * null is an <i>unset value</i>: what the user's condition expects in a column that the source fills later. That may
 * also be 0 or an empty string.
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
        Predicate<Column> decidesWhetherPending = rows::tests;
        Predicate<Column> isNamedLikeStatusOrSentFlag = UnconfiguredColumns::looksLikeRowState;
        this.hasPublishedValues =
                hasPublishedValuesIn(decidesWhetherPending).or(() -> hasPublishedValuesIn(isNamedLikeStatusOrSentFlag));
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
                .filter(value -> isConstant(value) || hasNoUnsetValue(column));
    }

    private static boolean isConstant(SqlFragment value) {
        return value.dependsOnlyOn(List.of());
    }

    private boolean hasNoUnsetValue(Column column) {
        return filledCondition(column).isEmpty();
    }

    /**
     * The condition that the source has replaced the column's unset value, such as {@code "sent_by" IS NOT NULL}. Empty
     * if the column has no unset value.
     */
    private Optional<String> filledCondition(Column column) {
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

    /** The condition that a row which isn't pending is published. */
    private String evidence() {
        return hasPublishedValues.orElseGet(this::evidenceWithoutPublishedValues);
    }

    /**
     * The published column is set, the unset values are replaced, and the row still meets the lasting parts of the
     * user's condition, which AND joins.
     */
    private String evidenceWithoutPublishedValues() {
        List<String> parts = new ArrayList<>();
        rows.publishedColumn().map(PublishedRows::isSetCondition).ifPresent(parts::add);
        columns.forEach(column -> filledCondition(column).ifPresent(parts::add));
        rows.conjuncts().stream()
                .filter(this::stillHoldsAfterPublishing)
                .forEach(part -> parts.add("(" + part.text() + ")"));
        return parts.isEmpty() ? "true" : String.join(" AND ", parts);
    }

    private static String isSetCondition(Column published) {
        return published.isTimestamp()
                ? published.sql() + AFTER_UNSET_TIMES + " AND " + published.sql() + BEFORE_TOMORROW
                : "NOT (" + published.isUnpublished() + ")";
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
                .noneMatch(column -> isChangedByPublishing(column) || (column.isTimestamp() && !readsOnlyTheRow));
    }

    private boolean isChangedByPublishing(Column column) {
        return rows.sets(column)
                || rows.publishedColumn().filter(column::equals).isPresent();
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
     * The user's condition, which the caller joins to {@link #leftAlone} with AND. That finds the rows that only their
     * published column keeps from being sent, such as one with {@code status = 'new'} and a {@code published_at}.
     * Without published values or a user's condition, no such rows are looked for, and the result is "false".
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
