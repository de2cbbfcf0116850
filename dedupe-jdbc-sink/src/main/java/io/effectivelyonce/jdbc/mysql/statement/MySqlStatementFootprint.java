package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.mysql.MySqlGrants;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables and the session state that a statement can read or change, as far as its text and the catalog show them.
 *
 * @param all the tokens of the whole statement
 * @param plain the parsed statement if it references one table and has no subquery
 * @param tables the tables and views that the statement references; the first is the one that a plain statement changes
 */
record MySqlStatementFootprint(
        StatementConfig config, Expression all, Optional<TableStatement> plain, List<TableCatalogEntry> tables) {

    static MySqlStatementFootprint of(
            Connection connection,
            StatementConfig config,
            MySqlGrants grants,
            Map<TableName, Optional<TableCatalogEntry>> knownTables)
            throws SQLException {
        Expression all = config.sql().expression();
        List<TableCatalogEntry> tables = new ArrayList<>();
        for (TableReference table : all.has(0, "CALL") ? List.<TableReference>of() : TableReference.in(all)) {
            if (!knownTables.containsKey(table.name())) {
                knownTables.put(table.name(), TableCatalogEntry.read(connection, table.name(), grants));
            }
            knownTables.get(table.name()).ifPresent(tables::add);
        }
        Optional<TableStatement> plain = tables.size() == 1 ? TableStatement.find(config.sql()) : Optional.empty();
        return new MySqlStatementFootprint(config, all, plain, tables);
    }

    /** Returns the statement's only table if the catalog proves that writing to that table has no side effects. */
    Optional<TableCatalogEntry> plainTable() {
        return plain.isPresent() && tables.get(0).isPlain() ? Optional.of(tables.get(0)) : Optional.empty();
    }

    /**
     * Returns the reasons for which this statement may read or change more than its text shows. Any such reason keeps
     * all statements from being combined or reordered.
     */
    Stream<BatchRestriction> batchRestrictions() {
        List<BatchRestriction> found = new ArrayList<>();
        // A full-text search finds only committed rows.
        if (all.calls().contains("against") || all.names().contains("innodb_trx")) {
            found.add(new BatchRestriction(Need.SEPARATE_TRANSACTION, this + " reads what only a commit changes"));
        }
        unknownCode().ifPresent(code -> found.add(TableCatalogEntry.separateStatements(this + " " + code)));
        return Stream.concat(found.stream(), tables.stream().flatMap(TableCatalogEntry::batchRestrictions));
    }

    /**
     * Describes how the statement may use session state or run the user's stored code. The text is worded to follow the
     * statement's name.
     */
    private Optional<String> unknownCode() {
        if (all.has(0, "CALL")) {
            return Optional.of("calls a procedure");
        }
        // The target table of an INSERT is skipped, because its name also stands before a parenthesis.
        int first = all.has(0, "INSERT", "REPLACE") ? MySqlStatementValidator.afterTarget(all) : 0;
        for (int i = first; i < all.size(); i++) {
            Token token = all.tokens().get(i);
            if (all.has(i, "@", "NEXTVAL", "CURRVAL") || (all.has(i, "VALUE") && all.has(i + 1, "FOR"))) {
                return Optional.of("uses a variable or a sequence");
            }
            if (token.isName()
                    && all.has(i + 1, "(")
                    && (all.has(i - 1, ".") || !BatchSafeFunctions.contains(token.source()))) {
                return Optional.of("uses " + token.source() + "(), which isn't known to be harmless");
            }
        }
        return Optional.empty();
    }

    /** Returns whether the part has a call such as {@code now(6)}, which returns fractions of a second. */
    static boolean readsClock(Expression part) {
        return TableCatalogEntry.CLOCK
                .matcher(part.tokens().stream()
                        .map(token -> (token.isName() ? " " : "") + token.source())
                        .collect(Collectors.joining()))
                .find();
    }

    /**
     * Returns the names in a part of the statement, in lower case because the server ignores the case of column names.
     */
    static Set<String> names(Expression part) {
        return part.names().stream().map(MySqlStatementFootprint::folded).collect(Collectors.toSet());
    }

    static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return "statement '" + config + "'";
    }
}
