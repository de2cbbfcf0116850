package io.effectivelyonce.endtoend.audit;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Two queries for the same rows: one to the shop's database, for the expected rows, and one to the business database,
 * for the actual rows. Each row has a key and a content. Each expected key must occur once in the business database,
 * with the expected content.
 */
enum AuditQuery {
    INVOICES(
            "table invoices",
            "select id, customer || ' owes ' || total_cents from orders",
            "select order_id, customer || ' owes ' || amount_cents from invoices"),

    LEDGER("table ledger", """
            select id || ' sale', total_cents::text from orders
            union all
            select id || ' reversal', (-total_cents)::text from orders where status = 'cancelled'""", "select order_id || ' ' || entry, amount_cents::text from ledger"),

    /** One row for each line of each order. A sum could hide two errors that cancel each other out. */
    MOVEMENTS("table movements", """
            select order_id || ' reserves ' || sku, quantity::text from order_lines
            union all
            select order_id || ' releases ' || sku, quantity::text
            from order_lines join orders on orders.id = order_id where status = 'cancelled'""", """
            select order_id || case when pieces > 0 then ' reserves ' else ' releases ' end || sku, abs(pieces)::text
            from movements"""),

    EMAILS(
            "table email_outbox",
            "select id, customer || ' owes ' || total_cents from orders",
            "select aggregateid, (payload->>'to') || ' owes ' || (payload->>'amountCents') from email_outbox"),

    /**
     * The control. In a fault run it may also apply the invalid records without an event id, because it doesn't need
     * one.
     */
    CONTROL(
            "table invoices_naive (control)",
            "select id, customer || ' owes ' || total_cents from orders",
            "select order_id, customer || ' owes ' || amount_cents from invoices_naive where order_id <> 'poison'"),

    /** The claims: one for each event about an order, and no others. */
    CLAIMS(
            "table processed_events",
            "select id::text, 'business' from outbox where aggregatetype = 'order'",
            "select event_id::text, consumer from processed_events",
            ViolationKind.UNCLAIMED,
            ViolationKind.FALSELY_CLAIMED);

    private final String where;
    private final String expected;
    private final String found;
    private final ViolationKind missing;
    private final ViolationKind unexpected;

    AuditQuery(String where, String expected, String found) {
        this(where, expected, found, ViolationKind.LOST, ViolationKind.WRONG);
    }

    AuditQuery(String where, String expected, String found, ViolationKind missing, ViolationKind unexpected) {
        this.where = where;
        this.expected = expected;
        this.found = found;
        this.missing = missing;
        this.unexpected = unexpected;
    }

    /** The query for the shop's database. */
    String expected() {
        return expected;
    }

    /** Queries both databases and compares the results. */
    AuditResult audit(Connection shop, Connection business) throws SQLException {
        return new FactComparison(where, missing, unexpected)
                .compare(Fact.query(shop, expected), Fact.query(business, found));
    }
}
