package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.endtoend.workload.Order;
import io.effectivelyonce.endtoend.workload.OrderLine;
import io.effectivelyonce.localstack.database.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Pays and cancels orders in the outbox of connect-configs/mysql, and keeps the effects that they must have. */
final class MySqlShop {
    final List<String> invoices = new ArrayList<>();
    final List<String> ledger = new ArrayList<>();
    final List<String> mails = new ArrayList<>();

    private final Map<String, IntSummaryStatistics> movements = new HashMap<>();
    private final ObjectMapper json = new ObjectMapper();
    private final Random random = new Random(Long.getLong("seed", 22) - 21);
    private final Database database;

    MySqlShop(Database database) {
        this.database = database;
    }

    /** Pays orders, and cancels every fifth. Each event has its own transaction. */
    void sell(int orders) throws SQLException {
        try (Connection connection = database.connection();
                PreparedStatement insert = connection.prepareStatement(
                        "insert into outbox (aggregatetype, aggregateid, type, version, payload) values ('order', ?, ?, ?, ?)")) {
            for (int i = 0; i < orders; i++) {
                // the default collation would take these two for the same product
                Order order = new Order("order-" + invoices.size(), "zoë-" + i, List.of(line("sku-"), line("SKU-")));
                publish(insert, order, "OrderPaid", 1);
                expectEntry(order, "sale", 1);
                invoices.add(order.id() + " " + order.customer() + " " + order.totalCents());
                mails.add("%s@customers.example Thank you. The invoice for order %s comes to %d cents."
                        .formatted(order.customer(), order.id(), order.totalCents()));
                if (i % 5 == 0) {
                    publish(insert, order, "OrderCancelled", 2);
                    expectEntry(order, "reversal", -1);
                }
            }
        }
    }

    List<String> inventory() {
        return movements.entrySet().stream()
                .map(sku -> sku.getKey() + " " + sku.getValue().getSum() + " "
                        + sku.getValue().getCount())
                .toList();
    }

    private OrderLine line(String prefix) {
        return new OrderLine(prefix + random.nextInt(10), 1 + random.nextInt(4), 100L + random.nextInt(10_000));
    }

    private void expectEntry(Order order, String entry, int sign) {
        ledger.add(order.id() + " " + entry + " " + sign * order.totalCents());
        for (OrderLine line : order.lines()) {
            movements
                    .computeIfAbsent(line.sku(), sku -> new IntSummaryStatistics())
                    .accept(sign * line.quantity());
        }
    }

    private void publish(PreparedStatement insert, Order order, String type, int version) throws SQLException {
        ObjectNode payload = json.createObjectNode()
                .put("orderId", order.id())
                .put("customer", order.customer())
                .put("totalCents", order.totalCents())
                .putPOJO("lines", order.lines());
        insert.setString(1, order.id());
        insert.setString(2, type);
        insert.setInt(3, version);
        insert.setString(4, payload.toString());
        insert.executeUpdate();
    }
}
