package io.effectivelyonce.source.table;

import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds columns that no option mentions, but whose names suggest that the application's own relay used them to select
 * rows.
 */
final class UnconfiguredColumns {
    private static final String STATUS = "status|state";
    private static final String LISTENER = "listener|subscriber|subscription|consumer|handler";
    private static final String DUE = "due|available|scheduled?|next|run|visible|after|before|until|delayed";
    private static final String GIVEN_UP =
            "failed|cancell?ed|discarded|abandoned|dead|blocked|skipped|attempts?|retry|retries|tries";
    private static final String PUBLISHED =
            "published|processed|sent|dispatched|delivered|completed|completion|done|relayed";

    private UnconfiguredColumns() {}

    static List<String> warnings(OutboxTable<?> table, SourceConfig config) {
        PendingRows<?> rows = table.rows();
        String fate = config.retentionMs() >= 0 ? "published and deleted" : "published";
        return table.columns().stream()
                .filter(column -> !rows.tests(column) && !column.equals(table.order()))
                .filter(column -> config.router()
                        .filter(router -> router.reads(column.name()))
                        .isEmpty())
                .flatMap(column ->
                        warning(column, rows, fate).map(text -> "Column " + column.name() + " " + text).stream())
                .toList();
    }

    private static Optional<String> warning(Column column, PendingRows<?> rows, String fate) {
        String condition = ". Specify in " + SourceOptions.CONDITION + " which rows are pending";
        if (!column.isTimestamp() && hasWord(column, STATUS)) {
            return Optional.of("looks like a status, but rows are " + fate + " regardless of its value" + condition
                    + ", and in " + SourceOptions.ASSIGNMENTS + " how they are marked as published");
        }
        if (hasWord(column, LISTENER)) {
            return Optional.of("looks like a listener, but the rows of all listeners are " + fate + condition);
        }
        if (column.isTimestamp() && hasWord(column, DUE)) {
            return Optional.of("looks like the time when a row is due, but rows are " + fate + " at once. Set "
                            + SourceOptions.DUE + "=" + column.name())
                    .filter(text -> rows.due().isEmpty());
        }
        if (rows.condition().isEmpty() && rows.publishedColumn().isEmpty() && hasWord(column, PUBLISHED)) {
            return Optional.of("looks like a published column, but sent rows are " + fate + " too" + condition);
        }
        if (rows.condition().isEmpty() && hasWord(column, GIVEN_UP)) {
            return Optional.of(
                    "may show that your relay has given up on a row, but such rows are " + fate + " too" + condition);
        }
        return Optional.empty();
    }

    /** Whether its name suggests that the column distinguishes sent rows from others. */
    static boolean looksLikeRowState(Column column) {
        return hasWord(column, STATUS) || (column.isBoolean() && hasWord(column, PUBLISHED));
    }

    private static boolean hasWord(Column column, String words) {
        return Stream.of(column.name().split("[^\\p{L}]+|(?<=\\p{Ll})(?=\\p{Lu})"))
                .anyMatch(word -> word.toLowerCase(Locale.ROOT).matches(words));
    }
}
