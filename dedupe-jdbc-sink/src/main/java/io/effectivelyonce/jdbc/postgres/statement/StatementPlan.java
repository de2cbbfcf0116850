package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.sql.Expression;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines the methods by which executions of one statement can be combined: COPY, arrays and sums. A method is used
 * only if the catalog proves that the result is the same. For each rejected method, the plan keeps the reason for the
 * log.
 */
final class StatementPlan {
    /** Makes {@link #attempt} log nothing if the proof fails. */
    private static final String UNEXPLAINED = "";

    private final CatalogCache catalog;
    private final StatementConfig config;

    /** The sentences for the log, one for each way that has no proof. */
    private final List<String> whyNotFaster = new ArrayList<>();

    private final Optional<TargetTable> target;

    /**
     * All that an execution can read or change. If it is empty, the statement may touch anything, and the fields below
     * stay empty. Otherwise the constructor sets those for which it finds a proof.
     */
    private final Optional<StatementFootprint> footprint;

    private Optional<RowKey> independentKey = Optional.empty();
    private Optional<RowKey> conflictKey = Optional.empty();
    private Optional<CopyInsert> copy = Optional.empty();
    private Optional<UnnestInsert> arrays = Optional.empty();
    private Optional<Sums> sums = Optional.empty();

    /** Holds the aggregator that sums the executions, and the rewritten statements that take the sums as arguments. */
    record Sums(IncrementAggregator aggregator, StatementText text, Optional<UnnestInsert> arrays) {}

    /** Finds a way to send executions, or throws the reason why there is none. */
    private interface Proof<T> {
        T find() throws SQLException, NotCombinableException;
    }

    /**
     * Plans the statement from the catalog. It must be called outside of transactions.
     *
     * @param types the types of the parameters as the driver names them
     * @param sharesTransaction whether the user has chosen one transaction for all events of a batch
     */
    StatementPlan(CatalogCache catalog, StatementConfig config, List<String> types, boolean sharesTransaction)
            throws SQLException {
        this.catalog = catalog;
        this.config = config;
        String conclusion = "Its executions can't be combined";
        this.target = attempt(conclusion, () -> catalog.target(TableStatement.of(config.sql()), sharesTransaction));
        this.footprint = target.isEmpty()
                ? Optional.empty()
                : attempt(
                        conclusion,
                        () -> StatementFootprint.of(
                                catalog,
                                TableStatement.of(config.sql()),
                                target.get(),
                                types.stream().map(PostgresType::named).toList()));
        if (footprint.isPresent()) {
            plan(footprint.get(), new StatementText(footprint.get().statement(), types));
        }
    }

    private void plan(StatementFootprint known, StatementText text) throws SQLException {
        if (known.triggerAppends()) {
            whyNotFaster.add("Its rows keep the order of the events, because " + AppendingTriggers.REASON + ".");
        }
        independentKey = attempt(UNEXPLAINED, () -> RowKey.ofIndependentRows(known));
        if (IncrementAggregator.adds(known.statement())) {
            sums = attempt("Its amounts can't be summed", () -> planSums(known, text));
        }
        if (known.inserts()) {
            boolean sumsHaveArrays = sums.flatMap(Sums::arrays).isPresent();
            arrays = attempt(sumsHaveArrays ? UNEXPLAINED : "It can't take arrays", () -> planArrays(known, text));
            // An upsert that adds to a column usually finds its row, so trying COPY would be wasted.
            if (arrays.isPresent() && !IncrementAggregator.adds(known.statement())) {
                copy = attempt("It can't be a COPY", () -> planCopy(known));
            }
        } else if (!IncrementAggregator.adds(known.statement())) {
            whyNotFaster.add("Only an INSERT can take many rows.");
        }
    }

    /**
     * Returns the result of a proof, or empty if it fails.
     *
     * @param conclusion the beginning of the sentence that explains a failure in the log, or {@link #UNEXPLAINED}
     */
    private <T> Optional<T> attempt(String conclusion, Proof<T> proof) throws SQLException {
        try {
            return Optional.of(proof.find());
        } catch (NotCombinableException e) {
            if (!conclusion.isEmpty()) {
                whyNotFaster.add(conclusion + ", because " + e.getMessage() + ".");
            }
            return Optional.empty();
        }
    }

    private Sums planSums(StatementFootprint known, StatementText text) throws SQLException, NotCombinableException {
        RowKey key = RowKey.ofIndependentRows(known);
        refuseIf(
                key.parts().isEmpty()
                        && !text.arguments(known.statement().condition()).isEmpty(),
                "its WHERE doesn't name rows by an integer, text, uuid or date");
        IncrementAggregator aggregator = new IncrementAggregator(known, key);
        StatementText summed = text.summedBy(aggregator);
        return new Sums(
                aggregator,
                summed,
                known.inserts() ? attempt(UNEXPLAINED, () -> planArrays(known, summed)) : Optional.empty());
    }

