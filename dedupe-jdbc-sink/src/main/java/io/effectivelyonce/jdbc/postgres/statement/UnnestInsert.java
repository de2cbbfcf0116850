package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Executes an INSERT many times with one statement, which takes an array for each parameter and inserts in the order of
 * the elements. For example, {@code INSERT INTO t VALUES (:id, lower(:name))} becomes:
 *
 * <pre>{@code
 * INSERT INTO t SELECT "$0", lower("$1") FROM (SELECT unnest(?::"int8"[]) AS "$0", unnest(?::"text"[]) AS "$1") AS "$"
 * }</pre>
 */
final class UnnestInsert {
    /** Selects whether a type has arrays whose elements are separated by commas, and isn't composite. */
    private static final String HAS_PLAIN_ARRAY =
            "SELECT typarray <> 0 AND typdelim = ',' AND typtype <> 'c' FROM pg_type WHERE oid = to_regtype(?)";

    private final Connection connection;
    private final String sql;
    private final int parameters;

    private UnnestInsert(Connection connection, String sql, int parameters) {
        this.connection = connection;
        this.sql = sql;
        this.parameters = parameters;
    }

    /**
     * Rewrites an INSERT to take arrays. It must be called outside of transactions, because the server may reject the
     * new statement.
     */
    static UnnestInsert of(CatalogCache catalog, StatementText text) throws SQLException, NotCombinableException {
        Connection connection = catalog.connection();
        TableStatement.Insert insert = text.statement().insert().orElseThrow();
        List<String> types = text.types();
        refuseIf(
                !text.arguments(insert.onConflict()).isEmpty(),
                "it has a parameter after ON CONFLICT; EXCLUDED.column would do");
        refuseIf(types.isEmpty(), "it has no parameter");
        for (String type : new TreeSet<>(types)) {
            refuseIf(!catalog.isTrue(HAS_PLAIN_ARRAY, PostgresType.quoted(type)), "a parameter has the type " + type);
        }
        IntFunction<String> element = i -> " \"$" + i + "\"";
        String values = SqlFragments.listed(
                insert.values().size(), i -> text.sql(insert.values().get(i), element));
        // In a select list, unnest streams the elements. In FROM, it would store all elements first.
        String arrays = SqlFragments.listed(
                types.size(), i -> "unnest(?::" + PostgresType.quoted(types.get(i)) + "[]) AS" + element.apply(i));
        String sql = text.sql(insert.head(), element) + " SELECT " + values + " FROM (SELECT " + arrays + ") AS \"$\" "
                + text.sql(insert.onConflict(), element);
        try (PreparedStatement described = connection.prepareStatement(sql)) {
            described.getParameterMetaData();
        } catch (SQLException e) {
            refuseIf(
                    SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e).kind() != Kind.ENVIRONMENT,
                    "one of its values, such as DEFAULT, needs VALUES");
            throw e;
        }
        return new UnnestInsert(connection, sql, types.size());
    }

    /**
     * Runs one statement for each batch of executions, without waiting for a response in between.
     *
     * @return the number of affected rows
     */
    int run(List<List<List<String>>> batches) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(sql)) {
            for (List<List<String>> rows : batches) {
                bind(prepared, rows);
                prepared.addBatch();
            }
            return Arrays.stream(prepared.executeBatch()).sum();
        }
    }

    /** Binds to each parameter an array literal with its value in each row. */
    private void bind(PreparedStatement prepared, List<List<String>> rows) throws SQLException {
        StringBuilder[] arrays = new StringBuilder[parameters];
        Arrays.setAll(arrays, i -> new StringBuilder());
        for (List<String> row : rows) {
            for (int i = 0; i < parameters; i++) {
                ValueEncoder.element(row.get(i), arrays[i].append(arrays[i].isEmpty() ? '{' : ','));
            }
        }
        for (int i = 0; i < parameters; i++) {
            prepared.setObject(i + 1, arrays[i].append('}').toString(), Types.OTHER);
        }
    }
}
