package io.effectivelyonce.endtoend.fault.repairs;

import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.workload.Order;
import io.effectivelyonce.endtoend.workload.OrderLine;
import io.effectivelyonce.endtoend.workload.Shop;
import io.effectivelyonce.endtoend.workload.ShopAction;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** A valid order that a constraint of the business database refuses, until this is closed. */
final class RefusedOrder implements AutoCloseable {
    static final String CONSTRAINT = "added_by_mistake";

    final String key = "order-refused-" + UUID.randomUUID();

    private final ShopRun run;

    RefusedOrder(ShopRun run) {
        this.run = run;
        run.faultPoints()
                .alter("alter table invoices add constraint " + CONSTRAINT + " check (order_id <> '" + key + "')");
        try (Shop shop = new Shop(run.environment().pipeline().shop().connection())) {
            shop.carryOut(new ShopAction.Pay(new Order(key, "customer", List.of(new OrderLine("sku-001", 1, 100)))));
        } catch (SQLException e) {
            throw new IllegalStateException("An order could not be placed", e);
        }
    }

    @Override
    public void close() {
        run.faultPoints().alter("alter table invoices drop constraint " + CONSTRAINT);
    }
}
