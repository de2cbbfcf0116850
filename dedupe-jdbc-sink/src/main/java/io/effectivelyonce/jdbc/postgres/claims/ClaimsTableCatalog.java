package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Looks in PostgreSQL's catalog for the partitions, collations and constraints of an existing claims table. */
final class ClaimsTableCatalog {
    /** This query returns the table's partitioning strategy and columns, as in {@code r event_day}. */
    private static final String PARTITIONED_BY = """
            SELECT partstrat::text || ' ' || coalesce((SELECT string_agg(attname, ', ') FROM pg_attribute
                       WHERE attrelid = partrelid AND attnum = ANY (partattrs::int2[])), '')
            FROM pg_partitioned_table WHERE partrelid = to_regclass(?)""";

    private static final String INEXACT_COLUMNS = """
            SELECT DISTINCT attname FROM tree JOIN pg_attribute ON attrelid = id
                LEFT JOIN pg_index ON indrelid = id AND indisunique AND attnum = ANY (indkey)
                LEFT JOIN pg_collation ON pg_collation.oid = attcollation OR pg_collation.oid = ANY (indcollation)
            WHERE attname IN ('event_id', 'consumer') AND NOT collisdeterministic""";

    private static final String CONSTRAINTS =
            "SELECT DISTINCT conname FROM pg_constraint JOIN tree ON conrelid = id WHERE contype IN ('c', 'f', 'x')";

    private ClaimsTableCatalog() {}

    static boolean isPartitionedByDay(Connection connection, TableName table) throws SQLException {
        return Sql.texts(connection, PARTITIONED_BY, table.sql()).contains("r event_day");
    }

    /** Returns why the table may reject a claim or treat two events as one, in words that follow the table's name. */
    static List<String> problems(Connection connection, TableName table) throws SQLException {
        List<String> problems = new ArrayList<>();
        if (Sql.texts(connection, PARTITIONED_BY, table.sql()).stream().anyMatch(by -> by.contains("processed_at"))) {
            problems.add("is partitioned by processed_at: a redelivered event would have its ID stored again in"
                    + " another partition, and applied twice");
        }
        Catalog.inTree(connection, table, INEXACT_COLUMNS)
                .ifPresent(names -> problems.add("compares " + names + " with a nondeterministic collation: different"
                        + " IDs could be equal, and an event treated as a duplicate of another; use a deterministic"
                        + " collation such as \"C\" for the column and its key"));
        Catalog.inTree(connection, table, CONSTRAINTS)
                .ifPresent(names -> problems.add(
                        "has constraints other than its key (" + names + "), which may reject event IDs; drop them"));
        return problems;
    }
}
