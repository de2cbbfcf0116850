package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.List;
import java.util.Random;

/**
 * A migration changes a table while events are processed. The type of a column changes and changes back, and a new NOT
 * NULL column is added that no statement fills. This isn't the fault of any event, so the sink must wait until the
 * operator gives the column a default.
 */
public record MigrateTable(String table, String column) implements Fault {
    private static final List<MigrateTable> TABLES = List.of(
            new MigrateTable("invoices", "amount_cents"),
            new MigrateTable("ledger", "amount_cents"),
            new MigrateTable("movements", "pieces"));
    private static final String NOT_NULL = "23502";

    public static MigrateTable any(Random random) {
        return TABLES.get(random.nextInt(TABLES.size()));
    }

    @Override
    public String kind() {
        return "table migrated while events flow";
    }

    @Override
    public String description() {
        return kind() + ": " + table;
    }

    @Override
    public boolean strike(ShopRun run) {
        String alter = "alter table " + table + " ";
        run.faultPoints().alter(alter + "alter " + column + " type numeric");
        boolean met = run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
        run.faultPoints()
                .alter(
                        alter + "add checked boolean not null default false",
                        alter + "alter " + column + " type bigint",
                        alter + "alter checked drop default");
        try {
            return run.faultPoints().databaseProxy().awaitRefusal(NOT_NULL, PATIENCE) && met;
        } finally {
            run.faultPoints().alter(alter + "alter checked set default false");
            run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
            run.faultPoints().alter(alter + "drop checked");
        }
    }
}
