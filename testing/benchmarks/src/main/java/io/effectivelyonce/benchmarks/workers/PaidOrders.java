package io.effectivelyonce.benchmarks.workers;

import io.effectivelyonce.localstack.database.Database;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Pays orders in the shops without a pause, and finds their invoices. An order's id is the time of its payment, and an
 * invoice has the time at which it was written, so the invoices alone tell the delays.
 */
final class PaidOrders implements AutoCloseable {
    private static final String PAY = """
            insert into outbox (aggregatetype, aggregateid, type, version, payload)
            select 'order', id, 'OrderPaid', 1,
                jsonb_build_object('orderId', id, 'customer', current_database(), 'totalCents', 100, 'lines', '[]'::jsonb)
            from generate_series(1, %d) n, cast(now() + n * interval '1 microsecond' as text) id""";
    private static final int PAUSE_MS = 100;

    private final List<Database> shops;
    private final Database business;
    private final ScheduledExecutorService shopping = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> payments;
    private volatile int ordersAtOnce = 1;

    PaidOrders(List<Database> shops, Database business) throws SQLException {
        this.shops = shops;
        this.business = business;
        business.run("alter table invoices add written_at timestamptz default clock_timestamp()");
        payments = shopping.scheduleWithFixedDelay(this::pay, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    void payAtOnce(int orders) {
        ordersAtOnce = orders;
    }

    private void pay() {
        try {
            for (Database shop : shops) {
                shop.run(PAY.formatted(ordersAtOnce));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("An order could not be paid", e);
        }
    }

    /** Whether each order that was paid before this time has exactly one invoice. */
    boolean areInvoicedUntil(Instant time) throws SQLException, ExecutionException, InterruptedException {
        if (payments.isDone()) {
            payments.get();
        }
        String earlier = "::timestamptz < '" + time + "'";
        for (Database shop : shops) {
            List<String> paid = shop.rows("select aggregateid from outbox where aggregateid" + earlier + " order by 1");
            List<String> invoiced = business.rows("select order_id from invoices where customer = '" + shop.name()
                    + "' and order_id" + earlier + " order by 1");
            if (!paid.equals(invoiced)) {
                return false;
            }
        }
        return true;
    }

    /** The longest delay in seconds among the invoices that were written after this time. */
    double maxDelaySince(Instant time) throws SQLException {
        String query = "select extract(epoch from max(written_at - order_id::timestamptz)) from invoices"
                + " where written_at > '" + time + "'";
        return Double.parseDouble(business.rows(query).get(0));
    }

    @Override
    public void close() {
        shopping.shutdownNow();
    }
}
