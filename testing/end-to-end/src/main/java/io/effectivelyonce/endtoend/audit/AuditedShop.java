package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import io.effectivelyonce.localstack.database.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;

/** The shop's tables for the audit. Its queries are written for PostgreSQL, so a shop on MySQL is copied there. */
final class AuditedShop {
    private AuditedShop() {}

    /** Opens a connection, which the caller closes. The shop's load must have ended. */
    static Connection connect(Pipeline pipeline) throws SQLException {
        if (pipeline.shopDatabase() == ShopDatabase.POSTGRESQL) {
            return pipeline.shop().connection();
        }
        Database copy = pipeline.businessServer().database("audited_shop");
        copy.run(ShopDatabase.POSTGRESQL.tables(pipeline.checkout()));
        try (Connection from = pipeline.shop().connection();
                Connection to = copy.connection()) {
            copy(from, to, "products", "*");
            copy(from, to, "orders", "*");
            copy(from, to, "order_lines", "*");
            copy(
                    from,
                    to,
                    "outbox",
                    ShopDatabase.MYSQL.eventId() + ", aggregatetype, aggregateid, type, version, payload");
        }
        return copy.connection();
    }

    private static void copy(Connection from, Connection to, String table, String columns) throws SQLException {
        try (Statement select = from.createStatement();
                ResultSet rows = select.executeQuery("select " + columns + " from " + table)) {
            int count = rows.getMetaData().getColumnCount();
            try (PreparedStatement insert =
                    to.prepareStatement("insert into " + table + " values (?" + ", ?".repeat(count - 1) + ")")) {
                while (rows.next()) {
                    for (int column = 1; column <= count; column++) {
                        insert.setObject(column, rows.getString(column), Types.OTHER);
                    }
                    insert.addBatch();
                }
                insert.executeBatch();
            }
        }
    }
}
