package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.audit.AuditResult;
import io.effectivelyonce.endtoend.audit.TableAudit;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.localstack.database.Database;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A migration changes a column from {@code real} to {@code numeric}, during a stretch in which each event is written
 * before the next one happens. No error tells the sink of this change. A task that keeps the old type rounds its
 * values, which the audit finds.
 *
 * @param events how many events about orders arrive singly before the migration, and again after it
 */
public record WidenColumn(int events) implements Fault {
    @Override
    public String kind() {
        return "column widened between single events";
    }

    @Override
    public String description() {
        return kind() + ", " + events + " before and after";
    }

    @Override
    public boolean strike(ShopRun run) {
        run.load().pause();
        try (Connection business = run.environment().pipeline().business().connection()) {
            sendSingly(run);
            // The earlier values were rightly rounded, so they are left out of the comparison.
            run.faultPoints().alter("alter table movements alter migrated_ms type numeric using null");
            sendSingly(run);
            AuditResult result = TableAudit.auditMigratedColumn(business);
            run.add(result);
            run.faultPoints().alter("alter table movements alter migrated_ms type real");
            return result.found() > 0;
        } catch (SQLException e) {
            throw new IllegalStateException("The migrated column could not be compared", e);
        } finally {
            run.load().resume();
        }
    }

    private void sendSingly(ShopRun run) {
        long last = awaitLedger(run.environment()) + events;
        do {
            run.load().step();
        } while (awaitLedger(run.environment()) < last);
    }

    /** Waits until the ledger has an entry for each event about an order, and returns their number. */
    private static long awaitLedger(Environment environment) {
        Pipeline pipeline = environment.pipeline();
        long due = count(pipeline.shop(), "orders") + count(pipeline.shop(), "orders where status = 'cancelled'");
        environment.await(
                () -> count(pipeline.business(), "ledger") >= due,
                () -> "the ledger has fewer than " + due + " entries");
        return due;
    }

    private static long count(Database database, String rows) {
        try {
            return Long.parseLong(database.rows("select count(*) from " + rows).get(0));
        } catch (SQLException e) {
            throw new IllegalStateException("The rows of " + rows + " could not be counted", e);
        }
    }
}
