package io.effectivelyonce.jdbc.sql;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that occur in the text of a statement. They suffice to find columns to which it gives no value. */
public final class MentionedNames {
    private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")+)\"|([\\p{L}_][\\p{L}\\p{N}_$]*)");

    private static final Pattern COLUMNS =
            Pattern.compile("(?is).*\\bINSERT\\s+INTO\\s+[^\\s(]+(?:\\s+AS\\s+[^\\s(]+)?\\s*\\(.*");

    private final ParsedSql sql;
    private final Set<String> names = new HashSet<>();

    public MentionedNames(ParsedSql sql) {
        this.sql = sql;
        Matcher name = NAME.matcher(sql.withParametersAs(" "));
        while (name.find()) {
            names.add(
                    name.group(1) == null
                            ? name.group(2).toLowerCase(Locale.ROOT)
                            : name.group(1).replace("\"\"", "\""));
        }
    }

    /**
     * Whether the statement inserts into the table and gives no value to the column. False if that isn't certain.
     *
     * @param position the column's position in the table, from 1
     */
    public boolean leaveOut(String table, String column, int position) {
        if (!names.contains(table) || names.contains(column)) {
            return false;
        }
        return TableStatement.find(sql)
                .flatMap(TableStatement::insert)
                .filter(insert -> insert.columns().isEmpty())
                .map(insert -> position > insert.values().size())
                .orElseGet(() -> COLUMNS.matcher(sql.toString()).matches());
    }
}
