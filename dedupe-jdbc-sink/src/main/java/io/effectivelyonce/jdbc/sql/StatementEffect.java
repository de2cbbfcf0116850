package io.effectivelyonce.jdbc.sql;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the text of a statement shows of its effect. */
public record StatementEffect(String action, boolean onlyOverwrites) {
    private static final String NEW_VALUE =
            "(?:(?:excluded|new)\\.[\\w\"`]+|values ?\\([\\w\"`]+\\)|:[\\w.]+|'[^']*'|\\d+|true|false|null"
                    + "|now\\(\\)|current_timestamp)(?:::\\w+)?";
    private static final String ASSIGNMENT = "[\\w\"`]+ ?= ?" + NEW_VALUE;

    /** Matches a delete, and an upsert or update whose new values don't depend on the row. */
    private static final Pattern OVERWRITES = Pattern.compile(
            "delete from .*|(?:insert .* (?:do update set|on duplicate key update)|update \\S+ set) " + ASSIGNMENT
                    + "(?: ?, ?" + ASSIGNMENT + ")*+(?: where .*| ?;)?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern TARGET = Pattern.compile(
            "\\b(insert\\s+into|merge\\s+into|update|delete\\s+from|call)\\s+[^\\s(]+|^select\\s+[^\\s(]+(?=\\s*\\()");

    public static StatementEffect of(String text) {
        String sql = text.toLowerCase(Locale.ROOT);
        Matcher target = TARGET.matcher(sql);
        return new StatementEffect(
                target.find() ? target.group().replaceAll("\\s|[\"`]", "") : sql,
                OVERWRITES.matcher(sql.replaceAll("\\s+", " ")).matches() && !sql.contains(":event.id"));
    }
}
