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
}
