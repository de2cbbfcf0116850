package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import java.util.Optional;
import java.util.Set;

/**
 * Describes what a statement or table mode may do to a table, which decides the triggers and defaults that can run. An
 * upsert both inserts and updates.
 *
 * @param table the table's name in SQL
 * @param changed the columns that an update may assign
 * @param supplied the columns whose defaults are never used; absent if no default at all is used
 */
public record TableWrite(
        String table,
        boolean inserts,
        boolean updates,
        boolean deletes,
        Set<String> changed,
        Optional<Set<String>> supplied) {

    /** Describes an INSERT that may use the default of any column. */
    static TableWrite insertInto(String table) {
        return new TableWrite(
                table,
                /* inserts= */ true,
                /* updates= */ false,
                /* deletes= */ false,
                Set.of(),
                Optional.of(Set.of()));
    }

    /** Describes all that a statement with these words could do to a table. Without any words, it only reads. */
    static TableWrite atMost(String table, Expression statement) {
        Set<String> words = statement.names();
        boolean inserts = words.contains("insert");
        Optional<Set<String>> supplied =
                inserts || words.contains("default") ? Optional.of(Set.of()) : Optional.empty();
        return new TableWrite(table, inserts, words.contains("update"), words.contains("delete"), words, supplied);
    }

    /** @param inserted the columns for which an INSERT supplies a value */
    static TableWrite of(TableStatement statement, Set<String> inserted) {
        boolean namesDefault =
                CalledFunctions.collect(statement, Expression::names).contains("default");
        return new TableWrite(
                statement.table(),
                statement.insert().isPresent(),
                !statement.assignments().isEmpty(),
                statement.deletes(),
                statement.assignments().keySet(),
                namesDefault ? Optional.of(Set.of()) : statement.insert().map(any -> inserted));
    }
}
