package io.effectivelyonce.endtoend.workload;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Executes actions in the shop's database. The rows of each action and its outbox row are written in one transaction.
 * Not thread-safe.
 */
public final class Shop implements AutoCloseable {
    private final ObjectMapper json = new ObjectMapper();
    private final Connection connection;
    private final ShopDatabase database;

    /** Uses this connection, and closes it in {@link #close}. */
    public Shop(Connection connection) throws SQLException {
        this.connection = connection;
        database = ShopDatabase.of(connection);
        connection.setAutoCommit(false);
    }

    /** Commits the action, and returns the id of its event. */
    public String carryOut(ShopAction action) throws SQLException {
        String eventId = insertEvent(action, write(action));
        connection.commit();
        return eventId;
    }

    private ObjectNode write(ShopAction action) throws SQLException {
        return switch (action) {
            case ShopAction.Pay pay -> pay(pay.order());
            case ShopAction.Cancel cancel -> cancel(cancel.order());
            case ShopAction.Change change -> change(change.product());
            case ShopAction.Withdraw withdrawal -> withdraw(withdrawal.sku());
        };
    }

    private ObjectNode pay(Order order) throws SQLException {
        update(
                "insert into orders (id, customer, status, total_cents, version) values (?, ?, 'paid', ?, 1)",
                order.id(),
                order.customer(),
                order.totalCents());
        for (OrderLine line : order.lines()) {
            update(
                    "insert into order_lines (order_id, sku, quantity, price_cents) values (?, ?, ?, ?)",
                    order.id(),
                    line.sku(),
                    line.quantity(),
                    line.priceCents());
        }
        return payload(order);
    }

    private ObjectNode cancel(Order order) throws SQLException {
        update("update orders set status = 'cancelled', version = 2 where id = ?", order.id());
        return payload(order);
    }

    private ObjectNode change(Product product) throws SQLException {
        update(
                "insert into products (sku, name, price_cents, version) values (?, ?, ?, ?) "
                        + database.onConflict("sku")
                        + " name = excluded.name, price_cents = excluded.price_cents, version = excluded.version",
                product.sku(),
                product.name(),
                product.priceCents(),
                product.version());
        return json.createObjectNode()
                .put("sku", product.sku())
                .put("name", product.name())
                .put("priceCents", product.priceCents());
    }

    private ObjectNode withdraw(String sku) throws SQLException {
        update("delete from products where sku = ?", sku);
        return json.createObjectNode().put("sku", sku);
    }

    /** Whether the action was committed. The caller doesn't know if the connection was lost during the COMMIT. */
    public boolean hasCommitted(ShopAction action) throws SQLException {
        return eventId(action).isPresent();
    }

    private Optional<String> eventId(ShopAction action) throws SQLException {
        try (PreparedStatement statement = prepare(
                        "select " + database.eventId()
                                + " from outbox where aggregatetype = ? and aggregateid = ? and version = ? and type = ?",
                        action.topic().aggregate(),
                        action.aggregateId(),
                        action.version(),
                        action.type());
                ResultSet rows = statement.executeQuery()) {
            return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
        }
    }

    private ObjectNode payload(Order order) {
        ObjectNode payload = json.createObjectNode()
                .put("orderId", order.id())
                .put("customer", order.customer())
                .put("totalCents", order.totalCents());
        ArrayNode lines = payload.putArray("lines");
        for (OrderLine line : order.lines()) {
            lines.addObject()
                    .put("sku", line.sku())
                    .put("quantity", line.quantity())
                    .put("priceCents", line.priceCents());
        }
        return payload;
    }

    private String insertEvent(ShopAction action, ObjectNode payload) throws SQLException {
        update(
                "insert into outbox (aggregatetype, aggregateid, type, version, payload) values (?, ?, ?, ?, "
                        + database.payloadParameter() + ")",
                action.topic().aggregate(),
                action.aggregateId(),
                action.type(),
                action.version(),
                payload.toString());
        return eventId(action).orElseThrow();
    }

    private void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.executeUpdate();
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
