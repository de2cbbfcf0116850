package io.effectivelyonce.sink.selector;

import java.util.List;
import java.util.StringJoiner;

/** Joins the parts of an ID to one string, such as {@code tenant|order}. */
public final class CompositeId {
    private CompositeId() {}

    /**
     * Joins the parts by {@code |}. Inside a part, {@code |} is escaped by a backslash, or {@code a|b} and {@code c}
     * would be the same ID as {@code a} and {@code b|c}. A single part stays as it is.
     */
    public static String of(List<String> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        StringJoiner joined = new StringJoiner("|");
        for (String part : parts) {
            joined.add(escape(part));
        }
        return joined.toString();
    }

    private static String escape(String part) {
        return part.replace("\\", "\\\\").replace("|", "\\|");
    }
}
