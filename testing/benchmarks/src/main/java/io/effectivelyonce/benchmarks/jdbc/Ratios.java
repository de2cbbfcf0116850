package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.Report;
import java.util.List;

/** The ratios between candidates. A ratio is left out if one of the two wasn't measured. */
final class Ratios {
    private final Report report;

    private Ratios(Report report) {
        this.report = report;
    }

    /** Adds the ratios between the measured candidates. */
    static void addTo(Report report) {
        Ratios ratios = new Ratios(report);
        ratios.addOrdinaryTables();
        ratios.add();
    }

    private void addOrdinaryTables() {
        report.ratio("stamped_insert_vs_insert", "ours-stamped-insert", "ours-insert");
        report.ratio("audited_insert_vs_insert", "ours-audited-insert", "ours-insert");
        report.ratio("audited_shared_vs_default", "ours-audited-insert-shared", "ours-audited-insert");
        report.ratio("audited_insert_shared_vs_peer", "ours-audited-insert-shared", "debezium-audited-insert");
        report.ratio("audited_upsert_shared_vs_peer", "ours-audited-upsert-shared", "debezium-audited-upsert");
        report.ratio("stamped_upsert_vs_plain", "ours-stamped-upsert", "ours-table-upsert-existing");
        report.ratio("keyed_upsert_vs_plain", "ours-keyed-upsert", "ours-table-upsert-existing");
        report.ratio("keyed_upsert_2_writers_vs_peer", "ours-keyed-upsert-2-writers", "debezium-keyed-upsert");
        report.ratio("stamped_schemaless_vs_schemad", "ours-stamped-schemaless", "ours-stamped-insert");
        report.ratio("copy_with_domain_vs_plain", "ours-copy-with-domain", "ours-copy");
        report.ratio("copy_with_function_vs_plain", "ours-copy-with-function", "ours-copy");
        for (String work : List.of(
                "stamped-insert",
                "audited-insert",
                "audited-upsert",
                "stamped-upsert",
                "keyed-upsert",
                "deletes",
                "80-columns",
                "30-tables",
                "copy-with-domain")) {
            report.ratio(work.replace('-', '_') + "_vs_peer", "ours-" + work, "debezium-" + work);
        }
    }

    private void add() {
        String tuned = of("debezium-unnest") > of("debezium-rewrite") ? "debezium-unnest" : "debezium-rewrite";
        report.ratio("vs_peer_tuned", "ours-insert", tuned);
        report.ratio("vs_peer_default", "ours-insert", "debezium-default");
        report.ratio("vs_per_event", "ours-insert", "per-event");
        report.ratio("vs_per_event_1ms", "ours-insert-1ms", "per-event-1ms");
        report.ratio("vs_per_event_3ms", "ours-insert-3ms", "per-event-3ms");
        report.ratio("function_vs_listener_1ms", "ours-function-1ms", "listener-1ms");
        report.ratio("vs_copy_both", "ours-insert", "copy-into-both");
        report.ratio("upsert_vs_copy_both", "ours-upsert", "copy-into-both");
        report.ratio("vs_bare_converter", "ours-insert", "bare-converter");
        report.ratio("vs_bare_copy", "ours-insert", "bare-copy");
        report.ratio("bare_copy_vs_arrays", "bare-copy", "bare-arrays");
        report.ratio("upsert_vs_insert", "ours-upsert", "ours-insert");
        report.ratio("order_and_stock_vs_insert", "ours-order-and-stock", "ours-insert");
        report.ratio("order_and_upsert_vs_insert", "ours-order-and-upsert", "ours-insert");
        for (String away : List.of("", "-1ms")) {
            String ending = "_vs_plain" + away.replace('-', '_');
            report.ratio("stock_with_guard" + ending, "ours-stock-with-guard" + away, "ours-order-and-stock" + away);
            report.ratio(
                    "stock_with_trigger" + ending, "ours-stock-with-trigger" + away, "ours-order-and-stock" + away);
        }
        report.ratio("stock_with_notify_vs_trigger", "ours-stock-with-notify", "ours-stock-with-trigger");
        report.ratio("stock_with_audit_vs_trigger", "ours-stock-with-audit", "ours-stock-with-trigger");
        report.ratio("order_and_stock_1ms_vs_near", "ours-order-and-stock-1ms", "ours-order-and-stock");
        report.ratio("order_and_upsert_1ms_vs_near", "ours-order-and-upsert-1ms", "ours-order-and-upsert");
        report.ratio("insert_select_vs_insert", "ours-insert-select", "ours-insert");
        report.ratio("cte_vs_insert", "ours-cte", "ours-insert");
        report.ratio("key_order_vs_ledger", "ours-ledger-key-order", "ours-ledger");
        report.ratio("bad_records_vs_insert", "ours-bad-records", "ours-insert");
        report.ratio("business_vs_insert", "ours-business", "ours-insert");
        report.ratio("table_insert_vs_insert", "ours-table-insert", "ours-insert");
        for (String rows : List.of("", "-existing")) {
            String ending = rows.replace('-', '_') + "_vs_peer";
            report.ratio("guarded_upsert" + ending, "ours-upsert" + rows, "debezium-upsert" + rows);
            report.ratio("table_upsert" + ending, "ours-table-upsert" + rows, "debezium-upsert" + rows);
            report.ratio("follow" + ending, "ours-follow" + rows, "debezium-upsert" + rows);
        }
        report.ratio("accumulate_vs_insert", "ours-accumulate", "ours-insert");
        report.ratio("redelivery_vs_first", "ours-redelivery", "ours-insert");
        report.ratio("schemaless_vs_schemad", "ours-schemaless", "ours-insert");
        report.ratio("two_writers_vs_schemad", "ours-schemaless-2-writers", "ours-insert");
        report.ratio("four_tasks_vs_one", "ours-insert-4-tasks", "ours-insert");
        report.ratio("large_polls_vs_default", "ours-large-polls-4-tasks", "ours-insert-4-tasks");
        report.ratio("large_polls_vs_peer_tuned", "ours-large-polls", tuned);
        report.ratio("exact_converter_vs_kafkas", "ours-insert-4-tasks", "ours-kafkas-converter-4-tasks");
        report.ratio("four_tasks_vs_peer", "ours-insert-4-tasks", "debezium-unnest-4-tasks");
        report.ratio("with_10m_claims", "ours-time-ordered-full", "ours-time-ordered");
        report.ratio("with_10m_random_claims", "ours-random-full", "ours-insert");
        report.ratio("with_10m_daily_claims", "ours-daily-full", "ours-insert");
    }

    private double of(String name) {
        return report.measured(name).orElse(0);
    }
}
