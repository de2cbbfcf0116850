package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name that SQL uses if a name isn't quoted: the same in lower case. So a table that was created as {@code Orders} without quotes is
 * called {@code orders}, and isn't found under the name of the topic {@code Orders}.
 */
final class FoldedName {
    private static final Logger LOG = LoggerFactory.getLogger(FoldedName.class);

    private FoldedName() {}

    /** The name in lower case; empty if that is the same name. */
    static Optional<String> of(String name) {
        return Optional.of(name.toLowerCase(Locale.ROOT)).filter(folded -> !folded.equals(name));
    }

    /** Returns the existing table whose name is that of the missing table in lower case, if there is one. */
    static Optional<String> existingTable(TableAccess access, TableName missing) throws SQLException {
        TableName folded = new TableName(
                missing.parts().stream().map(part -> of(part).orElse(part)).toList(), missing.syntax());
        return !folded.equals(missing) && access.kind().database().exists(access.connection(), folded)
                ? Optional.of(folded.toString())
                : Optional.empty();
    }

    /** The first part of a remedy if a missing table or column exists under its name in lower case. */
    static String remedy(Optional<String> existing) {
        return existing.map(name -> "set " + TableModeOptions.QUOTE + "=never to write to " + name + ", or ")
                .orElse("");
    }

    /** Warns if a table or column is created that already exists under its name in lower case. */
    static void warnOfSecond(String created, Optional<String> existing) {
        existing.ifPresent(name -> LOG.warn(
                "Creating {}, although {} exists. If they should be the same, set {}=never.",
                created,
                name,
                TableModeOptions.QUOTE));
    }
}
