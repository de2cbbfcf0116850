package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.workload.WalletLoad;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Audits the tables that the sink of business tables writes to. */
public final class TableAudit {
    private TableAudit() {}

    /** Audits all of them, including the claims and the movements. */
    public static List<AuditResult> audit(Connection shop, Connection business) throws SQLException {
        List<AuditResult> results = new ArrayList<>();
        for (AuditQuery query : EnumSet.complementOf(EnumSet.of(AuditQuery.CONTROL))) {
            results.add(query.audit(shop, business));
        }
        results.add(InventoryAudit.audit(shop, business));
        return results;
    }

    /** Compares each statement line of the wallets with its amount and its running balance. */
    public static AuditResult auditRunningBalances(List<WalletLoad.Line> lines, Connection business)
            throws SQLException {
        List<Fact> expected = lines.stream()
                .map(line -> new Fact(line.wallet() + " " + line.number(), line.amount() + " to " + line.balance()))
                .toList();
        String found = "select wallet || ' ' || number, amount || ' to ' || balance from statement_lines";
        return new FactComparison("running balances").compare(expected, Fact.query(business, found));
    }

    /** Compares the values that were written after a migration with those of a column whose type never changes. */
    public static AuditResult auditMigratedColumn(Connection business) throws SQLException {
        String key = "select order_id || ' ' || sku, ";
        String rows = " from movements where migrated_ms is not null";
        return new FactComparison("migrated column")
                .compare(
                        Fact.query(business, key + "exact_ms" + rows),
                        Fact.query(business, key + "migrated_ms" + rows));
    }
}
