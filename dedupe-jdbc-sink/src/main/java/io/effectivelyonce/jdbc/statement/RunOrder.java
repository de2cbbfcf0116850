package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.encoding.KeyType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Orders the statement executions of a batch, as the options {@code batch.order} and {@code order.by} require. */
public final class RunOrder {
    private static final long MAX_REPEATED_BYTES = 4_000_000;

    private RunOrder() {}

    /**
     * Returns the executions in the order in which they are sent. Every sort is stable, so executions with equal keys
     * stay in the order of their events.
     *
     * @param sortTypes returns the types of a statement's {@code order.by}
     */
    public static List<StatementRun> arranged(
            BatchOrder order, List<StatementRun> inEventOrder, Function<StatementConfig, List<KeyType>> sortTypes) {
        List<StatementRun> runs = order == BatchOrder.STATEMENT
                ? inEventOrder.stream()
                        .sorted(Comparator.comparingInt(run -> run.statement().position()))
                        .toList()
                : inEventOrder;
        List<StatementRun> arranged = new ArrayList<>(runs.size());
        for (List<StatementRun> same : adjacent(runs)) {
            StatementConfig statement = same.get(0).statement();
            arranged.addAll(statement.sorts() ? sorted(same, sortTypes.apply(statement)) : same);
        }
        return arranged;
    }

    private static List<StatementRun> sorted(List<StatementRun> runs, List<KeyType> types) {
        return runs.stream()
                .map(run -> Map.entry(run.sortKey().withTypes(types), run))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /**
     * Splits the list into sublists that can each be encoded at once. The task limits the memory of its records, but
     * 3,000 lines whose statement also binds their whole order take 3,000 times as much.
     */
    public static List<List<StatementRun>> fittingMemory(List<StatementRun> runs) {
        List<List<StatementRun>> parts = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int next = 0; next < runs.size(); next++) {
            if (bytes > MAX_REPEATED_BYTES) {
                parts.add(runs.subList(first, next));
                first = next;
                bytes = 0;
            }
            bytes += runs.get(next).repeatedBytes();
        }
        parts.add(runs.subList(first, runs.size()));
        return parts;
    }

    /** Splits the list into sublists of consecutive executions of the same statement. */
    public static List<List<StatementRun>> adjacent(List<StatementRun> runs) {
        return DistinctKeyBatches.inOrder(
                runs,
                (one, next) -> one.statement().position() == next.statement().position(),
                run -> null);
    }
}
