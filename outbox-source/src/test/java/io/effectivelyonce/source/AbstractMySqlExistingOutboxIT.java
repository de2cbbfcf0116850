package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.localstack.MySqlExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** The session's timestamp imitates a statement that began earlier, and has waited for its aggregate's lock. */
    @Test
    void numbersRowsWhenTheyAreWritten() throws Exception {
        run("create table outbox_event (id int primary key, type text, created_at {time}, published_at {time})");
        String[] options = follow("out of order");
        run("""
                insert into outbox_event (id, type) values (2, 'first');
                set timestamp = unix_timestamp() - 5, time_zone = '-05:00';
                insert into outbox_event (id, type) values (1, 'waited');
                set timestamp = default, time_zone = default;
                insert into outbox_event (id, type) values (0, 'last')""");

        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("first", "waited", "last");
        }
    }

    /** Which of these statements may have the subquery depends on the server, so the test asks it. */
    @ParameterizedTest
    @CsvSource({"-1, update outbox_event set published_at = now()", "0, delete outbox_event from outbox_event"})
    void refusesSubqueryThatPreventsMark(String retention, String change) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type varchar(9), failed int, published_at {time});
                insert into outbox_event (type, failed) values ('held', 1), ('held', 0), ('free', 0)""");
        String condition = "not exists (select 1 from %s f where f.type = outbox_event.type and f.failed = 1)";
        String[] options = {
            "order.column",
            "id",
            "published.retention.ms",
            retention,
            "pending.condition",
            condition.formatted("outbox_event")
        };

        String mark = change + " where id in (7) and not ((" + condition.formatted("outbox_event") + ") is not true)";

        if (catchThrowable(() -> run(mark)) != null) {
            assertThat(problems(options).get("pending.condition")).contains("select distinct");
            try (SourceHarness source = start(options)) {
                assertThatThrownBy(source::poll).hasMessageContaining("pending.condition");
            }
            options = with(
                    options,
                    "pending.condition",
                    condition.formatted("(select distinct type, failed from outbox_event)"));
        }

        assertThat(problems(options)).isEmpty();
        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("free");
        }
        assertThat(unpublished()).containsExactly("held", "held");
    }
}