    /** Plans a statement that takes an array for each parameter. For an upsert, this also sets {@link #conflictKey}. */
    private UnnestInsert planArrays(StatementFootprint known, StatementText text)
            throws SQLException, NotCombinableException {
        if (known.statement().upserts()) {
            // An upsert that changes a key has no independent rows, so its arrays keep the order of the events.
            refuseIf(
                    known.changesKey() && !known.table().immediateKeys(),
                    "it may change a unique key, and the table has a deferrable key or an exclusion constraint");
            refuseIf(!Collections.disjoint(known.changed(), known.conflictKey()), "it may change a unique key");
            conflictKey = Optional.of(RowKey.ofInserted(known, known.conflictKey()));
        }
        return UnnestInsert.of(catalog, text);
    }

    private CopyInsert planCopy(StatementFootprint known) throws SQLException, NotCombinableException {
        for (Map.Entry<String, Expression> value : known.inserted().entrySet()) {
            refuseIf(
                    value.getValue().bareParameter().isEmpty(),
                    "the value of " + value.getKey() + " is not a plain parameter");
        }
        // COPY collects the rows of each partition before it writes them.
        refuseIf(
                known.table().captured() && known.table().partitioned(),
                "logical decoding would see the rows sorted by partition");
        refuseIf(
                known.triggerAppends() && known.table().partitioned(),
                "the triggers would see the rows sorted by partition");
        refuseIf(hasOnConflict() && !known.orderSources().isEmpty(), "it has ON CONFLICT");
        return CopyInsert.of(
                        catalog,
                        known.statement().table(),
                        List.copyOf(known.inserted().keySet()),
                        maySort() ? InsertKeyOrder.of(known) : Optional.empty())
                .orElseThrow(() -> new NotCombinableException(
                        "a column is an interval with fields, or has a domain and gets no value"));
    }

    boolean hasOnConflict() {
        return footprint
                .flatMap(known -> known.statement().insert())
                .filter(insert -> !insert.onConflict().isEmpty())
                .isPresent();
    }

    /** Returns whether rows may be sorted by their key. An order that the user has configured is kept. */
    boolean maySort() {
        return !config.sorts() && footprint.filter(known -> !known.showsOrder()).isPresent();
    }

    StatementConfig config() {
        return config;
    }

    /** Returns the statement's table, or empty if the statement is no plain INSERT, UPDATE or DELETE. */
    Optional<TargetTable> target() {
        return target;
    }

    Optional<StatementFootprint> footprint() {
        return footprint;
    }

    /** Returns the key by which executions are known not to affect each other; see {@link RowKey#ofIndependentRows}. */
    Optional<RowKey> independentKey() {
        return independentKey;
    }

    /** Returns the key that must not occur twice in one statement with arrays. */
    Optional<RowKey> conflictKey() {
        return conflictKey;
    }

    Optional<CopyInsert> copy() {
        return copy;
    }

    Optional<UnnestInsert> arrays() {
        return arrays;
    }

    Optional<Sums> sums() {
        return sums;
    }

    /** Returns whether consecutive executions can be combined in some way. */
    boolean combines() {
        return arrays.isPresent() || sums.isPresent();
    }

    StatementExplanation explanation() {
        StatementExplanation.Method method = StatementExplanation.Method.ROW_BY_ROW;
        if (copy.isPresent()) {
            method = hasOnConflict() ? StatementExplanation.Method.COPY_OR_ARRAYS : StatementExplanation.Method.COPY;
        } else if (arrays.or(() -> sums.flatMap(Sums::arrays)).isPresent()) {
            method = StatementExplanation.Method.ARRAYS;
        }
        String others = sums.map(this::otherParameters).orElse("");
        boolean alwaysSummed = sums.isPresent() && others.isEmpty();
        StatementExplanation explanation =
                new StatementExplanation(config.name(), method, alwaysSummed, List.copyOf(whyNotFaster));
        return others.isEmpty()
                ? explanation
                : explanation.with(List.of(
                        "Its amounts are summed only while the executions on a row have the same " + others + "."));
    }

    /** Returns the names of the parameters that must have equal values for executions on one row to be summed. */
    private String otherParameters(Sums known) {
        List<String> names = config.sql().parameters().stream()
                .map(parameter -> ":" + parameter)
                .toList();
        Set<String> keys = independentKey.stream()
                .flatMap(key -> key.parts().stream())
                .map(part -> names.get(part.parameter()))
                .collect(Collectors.toSet());
        return known.aggregator()
                .otherParameters()
                .mapToObj(names::get)
                .filter(name -> !keys.contains(name))
                .distinct()
                .collect(Collectors.joining(" and "));
    }
}
