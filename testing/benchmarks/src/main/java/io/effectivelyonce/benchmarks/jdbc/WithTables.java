package io.effectivelyonce.benchmarks.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/**
 * A sink that needs rows or tables of its own.
 *
 * @param setup runs after the shared tables were emptied
 */
record WithTables(SinkConnector sink, Setup setup) implements Candidate {
    interface Setup {
        void run(BenchmarkEnvironment environment) throws SQLException, IOException;
    }

    static WithTables after(String sql, SinkConnector sink) {
        return new WithTables(sink, environment -> environment.execute(sql));
    }

    /**
     * Nine of ten events find an older row in the sink's table. The last event doesn't, so the number of rows shows the
     * end.
     */
    static WithTables mostlyExisting(SinkConnector sink) {
        return new WithTables(sink, environment -> {
            List<String> ids = new ArrayList<>();
            Random random = new Random(OrderEvents.SEED);
            for (int i = 0; i < sink.events(); i++) {
                UUID id = OrderEvents.order(OrderEvents.Form.SCHEMA, random, i).id();
                if ((sink.events() - 1 - i) % 10 != 0) {
                    ids.add(id.toString());
                }
            }
            environment.insertOldOrders(sink.table(), ids);
        });
    }

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(sink);
    }

    @Override
    public void prepare(BenchmarkEnvironment environment) throws SQLException, IOException {
        environment.clear();
        setup.run(environment);
        environment.flush();
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        return sink.deliver(environment, name() + "-" + round);
    }
}
