package io.effectivelyonce.endtoend.audit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Audits the inventory table, in which the sink adds up the movements of each product. Each row also counts its
 * movements, so a lost or repeated one is found even if the sum is right.
 */
final class InventoryAudit {
    static final String WHERE = "table inventory (movements)";

    private static final String EXPECTED = """
            select sku, sum(pieces), count(*) from (
              select sku, quantity as pieces from order_lines
              union all
              select sku, -quantity from order_lines join orders on orders.id = order_id where status = 'cancelled') moved
            group by sku""";

    private static final String FOUND = "select sku, reserved, movements from inventory";

    private InventoryAudit() {}

    /** The number of reserved pieces of a product, and the number of its movements. */
    record Stock(long reserved, long movements) {
        private static final Stock NONE = new Stock(0, 0);
    }

    static AuditResult audit(Connection shop, Connection business) throws SQLException {
        return compare(read(shop, EXPECTED), read(business, FOUND));
    }

    /** Compares the products. If the number of movements is right but the sum isn't, the violation is {@code WRONG}. */
    static AuditResult compare(Map<String, Stock> expected, Map<String, Stock> found) {
        List<Violation> violations = new ArrayList<>();
        Set<String> skus = new TreeSet<>(expected.keySet());
        skus.addAll(found.keySet());
        for (String sku : skus) {
            Stock due = expected.getOrDefault(sku, Stock.NONE);
            Stock there = found.getOrDefault(sku, Stock.NONE);
            LongStream.range(there.movements(), due.movements())
                    .forEach(movement -> violations.add(new Violation(ViolationKind.LOST, WHERE, sku)));
            LongStream.range(due.movements(), there.movements())
                    .forEach(movement -> violations.add(new Violation(ViolationKind.DOUBLED, WHERE, sku)));
            if (due.movements() == there.movements() && due.reserved() != there.reserved()) {
                violations.add(new Violation(
                        ViolationKind.WRONG,
                        WHERE,
                        sku + ": must be " + due.reserved() + " reserved, is " + there.reserved()));
            }
        }
        return new AuditResult(WHERE, movements(expected), movements(found), violations);
    }

    private static Map<String, Stock> read(Connection database, String query) throws SQLException {
        Map<String, Stock> stocks = new HashMap<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                stocks.put(rows.getString(1), new Stock(rows.getLong(2), rows.getLong(3)));
            }
        }
        return stocks;
    }

    private static long movements(Map<String, Stock> stocks) {
        return stocks.values().stream().mapToLong(Stock::movements).sum();
    }
}
