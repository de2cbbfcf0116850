package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.localstack.database.Database;
import java.sql.SQLException;
import java.util.List;

/** Places orders whose events are nearly as large as a producer's default limit. */
public final class LargeOrders {
    /** Begins the id of each such order. Its customer is too long for an address, so the SMTP sink must reject it. */
    public static final String ID_PREFIX = "order-large-";

    /** Leaves some bytes for the rest of the event, and for the rest of the e-mail command about the order. */
    private static final int CHARACTERS = 900_000;

    private final Database database;
    private int orders;

    /** Places the orders in the shop's database. */
    public LargeOrders(Database database) {
        this.database = database;
    }

    /** Commits another order. */
    public void place() {
        orders++;
        Order order = new Order(ID_PREFIX + orders, "x".repeat(CHARACTERS), List.of(new OrderLine("sku-001", 1, 100)));
        try (Shop shop = new Shop(database.connection())) {
            shop.carryOut(new ShopAction.Pay(order));
        } catch (SQLException e) {
            throw new IllegalStateException("A large order could not be placed", e);
        }
    }
}
