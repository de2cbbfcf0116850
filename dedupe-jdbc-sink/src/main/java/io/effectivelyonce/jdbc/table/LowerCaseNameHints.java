package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/**
 * Suggests a fix when a table or column is missing but exists under its name in lower case. PostgreSQL stores an
 * unquoted name such as {@code Orders} as {@code orders}, so the table isn't found under the name of the topic
 * {@code Orders}.
 */
final class LowerCaseNameHints {
    private LowerCaseNameHints() {}

    /** Returns the name in lower case, or empty if it is in lower case already. */
    static Optional<String> of(String name) {
        return Optional.of(name.toLowerCase(Locale.ROOT)).filter(folded -> !folded.equals(name));
    }

    /** Returns the existing table whose name is that of the missing table in lower case, if there is one. */
    static Optional<String> existingTable(TableModeContext context, TableName missing) throws SQLException {
        TableName folded = new TableName(
                missing.parts().stream().map(part -> of(part).orElse(part)).toList(), missing.syntax());
        return !folded.equals(missing) && context.kind().database().exists(context.connection(), folded)
                ? Optional.of(folded.toString())
                : Optional.empty();
    }

    /**
     * Returns the first part of a message's advice, which is to turn off quoting, or an empty text if no lower-case
     * name exists.
     */
    static String fix(Optional<String> existing) {
        return existing.map(name -> "set " + TableModeOptions.QUOTE + "=never to write to " + name + ", or ")
                .orElse("");
    }

    /** Returns why a missing table isn't created beside the table with its name in lower case. */
    static String problemOfTwin(TableName missing, String twin) {
        return "table " + missing + " is not created beside " + twin + ", which would keep its old rows; "
                + fix(Optional.of(twin)) + "create the table yourself if it is another one";
    }
}
