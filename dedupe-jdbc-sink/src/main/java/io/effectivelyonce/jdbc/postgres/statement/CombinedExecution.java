package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.DistinctKeyBatches;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends consecutive executions of one statement by the fastest method that the statement's plan and the arguments
 * allow: as COPY, with arrays or as sums. An execution, or row, is the list of its arguments as strings.
 *
 * <p>With <em>arrays</em>, one INSERT takes an array for each parameter and so writes many rows. With <em>sums</em>,
 * executions that only add amounts to the same row become one: adding 2 and then 3 becomes adding 5. Sums may in turn
 * be sent with arrays. The plan includes a method only if the catalog proves that it gives the same result.
 *
 * <p>The plan's <em>footprint</em> is all that an execution can read or change, and it is present whenever the plan has
 * a method or a key. Executions with different values of the <em>independent key</em> don't affect each other. The
 * <em>conflict key</em> is that of an upsert, and must not occur twice in one SQL statement.
 */
final class CombinedExecution {
    private static final Logger LOG = LoggerFactory.getLogger(CombinedExecution.class);

    /** The result of {@link #run} if no execution is left to run row by row. */
    private static final List<List<String>> NONE_LEFT = List.of();

    private final Connection connection;

    private final StatementExecutor executor;
    private final StatementPlan plan;
    private final OptimisticWrites optimistic = new OptimisticWrites();

    /**
     * Is true once records have spelled one key in two ways, such as 1 and 01. The statement is then no longer sent
     * with arrays.
     */
    private boolean ambiguousKeys;

    CombinedExecution(Connection connection, StatementExecutor executor, StatementPlan plan) {
        this.connection = connection;

        this.executor = executor;
        this.plan = plan;
    }

    /**
     * Runs the executions with the same result as one by one, or fails. The combined statement may fail although each
     * execution alone would succeed.
     *
     * @return an empty list if the executions have run; otherwise all executions, in the order in which they have to
     *     run row by row
     */
    List<List<String>> run(List<? extends RowToInsert> rows) throws SQLException, DatabaseException {
        if (plan.copy().isPresent() && !plan.hasOnConflict() && rows.size() >= CopyInsert.FEW) {
            plan.copy().get().run(rows);
        } else if (plan.copy().isPresent() && optimistic.isDue(rows.size())) {
            // During a backlog, COPY is also tried in the hope that all rows are new. If it succeeds, ON CONFLICT would
            // have had no effect. If a row exists, the transaction is repeated without COPY.
            optimistic.run(() -> plan.copy().get().run(rows));
        } else {
            return runStatements(rows.stream().map(RowToInsert::textValues).toList());
        }
        return NONE_LEFT;
    }

    private List<List<String>> runStatements(List<List<String>> rows) throws SQLException, DatabaseException {
        Optional<List<List<String>>> sums =
                plan.sums().flatMap(each -> each.aggregator().aggregate(rows));
        // The keys are checked on the sums, which have the same keys as the rows and are far fewer.
        Optional<RowKey> key = plan.independentKey();
        boolean mayReorder = key.isPresent() && mayReorder(key.get(), sums.orElse(rows));
        // Sums need reordering: the executions on the keys a, b, a become a, b, so the second a overtakes b.
        boolean usesSums = sums.isPresent() && mayReorder;
        List<List<String>> executions = usesSums ? sums.get() : rows;
        if (mayReorder && plan.maySort()) {
            // Tasks that lock rows in the same order don't deadlock, and adjacent keys share pages of the index.
            executions = key.get().order(plan.footprint().orElseThrow()).sorted(executions, List::get);
        }
        Optional<UnnestInsert> arrays = usesSums ? plan.sums().orElseThrow().arrays() : plan.arrays();
        if (arrays.isPresent() && !ambiguousKeys) {
            int affected = runArrays(arrays.get(), batches(executions, mayReorder));
            // Each execution affects at most one row, so a smaller total means that some execution affected none.
            int minAffected = affected == executions.size() ? 1 : 0;
            executor.checkRows(minAffected);
        } else if (usesSums) {
            runSums(plan.sums().orElseThrow().text(), executions);
        } else {
            return executions;
        }
        return NONE_LEFT;
    }

    /**
     * Returns whether executions may overtake executions with other keys. That usually needs canonical keys, which are
     * written in the only way that their type has, as 1 and not 01. An unconditional upsert with arrays is the
     * exception: its first SQL statement contains each key string once, and the server rejects that statement if two
     * strings identify the same row.
     */
    private boolean mayReorder(RowKey key, List<List<String>> rows) {
        TableStatement statement = plan.footprint().orElseThrow().statement();
        if (statement.insert().isPresent() && !plan.hasOnConflict()) {
            // Reordering plain inserts would not make them faster here.
            return false;
        }
        boolean serverChecks = statement.upserts()
                && statement.condition().isEmpty()
                && plan.arrays().isPresent()
                && !ambiguousKeys;
        return rows.stream().allMatch(row -> serverChecks ? !key.hasNull(row) : key.isCanonical(row));
    }

    /** Divides the rows into one batch for each SQL statement, because an upsert can't change a row twice. */
    private List<List<List<String>>> batches(List<List<String>> rows, boolean mayReorder) {
        if (plan.conflictKey().isEmpty()) {
            return List.of(rows);
        }
        RowKey key = plan.conflictKey().get();
        // Without reordering, any consecutive rows may share a batch, until a key occurs again.
        return mayReorder
                ? DistinctKeyBatches.of(rows, key::of)
                : DistinctKeyBatches.inOrder(rows, (one, next) -> true, key::of);
    }

    private int runArrays(UnnestInsert arrays, List<List<List<String>>> batches)
            throws SQLException, DatabaseException {
        try {
            return arrays.run(batches);
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e) != FailureCause.TOO_MANY_ROWS) {
                throw e;
            }
            // The upsert would have changed a row twice, although the batch's key strings all differ.
            ambiguousKeys = true;
            LOG.info(
                    "This connection now sends {} row by row, because records write one key in several ways.",
                    executor);
            throw new RepeatException(RepeatReason.KEY_SPELLINGS);
        }
    }

    private void runSums(StatementText text, List<List<String>> sums) throws SQLException {
        Expression all = text.statement().all();
        List<Integer> used = text.arguments(all);
        try (PreparedStatement statement = connection.prepareStatement(text.sql(all, index -> "? "))) {
            executor.runBatch(
                    statement,
                    sums.stream()
                            .map(sum -> used.stream().map(sum::get).toList())
                            .toList());
        }
    }
}
