package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.List;
import java.util.stream.Collectors;

/** MySQL 8.4 with a binary log and durable commits. Each sink uses the driver that it ships, without TLS. */
final class MySqlTarget implements TargetDatabase {
    /** MySQL keeps no commit time for a row, so written_at has the start of its insert. It is null in old rows. */
    private static final String ORDERS = """
            create table orders (
                id         char(36) character set ascii primary key,
                customer   bigint not null,
                status     varchar(20) not null,
                total      decimal(12, 2) not null,
                placed_at  timestamp(6) not null,
                `lines`    json not null,
                written_at datetime(6) default now(6)
            )""";

    private static final String KEYED = """
            alter table orders_keyed
                add number bigint not null auto_increment unique,
                add updated_at timestamp(6) not null default current_timestamp(6) on update current_timestamp(6),
                add index (customer),
                add foreign key (customer) references customers (id),
                add check (total >= 0)""";

    private static final String CUSTOMERS = """
            insert into customers
            with recursive numbers (n) as (select 0 union all select n + 1 from numbers where n < 999)
            select 1000 * high.n + low.n from numbers high, numbers low where high.n < 100 order by 1""";

    @Override
    public String benchmark() {
        return "jdbc-mysql";
    }

    @Override
    public List<Candidate> candidates(Candidates candidates) {
        return candidates.onMySql();
    }

    @Override
    public LocalStackBuilder addTo(LocalStackBuilder plan) {
        return plan.mysql(
                MySqlVersion.MYSQL_8_4,
                mysql -> mysql.set("innodb_buffer_pool_size", "512M").set("innodb_redo_log_capacity", "1G"));
    }

    @Override
    public DatabaseServer server(LocalStack stack) {
        return stack.mysql();
    }

    @Override
    public String jdbcUrl(int port, String database) {
        return "jdbc:mysql://127.0.0.1:" + port + "/" + database + "?sslMode=DISABLED";
    }

    @Override
    public List<String> tables() {
        return List.of(
                ORDERS,
                "create table stock (sku varchar(20) primary key, reserved bigint not null)",
                "create table customers (id bigint primary key)",
                CUSTOMERS,
                "create table orders_keyed like orders",
                KEYED);
    }

    @Override
    public List<String> clearing() {
        return List.of(
                "truncate orders", "truncate orders_keyed", "truncate stock", "drop table if exists processed_events");
    }

    @Override
    public List<String> oldOrders(String table, List<String> ids) {
        return List.of(
                "insert into " + table + " (id, customer, status, total, placed_at, `lines`, written_at) values "
                        + ids.stream()
                                .map(id -> "('" + id + "', 0, 'old', 0, '2020-01-01', '[]', null)")
                                .collect(Collectors.joining(", ")),
                "analyze table " + table);
    }

    @Override
    public List<String> checkedOrders(String table, String condition) {
        return List.of(
                "create table " + table + " like orders", "alter table " + table + " add check (" + condition + ")");
    }

    @Override
    public String flushing() {
        return "reset binary logs and gtids";
    }

    @Override
    public String growthQuery() {
        return "select variable_value from performance_schema.global_status where variable_name = 'Innodb_rows_inserted'";
    }

    /** Only new rows have a time. They are spread evenly over the events, so their rate is scaled to all rows. */
    @Override
    public String rateQuery(String table) {
        return """
                with statements as (select unix_timestamp(written_at) as at, count(*) as n from %s group by 1)
                select sum(if(at < (select max(at) from statements), n, 0)) / (max(at) - min(at))
                    * sum(n) / sum(if(at is null, 0, n))
                from statements""".formatted(table);
    }
}
