package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.SearchApi;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Audits the table and the index that are copies of the shop's table of orders. They must contain each row with all its
 * fields.
 */
final class FollowedOrders {
    private FollowedOrders() {}

    static List<AuditResult> audit(Connection shop, Connection business, SearchApi search)
            throws SQLException, IOException {
        List<Fact> expected = FieldFacts.ofRows(shop, "select id, to_jsonb(o) from orders o");
        return List.of(
                new FactComparison("table orders (followed)")
                        .compare(
                                expected,
                                FieldFacts.ofRows(business, "select id, to_jsonb(o) - 'kafka_offset' from orders o")),
                new FactComparison("index orders (followed)")
                        .compare(expected, FieldFacts.ofDocuments(search, "orders")));
    }
}
