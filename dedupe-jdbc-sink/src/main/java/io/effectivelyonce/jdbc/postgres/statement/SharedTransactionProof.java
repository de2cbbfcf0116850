package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Proves that events have the same result in a shared transaction as in separate transactions. They may read and write
 * only plain tables, and call only functions that {@link CalledFunctions} lists as harmless. The transaction's time,
 * such as {@code now()}, may be stored in a column, but no statement or constraint may read that column.
 *
 * <p>Deferred constraints need no proof. A batch checks them after each statement, and if a check fails, the batch is
 * split until the event is alone in its transaction.
 */
public final class SharedTransactionProof {
    private static final Set<String> TRANSACTION_TIME = Set.of("now", "transaction_timestamp");
    private static final Set<String> TIME_KEYWORDS =
            Set.of("current_timestamp", "localtimestamp", "current_date", "current_time", "localtime");

    /** These built-in functions are harmless here, although executions that call them can't be combined. */
    private static final String ALSO_ALLOWED =
            "now,transaction_timestamp,nextval,unnest,generate_series,json_agg,jsonb_agg,"
                    + "jsonb_array_elements,jsonb_array_elements_text,jsonb_each,jsonb_each_text,jsonb_to_recordset";

    /** Holds the names of the columns, in any table, that get the time of the transaction. */
    private final Set<String> columnsWithTime = new TreeSet<>();

    /** Holds the names of the columns, in any table, that a statement or a constraint reads. */
    private final Set<String> columnsRead = new HashSet<>();

    private final Map<Integer, BatchRestriction> sharedTimestamps = new HashMap<>();

    SharedTransactionProof() {}

    /** Returns why the events of these statements may not share a transaction, or empty if they may. */
    Optional<BatchRestriction> obstacle(CatalogCache catalog, JdbcSinkConfig config, List<StatementPlan> plans)
            throws SQLException {
        for (StatementPlan plan : plans) {
            String notPlain = "statement '" + plan.config() + "' is not plain: ";
            try {
                Optional<BatchRestriction> inTables = plan.target().isPresent()
                        ? add(catalog, plan.config(), plan.target().get())
                        : addQuery(catalog, config, plan.config());
                if (inTables.isPresent()) {
                    return inTables.map(
                            found -> new BatchRestriction(found.need(), found.cause(), notPlain + found.reason()));
                }
            } catch (NotCombinableException e) {
                return Optional.of(new BatchRestriction(Need.SEPARATE_COMMIT, notPlain + e.getMessage()));
            }
        }
        return timeObstacle();
    }

    /**
     * Returns a restriction for the position of each statement whose new rows would share a timestamp. The result is
     * complete only if there is no obstacle.
     */
    Map<Integer, BatchRestriction> sharedTimestamps() {
        return sharedTimestamps;
    }

    /** @param assigned the columns that the statement itself sets to the transaction's timestamp */
    private void addSharedTimestamp(StatementConfig statement, ReachedTables reached, Set<String> assigned) {
        if (!CalledFunctions.revealsOrder(statement.sql().expression())) {
            reached.sharedTimestamp(assigned).ifPresent(found -> sharedTimestamps.put(statement.position(), found));
        }
    }

    /**
     * Returns why the events of a table in table mode may not share a transaction, or empty if they may. Unique keys
     * need no proof here: the records supply the key that identifies a row, and a conflict in another key splits the
     * batch.
     */
    public static Optional<BatchRestriction> obstacle(ReachedTables reached) {
        SharedTransactionProof proof = new SharedTransactionProof();
        reached.columns().forEach(column -> proof.addColumn(column.name(), column.timeByDefault(), column.checked()));
        return reached.obstacle().or(proof::timeObstacle);
    }

    /** Adds a simple statement on one table, unless it returns the obstacle that this table has. */
    private Optional<BatchRestriction> add(CatalogCache catalog, StatementConfig config, TargetTable table)
            throws SQLException, NotCombinableException {
        TableStatement statement = TableStatement.of(config.sql());
        ReachedTables reached = table.reached();
        if (reached.obstacle().isPresent()) {
            return reached.obstacle();
        }
        CalledFunctions.refuseUnknown(catalog, statement, table, List.of(ALSO_ALLOWED.split(",")));
        refuseIf(usesTime(statement.condition()), "its condition uses the time of the transaction");
        addColumnsWithTime(statement.assignments(), table);
        Map<String, Expression> inserted = statement.inserted(table.columns().keySet());
        addColumnsWithTime(inserted, table);
        if (statement.insert().isPresent() && !statement.upserts()) {
            Set<String> assigned = new HashSet<>(inserted.keySet());
            assigned.removeIf(column -> !usesTime(inserted.get(column)));
            addSharedTimestamp(config, reached, assigned);
        }
        refuseSystemColumns(CalledFunctions.collect(statement, Expression::names));
        boolean handlesConflicts =
                statement.insert().filter(row -> !row.onConflict().isEmpty()).isPresent();
        table.columns().keySet().stream().filter(statement.readColumns()).forEach(columnsRead::add);
        addColumns(reached, handlesConflicts);
        return Optional.empty();
    }

