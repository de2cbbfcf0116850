package io.effectivelyonce.source;

import io.effectivelyonce.localstack.MySqlExtension;

abstract class AbstractMySqlExistingOutboxIT extends AbstractExistingOutboxIT {
    AbstractMySqlExistingOutboxIT(MySqlExtension server) {
        super(server);
    }

    @Override
    String sql(String text) {
        return text.replace('"', '`')
                .replace("{serial}", "bigint auto_increment")
                .replace("{time}", "datetime(3)")
                .replace("{uuid}", "char(32) default (left(sha2(uuid(), 256), 32))")
                .replace("{enum}", "enum('PENDING', 'SENT', 'FAILED')");
    }

    @Override
    long rowsReadBy(String table, Work poll) throws Exception {
        long before = rowsRead();
        poll.run();
        return rowsRead() - before;
    }

    private long rowsRead() {
        return database
                .rows("show global status where variable_name in ('Handler_read_key', 'Handler_read_next')")
                .stream()
                .mapToLong(row -> Long.parseLong(row.replaceFirst(".* ", "")))
                .sum();
    }

    @Override
    String fileOf(String table) {
        String view =
                database.rows("select version()").get(0).contains("MariaDB") ? "innodb_sys_tables" : "innodb_tables";
        return database.rows("select space from information_schema." + view + " where name = '" + database.name() + "/"
                        + table + "'")
                .get(0);
    }

    @Override
    String triggerThatMarksNewRows() {
        return "create trigger stamp before insert on outbox_event for each row set new.published_at = '2020-01-01'";
    }

    @Override
    String dropPrimaryKey(String name) {
        return "drop primary key";
    }

    @Override
    String url(int port) {
        return super.url(port) + "?allowPublicKeyRetrieval=true";
    }
}
