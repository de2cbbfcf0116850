package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the tables to which a PostgreSQL statement appends rows. An upsert does not count, because it keeps one row per
 * key.
 */
public final class AppendedTables {
    private AppendedTables() {}

    /** Returns the names of these tables without their schemas, including those in a WITH clause. */
    public static Set<String> in(Expression statement) {
        Set<String> tables = new HashSet<>();
        boolean upserts = false;
        // The tokens are read backwards, because the clause of an upsert follows its INSERT.
        for (int i = statement.size() - 1; i >= 0; i--) {
            upserts |= statement.has(i, "UPDATE") && statement.has(i - 1, "DO");
            if (statement.has(i, "INSERT") && statement.has(i + 1, "INTO")) {
                int name = i + 2;
                while (statement.has(name + 1, ".")) {
                    name += 2;
                }
                if (!upserts) {
                    tables.add(statement.tokens().get(name).name());
                }
                upserts = false;
            }
        }
        return tables;
    }
}
