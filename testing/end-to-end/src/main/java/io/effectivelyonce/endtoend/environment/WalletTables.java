package io.effectivelyonce.endtoend.environment;

import java.util.Map;

/**
 * The ledger of a fault run. Each statement line copies its wallet's balance, so a line is right only if the wallet's
 * events have had their effect once and in their order.
 */
public final class WalletTables {
    /** The tables refuse an amount of this size. */
    public static final int TOO_MUCH = 1_000_000;

    static final String DDL = """
            create table wallet_events (like processed_events including all);
            create table wallets (wallet text primary key, balance bigint not null);
            create table statement_lines (
                wallet text not null, number int not null, amount bigint not null check (amount < %d),
                balance bigint not null)""".formatted(TOO_MUCH);

    private WalletTables() {}

    /** Turns the configuration of the sink of business tables into that of the ledger. */
    static Map<String, String> config(Map<String, String> config) {
        config.keySet().removeIf(option -> option.startsWith("statements"));
        config.put("topics", Connector.SINK_WALLETS.topic());
        config.put("errors.deadletterqueue.topic.name", Connector.SINK_WALLETS.deadLetters());
        config.put("dedupe.consumer", "wallets");
        config.put("dedupe.table.name", "wallet_events");
        config.put("preserve.key.order", "true");
        config.put("statements", "balance,line");
        config.put(
                "statements.balance.sql",
                "insert into wallets values (:key, :amount)"
                        + " on conflict (wallet) do update set balance = wallets.balance + excluded.balance");
        config.put(
                "statements.line.sql",
                "insert into statement_lines select wallet, :number::int, :amount::bigint, balance from wallets"
                        + " where wallet = :key");
        config.put("statements.line.rows", "one");
        return config;
    }
}
