package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Guesses which change has made a batch fail, from the values that the server's error quotes. A wrong guess only costs
 * time, because a record is rejected only by a transaction of its own.
 */
public final class QuotedChange {
    /** PostgreSQL quotes only the first 64 bytes of each value of a rejected row. */
    private static final int COMPARED_CHARACTERS = 60;

    private QuotedChange() {}

    /**
     * Returns the position of the change of which the error quotes more characters than of any other, if there is one.
     */
    public static OptionalInt among(List<Change> changes, Predicate<String> errorQuotes) {
        OptionalInt position = OptionalInt.empty();
        long most = 0;
        for (int i = 0; i < changes.size(); i++) {
            long quoted = quotedCharacters(changes.get(i), errorQuotes);
            if (quoted >= most) {
                position = quoted > most ? OptionalInt.of(i) : OptionalInt.empty();
                most = quoted;
            }
        }
        return position;
    }

    private static long quotedCharacters(Change change, Predicate<String> errorQuotes) {
        return values(change)
                .map(SelectedValue::value)
                .filter(value -> value instanceof String || value instanceof Number)
                .map(Object::toString)
                .map(text -> text.substring(0, Math.min(text.length(), COMPARED_CHARACTERS)))
                .filter(errorQuotes)
                .mapToLong(String::length)
                .sum();
    }

    private static Stream<SelectedValue> values(Change change) {
        if (change instanceof Change.Invalid) {
            return Stream.empty();
        }
        return change instanceof Change.Row one
                ? Stream.concat(one.row().key().stream(), one.row().others().stream())
                        .map(ColumnValue::value)
                : Change.Executions.in(change).stream().flatMap(run -> run.arguments().stream());
    }
}
