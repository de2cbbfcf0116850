package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.repeat.SingleEventMigrationCheck;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects that a migration has changed the tables or functions of the configured statements since a connection
 * described them. It compares digests, which are hashes of catalog rows.
 */
final class StatementMigrationChecks {
    /**
     * Selects the tables whose names occur among the words of a statement. Both parameters are those words, of which
     * any may also be the table's schema.
     */
    private static final String TABLES = """
            SELECT oid::regclass::text FROM pg_class WHERE relname = ANY (?::text[]::name[]) AND relkind IN ('r', 'p', 'v', 'f')
                AND (pg_table_is_visible(oid)
                    OR relnamespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (?::text[]::name[])))
                AND has_schema_privilege(relnamespace, 'USAGE')""";

    private final Connection connection;

    /** Batches compare this digest, to detect any change of the catalog that could make a plan wrong. */
    private final CatalogDigest catalogDigest;

    /** A single event needs no plan, so it compares only this digest of the tables' definitions. */
    private final DefinitionDigest definitionDigest;

    /** Remembers whether a single event is in its second attempt. */
    private final SingleEventMigrationCheck singleEventAttempts = new SingleEventMigrationCheck();

    /** Reads the digests with which all later checks compare. */
    StatementMigrationChecks(Connection connection, List<StatementConfig> statements) throws SQLException {
        this.connection = connection;
        this.catalogDigest = readCatalogDigest(connection, statements);
        this.definitionDigest =
                DefinitionDigest.read(connection, catalogDigest.digests().keySet(), catalogDigest.functions());
    }

    private static CatalogDigest readCatalogDigest(Connection connection, List<StatementConfig> statements)
            throws SQLException {
        Set<String> tables = new HashSet<>();
        Set<String> functions = new TreeSet<>();
        for (StatementConfig statement : statements) {
            Expression all = statement.sql().expression();
            Optional<TableStatement> onOneTable = TableStatement.find(statement.sql());
            if (onOneTable.isPresent()) {
                tables.add(onOneTable.get().table());
            } else {
                Array names = Catalog.array(
                        connection,
                        all.tokens().stream()
                                .filter(Token::isName)
                                .map(Token::name)
                                .toList());
                tables.addAll(Sql.texts(connection, TABLES, names, names));
            }
            functions.addAll(onOneTable.map(CalledFunctions::calledBy).orElseGet(all::calls));
        }
        if (tables.isEmpty() && !functions.isEmpty()) {
            // Function definitions are part of each table's digest, so a statement that only calls a function needs
            // some table too.
            tables.add("pg_catalog.pg_proc");
        }
        return CatalogDigest.read(connection, tables, List.copyOf(functions));
    }

    boolean arePlansCurrent() throws DatabaseException {
        try {
            return catalogDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw failureOfCheck(e);
        }
    }

    PreparedStatement commitIfPlansAreCurrent() throws SQLException {
        return catalogDigest.commitIfCurrent(connection);
    }

    /**
     * Requests a second attempt if the definitions differ after the first one. The difference may be the event's own
     * work, so {@link #checkBeforeSingleEvent} decides after the rollback.
     */
    void checkAfterSingleEvent() throws DatabaseException {
        singleEventAttempts.afterWrite(this::areDefinitionsCurrent);
    }

    /** Closes the connection and requests a repeat if the definitions still differ before the second attempt. */
    void checkBeforeSingleEvent() throws DatabaseException {
        if (singleEventAttempts.confirmsMigration(this::areDefinitionsCurrent)) {
            // The next session describes the statements again.
            Sql.closeQuietly(connection);
            throw new RepeatException(RepeatReason.PARAMETER_TYPES_OUTDATED);
        }
    }

    private boolean areDefinitionsCurrent() throws DatabaseException {
        try {
            return definitionDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw failureOfCheck(e);
        }
    }

    /** Must be called between transactions. */
    boolean mayParameterTypesDiffer(List<StatementExecutor> executors) throws DatabaseException {
        try {
            for (StatementExecutor executor : executors) {
                if (executor.altered(connection)) {
                    return true;
                }
            }
            // An enum or a domain can be replaced without a change of the name by which its values are encoded.
            return !definitionDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw failureOfCheck(e);
        }
    }

    private static DatabaseException failureOfCheck(SQLException e) {
        return SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "checking for altered tables", e);
    }
}
