package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.BatchOrder;
import java.util.Comparator;
import java.util.List;

/** The order in which executions are sent. */
public final class RunOrder {
    private RunOrder() {}

    /** The executions in the order in which they are sent. Every sort is stable, so equal ones stay in event order. */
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

    /** Cuts the executions wherever the statement changes. */
    public static List<List<StatementRun>> adjacent(List<StatementRun> runs) {
        return DistinctKeyBatches.inOrder(
                runs,
                (one, next) -> one.statement().position() == next.statement().position(),
                run -> null);
    }
}
