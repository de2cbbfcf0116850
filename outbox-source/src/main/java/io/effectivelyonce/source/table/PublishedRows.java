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
 */
public final class PublishedRows {
    /** Mappers and MySQL write the year 0, 1 or 1970 for a time that isn't set. */
    private static final String AFTER_PLACEHOLDERS = " > '1971-01-01'";

    /** A later mark is a placeholder too, such as the year 9999. No time zone is a day ahead. */
    static final String BEFORE_TOMORROW = " < current_timestamp + interval '1' day";

    private final PendingRows<?> rows;
    private final List<? extends Column> columns;
    private final Optional<String> status;

    PublishedRows(PendingRows<?> rows, List<? extends Column> columns) {
        this.rows = rows;
        this.columns = columns;
        this.status = statusIn(rows::tests).or(() -> statusIn(UnconfiguredColumns::looksLikeProgress));
    }

    /**
     * The condition that these columns have the values that the source assigns; empty if it assigns no status to any of
     * them.
     */
    private Optional<String> statusIn(Predicate<Column> chosen) {
        return Optional.of(columns.stream()
                        .filter(chosen)
                        .flatMap(column ->
                                statusOf(column).map(value -> column.sql() + " = (" + value.text() + ")").stream())
                        .collect(joining(" AND ")))
                .filter(text -> !text.isEmpty());
    }

    /**
     * A time, a null, a default or a counter is no status. Nor is a computed value that only replaces a placeholder.
     */
    private Optional<SqlFragment> statusOf(Column column) {
        return rows.assignments()
                .flatMap(all -> all.valueOf(column.name()))
                .filter(value -> !column.isTimestamp() && !value.text().matches("(?i)null|default"))
                .filter(value -> !value.mentions(column.name()))
                .filter(value ->
                        value.dependsOnlyOn(List.of()) || filled(column).isEmpty());
    }

    /**
     * The condition that the source has replaced the placeholder which pending rows have in the column: null, 0 or an
     * empty text. Empty if the column has no placeholder.
     */
    private Optional<String> filled(Column column) {
        Optional<SqlFragment> value = rows.assignments().flatMap(all -> all.valueOf(column.name()));
        if (value.isEmpty() || value.get().text().equalsIgnoreCase("null")) {
            return Optional.empty();
        }
        // In a status, 0 is one value among others, of which some mean a failure.
        boolean isStatus = UnconfiguredColumns.looksLikeProgress(column);
        for (SqlFragment part : rows.conjuncts()) {
            if (part.isNullTestOf(column.name())) {
                return Optional.of(column.sql() + " IS NOT NULL");
            } else if (!isStatus && part.isTestFor(column.name(), "0")) {
                return Optional.of(column.sql() + " > 0");
            } else if (!isStatus && part.isTestFor(column.name(), "''")) {
                return Optional.of(column.sql() + " <> ''");
            }
        }
        return Optional.empty();
    }

    /**
     * The condition that a row which isn't pending is published. It has the published status. If the source sets none,
     * it has the mark and still meets those parts of the user's condition that neither the source nor the passing of
     * time changes.
     */
    private String evidence() {
        return status.orElseGet(() -> {
            List<String> parts = new ArrayList<>();
            rows.mark()
                    .map(mark -> mark.isTimestamp()
                            ? mark.sql() + AFTER_PLACEHOLDERS + " AND " + mark.sql() + BEFORE_TOMORROW
                            : "NOT (" + mark.isUnmarked() + ")")
                    .ifPresent(parts::add);
            columns.forEach(column -> filled(column).ifPresent(parts::add));
            rows.conjuncts().stream().filter(this::outlastsTheMark).forEach(part -> parts.add("(" + part.text() + ")"));
            return parts.isEmpty() ? "true" : String.join(" AND ", parts);
        });
    }

    private boolean outlastsTheMark(SqlFragment part) {
        boolean constant = part.dependsOnlyOn(columns.stream().map(Column::name).toList());
        return columns.stream()
                .filter(column -> part.mentions(column.name()))
                .noneMatch(column -> rows.sets(column)
                        || rows.mark().filter(column::equals).isPresent()
                        || (column.isTimestamp() && !constant));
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
     * The condition for those of them that have the pending status, so that only their mark keeps them from being
     * published.
     */
    String heldByPublishedColumn() {
        return rows.condition()
                .filter(condition -> status.isPresent())
                .map(condition -> "(" + condition.text() + ")")
                .orElse("false");
    }

    /** Whether the table has a status or the configuration a condition, by which rows are left alone. */
    public boolean areChosen() {
        return status.isPresent() || rows.condition().isPresent();
    }

    /** The condition for rows that look as if they were published before this time. */
    String before(String time) {
        String mark = rows.mark().orElseThrow().sql();
        return mark + " < " + time + " AND " + mark + AFTER_PLACEHOLDERS + " AND (" + evidence() + ") IS TRUE";
    }
}
