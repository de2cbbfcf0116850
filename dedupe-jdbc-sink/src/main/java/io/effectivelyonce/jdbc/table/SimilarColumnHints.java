package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.SimilarNames;
import java.util.Optional;
import java.util.function.Predicate;

/** Suggests a fix when a field has no column, but a column has a similar name, as first_name has for firstName. */
final class SimilarColumnHints {
    private SimilarColumnHints() {}

    /** Returns the first part of a message's advice for a field without a column. */
    static String fix(TableDefinition table, String field) {
        if (table.folded(field).isPresent()) {
            return LowerCaseNameHints.fix(table.folded(field));
        }
        return renaming(field, similar(table, field).orElse("COLUMN")) + ", or ";
    }

    /**
     * Returns the reason not to add a column for a field, if the table has that column in another spelling.
     *
     * @param unwritten identifies the columns that the field's record doesn't write
     */
    static Optional<String> problemOfTwin(
            TableName name, TableDefinition table, String field, Predicate<String> unwritten) {
        return similar(table, field)
                .filter(unwritten)
                .map(twin -> "table " + name + " gets no column " + ColumnValue.quoted(field)
                        + " beside its column " + ColumnValue.quoted(twin) + ", which would keep its old values; "
                        + fix(table, field)
                        + "add the column yourself if it is another one");
    }

    private static Optional<String> similar(TableDefinition table, String field) {
        return table.columns().keySet().stream()
                .filter(column -> SimilarNames.differInStyle(column, field))
                .findFirst();
    }

    private static String renaming(String field, String column) {
        return "rename the field with Kafka's transform ReplaceField (renames=" + PrintableText.of(field + ":" + column)
                + ") and its replace.null.with.default=false, after any unwrap";
    }
}