    /** Does the same for a statement of any other form, in which each word may be a column that is read or changed. */
    private Optional<BatchRestriction> addQuery(CatalogCache catalog, JdbcSinkConfig config, StatementConfig statement)
            throws SQLException, NotCombinableException {
        ParsedSql sql = statement.sql();
        Expression all = sql.expression();
        QueryTables tables = QueryTables.of(catalog, sql);
        Set<String> columns = new HashSet<>();
        List<String> types = new ArrayList<>();
        for (ReachedTables reached : tables.reached()) {
            if (reached.obstacle().isPresent()) {
                return reached.obstacle();
            }
            refuseIf(!reached.runsOnlyHarmlessCode(), "a cast to a column's type may call a function");
            addColumns(reached, all.names().contains("conflict"));
            reached.columns().forEach(column -> columns.add(column.name()));
            types.addAll(reached.types());
            if (tables.appended().contains(reached.table())) {
                addSharedTimestamp(statement, reached, Set.of());
            }
        }
        // In t.f, the column f of one table can be a user's function of another table's row.
        Set<String> functions = new HashSet<>(all.calls());
        functions.addAll(all.qualifiedNames());
        List<String> allowed = new ArrayList<>(columns);
        allowed.removeAll(all.calls());
        allowed.addAll(List.of(ALSO_ALLOWED.split(",")));
        CalledFunctions.refuseUnlisted(catalog, List.of(all), types, functions, allowed);
        refuseIf(tables.reached().isEmpty(), "the server shows no table that it uses");
        refuseIf(usesTime(all), "it uses the time of the transaction, and is no simple INSERT or UPDATE of one table");
        refuseIf(all.names().containsAll(List.of("skip", "locked")), "it would skip the rows of another task's batch");
        refuseSystemColumns(all.names());
        refuseIf(
                config.runOrder() == BatchOrder.STATEMENT
                        || config.statements().stream().anyMatch(StatementConfig::sorts),
                "it could read other rows if batch.order or order.by reordered the events");
        columnsRead.addAll(new WholeRows(all).mayBeRead(tables.names(), columns) ? columns : all.names());
        return Optional.empty();
    }

    private static void refuseSystemColumns(Set<String> names) throws NotCombinableException {
        refuseIf(!Collections.disjoint(names, StatementFootprint.SYSTEM_COLUMNS), "it reads a system column");
    }

    private void addColumns(ReachedTables reached, boolean handlesConflicts) {
        columnsWithTime.addAll(reached.timedByTrigger());
        for (ReachedTables.Column column : reached.columns()) {
            // A partition column has to be in every key, so it counts only if the statement handles conflicts.
            boolean readByKey = column.keyed() && (handlesConflicts || !column.partitions());
            addColumn(column.name(), column.timeByDefault(), column.checked() || readByKey);
        }
    }

    private void addColumnsWithTime(Map<String, Expression> valuesByColumn, TargetTable table)
            throws NotCombinableException {
        for (Map.Entry<String, Expression> value : valuesByColumn.entrySet()) {
            if (usesTime(value.getValue())) {
                refuseIf(
                        !Collections.disjoint(
                                value.getValue().names(), table.columns().keySet()),
                        "it combines the time of the transaction with a column");
                columnsWithTime.add(value.getKey());
            }
        }
    }

    private static boolean usesTime(Expression expression) {
        return !Collections.disjoint(expression.calls(), TRANSACTION_TIME)
                || !Collections.disjoint(expression.names(), TIME_KEYWORDS);
    }

    private void addColumn(String column, boolean getsTime, boolean isRead) {
        if (getsTime) {
            columnsWithTime.add(column);
        }
        if (isRead) {
            columnsRead.add(column);
        }
    }

    private Optional<BatchRestriction> timeObstacle() {
        return columnsWithTime.stream()
                .filter(columnsRead::contains)
                .findFirst()
                .map(column -> "column " + column
                        + " gets the time of the transaction, and a statement or a constraint looks at it")
                .map(reason -> new BatchRestriction(Need.SEPARATE_COMMIT, reason));
    }
}
