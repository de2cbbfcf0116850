package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.BatchOrder;
import java.util.Comparator;
import java.util.List;

/** Orders the statement executions of a batch, as the options {@code batch.order} and {@code order.by} demand. */
public final class RunOrder {
    private RunOrder() {}

    /**
     * Returns the executions in the order in which they are sent. Every sort is stable, so executions with equal keys stay in the order of
     * their events.
     */
    public static List<StatementRun> arranged(BatchOrder order, List<StatementRun> inEventOrder) {
        if (order == BatchOrder.STATEMENT) {
            return inEventOrder.stream()
                    .sorted(Comparator.comparingInt(
                                    (StatementRun run) -> run.statement().position())
                            .thenComparing(StatementRun::sortKey))
                    .toList();
        }
        return adjacent(inEventOrder).stream()
                .flatMap(same -> same.get(0).statement().sorts()
                        ? same.stream().sorted(Comparator.comparing(StatementRun::sortKey))
                        : same.stream())
                .toList();
    }

    /** Splits the list into sublists of consecutive executions of the same statement. */
    public static List<List<StatementRun>> adjacent(List<StatementRun> runs) {
        return DistinctKeyBatches.inOrder(
                runs,
                (one, next) -> one.statement().position() == next.statement().position(),
                run -> null);
    }
}
