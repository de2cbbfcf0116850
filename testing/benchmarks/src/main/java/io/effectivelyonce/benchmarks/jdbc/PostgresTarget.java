package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.database.DatabaseServer;
import java.io.IOException;
import java.util.List;

/** PostgreSQL, on which all candidates run. */
final class PostgresTarget implements TargetDatabase {
    private static final String TABLES = """
            create table orders (
                id        uuid primary key,
                customer  bigint not null,
                status    text not null,
                total     numeric(12, 2) not null,
                placed_at timestamptz not null,
                lines     jsonb not null
            );
            create table orders_versioned (like orders including all, version bigint not null default 0);
            create table stock (sku text primary key, reserved bigint not null) with (fillfactor = 50);
            create table stock_with_trigger (like stock including all, updated_at timestamptz) with (fillfactor = 50);
            create function stamp() returns trigger language plpgsql as 'begin new.updated_at = now(); return new; end';
            create trigger stamp before update on stock_with_trigger for each row execute function stamp();
            create table stock_with_notify (like stock including all) with (fillfactor = 50);
            create function announce() returns trigger language plpgsql as $$begin perform pg_notify('stock', new.sku); return null; end$$;
            create trigger announce after update on stock_with_notify for each row execute function announce();
            create table stock_with_audit (like stock including all) with (fillfactor = 50);
            create table stock_audit (transaction_id bigint not null, sku text not null, reserved bigint not null);
            create function audit() returns trigger language plpgsql
                as 'begin insert into stock_audit values (txid_current(), new.sku, new.reserved); return null; end';
            create trigger audit after update on stock_with_audit for each row execute function audit();
            create table articles (
                id       integer primary key,
                on_hand  bigint not null default 1000000000,
                reserved bigint not null default 0,
                sold     bigint not null default 0
            );
            create table other_articles (like articles including all);
            create table balances (customer bigint primary key, owed numeric(14, 2) not null);
            create table entries (
                customer bigint not null,
                order_id uuid not null,
                amount   numeric(14, 2) not null,
                owed     numeric(14, 2)
            );
            create table processed_events (
                consumer     text        not null,
                event_id     uuid        not null,
                processed_at timestamptz not null default now(),
                primary key (event_id, consumer)
            )""";

    /** The table of orders with the additions that applications usually have. */
    private static final String ORDINARY_TABLES = """
            create table orders_stamped (like orders including all, updated_at timestamptz not null default now());
            create trigger stamp before update on orders_stamped for each row execute function stamp();

            create table customers (id bigint primary key);
            insert into customers select generate_series(0, 99999);
            create table orders_keyed (
                like orders including all,
                number bigserial unique,
                foreign key (customer) references customers,
                check (total >= 0)
            );
            create index on orders_keyed (customer);

            create domain order_status as text check (value in ('placed', 'paid', 'packed', 'sent'));
            create table orders_with_domain (like orders_versioned including all);
            alter table orders_with_domain alter status type order_status;

            create function is_amount(numeric) returns boolean language plpgsql as 'begin return $1 >= 0; end';
            create table orders_with_function (like orders_versioned including all, check (is_amount(total)));

            create table orders_audited (like orders including all);
            create table orders_audit (transaction_id bigint not null, id uuid not null, status text not null);
            create function audit_order() returns trigger language plpgsql
                as 'begin insert into orders_audit values (txid_current(), new.id, new.status); return null; end';
            create trigger audit after insert or update on orders_audited for each row execute function audit_order();

            create table orders_with_history (like orders including all);
            create table orders_history (
                number     bigserial primary key,
                changed_at timestamptz not null default now(),
                operation  text not null,
                old_row    jsonb,
                new_row    jsonb
            );
            create function keep_history() returns trigger language plpgsql as $$
            begin
                insert into orders_history (operation, old_row, new_row) values (tg_op, to_jsonb(old), to_jsonb(new));
                return null;
            end$$;
            create trigger history after insert or update or delete on orders_with_history
                for each row execute function keep_history()""";

    @Override
    public String benchmark() {
        return "jdbc";
    }

    @Override
    public List<Candidate> candidates(Candidates candidates) throws IOException {
        return candidates.all();
    }

    @Override
    public LocalStackBuilder addTo(LocalStackBuilder plan) {
        // commit timestamps show to the microsecond when each row became visible; commits remain durable
        return plan.postgres(postgres -> postgres.set("track_commit_timestamp", "on")
                .set("shared_buffers", "512MB")
                .set("max_wal_size", "4GB"));
    }

    @Override
    public DatabaseServer server(LocalStack stack) {
        return stack.postgres();
    }

    @Override
    public String jdbcUrl(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    @Override
    public List<String> tables() {
        return List.of(TABLES, ORDINARY_TABLES, "vacuum analyze customers");
    }

    @Override
    public List<String> clearing() {
        return List.of(
                "truncate orders, orders_versioned, stock, balances, entries, processed_events",
                "truncate stock_with_trigger, stock_with_notify, stock_with_audit, stock_audit",
                "truncate orders_stamped, orders_keyed, orders_with_domain, orders_with_function",
                "truncate orders_audited, orders_audit, orders_with_history, orders_history",
                "drop table if exists offset_claims");
    }

    @Override
    public List<String> oldOrders(String table, List<String> ids) {
        return List.of(
                "insert into %s select id, 0, 'old', 0, 'epoch', '[]' from unnest('{%s}'::uuid[]) as id"
                        .formatted(table, String.join(",", ids)),
                "vacuum analyze " + table);
    }

    @Override
    public List<String> checkedOrders(String table, String condition) {
        return List.of("create table " + table + " (like orders including all, check (" + condition + "))");
    }

    @Override
    public String flushing() {
        return "checkpoint";
    }

    @Override
    public String growthQuery() {
        return "select pg_snapshot_xmax(pg_current_snapshot())::text::bigint";
    }

    @Override
    public String rateQuery(String table) {
        return """
                with commits as (select pg_xact_commit_timestamp(xmin) as at, count(*) as n from %s group by 1)
                select sum(n) filter (where at > (select min(at) from commits)) / extract(epoch from max(at) - min(at)) from commits""".formatted(table);
    }
}
