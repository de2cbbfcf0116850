package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.List;

/** MySQL 8.4 with a binary log and durable commits. Each sink uses the driver that it ships, without TLS. */
final class MySqlTarget implements TargetDatabase {
    /** MySQL keeps no commit time for a row, so written_at has the start of its statement. */
    private static final String ORDERS = """
            create table orders (
                id         char(36) character set ascii primary key,
                customer   bigint not null,
                status     varchar(20) not null,
                total      decimal(12, 2) not null,
                placed_at  timestamp(6) not null,
                `lines`    json not null,
                written_at datetime(6) not null default now(6)
            )""";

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
        return List.of(ORDERS, "create table stock (sku varchar(20) primary key, reserved bigint not null)");
    }

    @Override
    public List<String> clearing() {
        return List.of("truncate orders", "truncate stock", "drop table if exists processed_events");
    }

    @Override
    public String flushing() {
        return "reset binary logs and gtids";
    }

    @Override
    public String growthQuery(String table) {
        return "select variable_value from performance_schema.global_status where variable_name = 'Innodb_rows_inserted'";
    }

    @Override
    public String rateQuery(String table) {
        return """
                with statements as (select unix_timestamp(written_at) as at, count(*) as n from %s group by 1)
                select sum(if(at < (select max(at) from statements), n, 0)) / (max(at) - min(at)) from statements""".formatted(table);
    }
}
