package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.List;
import java.util.Random;

/**
 * A table that the sink needs is renamed. A task that has already written must wait for it. A task that starts must
 * fail with the name of the table, and not create an empty one. Then the operator gives the table its old name back.
 */
public record RenameSinkTable(String table) implements Fault {
    private static final List<String> TABLES = List.of("processed_events", "processed_offsets", "invoices");
    private static final List<Connector> JDBC_SINKS =
            List.of(Connector.SINK_BUSINESS, Connector.SINK_WALLETS, Connector.SINK_NAIVE, Connector.SINK_TABLES);
    private static final String NO_SUCH_TABLE = "42P01";
    private static final String AWAY = "renamed_by_mistake";

    public static RenameSinkTable any(Random random) {
        return new RenameSinkTable(TABLES.get(random.nextInt(TABLES.size())));
    }

    @Override
    public String kind() {
        return "table of the sink renamed";
    }

    @Override
    public String description() {
        return kind() + ": " + table;
    }

    @Override
    public boolean strike(ShopRun run) {
        Sink sink = run.environment().sink(Connector.SINK_BUSINESS);
        // These sinks share the offsets table, and the previous fault may have given any of them a new task.
        List<Sink> affected = run.environment().sinks().stream()
                .filter(each ->
                        JDBC_SINKS.stream().anyMatch(sample -> each.name().startsWith(sample.title())))
                .toList();
        affected.forEach(each -> run.environment().operator().mustStop(each, table));
        run.faultPoints().alter("alter table " + table + " rename to " + AWAY);
        try {
            boolean waits = run.faultPoints().databaseProxy().awaitRefusal(NO_SUCH_TABLE, PATIENCE);
            sink.restart();
            return new Limit(PATIENCE)
                            .reaches(() -> run.environment().operator().hasStopped(sink))
                    && waits;
        } finally {
            run.faultPoints().alter("alter table " + AWAY + " rename to " + table);
            affected.forEach(run.environment().operator()::hasRepaired);
        }
    }
}
