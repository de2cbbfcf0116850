package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.environment.MailProvider;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * Rehearses kinds of sinks that guides/from-listeners.md doesn't print, and its steps for a table of sent mails.
 *
 * @param shell has followed the page up to its rehearsal
 * @param copy the rehearsal's database
 * @param records the number of lines in orders.jsonl
 */
record ListenerRehearsal(PageShell shell, Database copy, int records) {
    private static final String DATABASE = "--user $PGUSER --target $copy";
    private static final String MAIL = "--user $PGUSER --target smtp://$MAILPIT --delivery-table $copy";

    void passFunctionAndOutbox() throws IOException, SQLException {
        copy.run(
                "create function note(id text) returns void language sql as 'insert into shipping_steps (id, order_id) values (nextval(''shipping_steps_seq''), $1)'");
        shell.paste("""
                jdbc_sink replies <<'END'
                {"topics": "orders", "statements": "order,reply", "statements.order.sql": "select note(:orderId)",
                 "statements.reply.sql": "insert into outbox_event (id, aggregate_id) values (:event.id::uuid, :orderId)"}
                END""");

        shell.paste(test("replies", DATABASE));

        assertThat(copy.rows("select 1 from shipping_steps join outbox_event on aggregate_id = order_id"))
                .hasSize(records);
    }

    void passGuardedUpsert() throws IOException, SQLException {
        copy.run("create table products (id text primary key, name text, version bigint not null)");
        String upsert = PageConfig.blocks("guides/jdbc-statements.md#Keep only the newest state", "sql")
                .get(0)
                .replace(":id, :name, :header.version", ":orderId, :status, :occurredAtMillis")
                .replace("\n", " ");
        shell.paste("""
                jdbc_sink newest <<'END'
                {"topics": "orders", "dedupe.mode": "none", "event.id.from": "value.absent", "statements.order.sql": "%s"}
                END""".formatted(upsert));

        shell.paste(test("newest", DATABASE + " --no-retry"));

        assertThat(copy.rows("select id from products")).hasSize(records);
    }

    void passIndex(Path folder) throws IOException {
        try (LocalStack search = LocalStack.in(folder).elasticsearch().start()) {
            String url = search.elasticsearch().url();
            shell.paste("""
                    curl -fsS -X PUT -H 'Content-Type: application/json' %s/orders \\
                      --data '{"mappings": {"properties": {"occurredAt": {"type": "date"}}}}'
                    tail -10 orders.jsonl > rows.jsonl
                    sink search <<'END'
                    {"connector.class": "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
                     "consumer.override.isolation.level": "read_committed",
                     "topics": "orders", "connection.url": "${env:SEARCH}", "version.from": "value.occurredAtMillis"}
                    END""".formatted(url));

            assertThat(shell.paste("effectively-once test search.json --records rows.jsonl --target " + url)
                            .lines())
                    .filteredOn(line -> line.contains(" applied "))
                    .hasSize(10);
        }
    }

    void passRequests() throws IOException {
        try (MailProvider stub = MailProvider.withKeys()) {
            shell.paste("""
                    sink requests <<'END'
                    {"connector.class": "io.effectivelyonce.http.IdempotentHttpSinkConnector", "topics": "orders",
                     "consumer.override.isolation.level": "read_committed",
                     "http.api.url": "${env:PROVIDER}/emails", "delivery.table": "deliveries", "delivery.consumer": "requests",
                     "behavior.on.unknown": "fail",
                     "request.body": "{\\"from\\": \\"shop@example.com\\", \\"to\\": \\"${email}\\", \\"subject\\": \\"${orderId}\\", \\"text\\": \\"Thanks\\"}"}
                    END""");

            shell.paste(test(
                    "requests",
                    "--user $PGUSER --delivery-table $copy --target " + stub.url()
                            + " --set auth.type=BEARER --set bearer.token=" + stub.apiKey()));

            assertThat(stub.accepted()).hasSize(records);
        }
    }

    void passRetention() throws IOException {
        String options = PageConfig.blocks("reference/ids-and-versions.md#Set a retention period", "json")
                .get(0);
        shell.paste("jq '.config += {" + options + "}' inventory.json > kept.json");

        pasteAdvice(test("kept", DATABASE), "ALTER TABLE");

        shell.paste(test("kept", DATABASE));
    }

    /** Returns the SQL that copies the ids, as the test has printed it. */
    String passSentMails() throws IOException {
        String rename = "sed -i -E 's/(\"delivery.table\": )\"[a-z_]+\"/\\1\"%s\"/' notification.json";
        shell.paste(rename.formatted("sent_mails"));

        String sql = pasteAdvice(test("notification", MAIL), "CREATE TABLE");

        shell.paste(rename.formatted("sent_mails_deliveries"));
        shell.paste(test("notification", MAIL));
        return sql;
    }

    private String pasteAdvice(String failingTest, String firstWords) throws IOException {
        String output = shell.paste("! " + failingTest + " || false");
        assertThat(output).contains(firstWords);
        String sql =
                output.substring(output.indexOf(firstWords)).lines().findFirst().orElseThrow();
        shell.paste("psql service_test -v ON_ERROR_STOP=1 <<'END'\n" + sql + "\nEND");
        return sql;
    }

    private static String test(String connector, String target) {
        return "effectively-once test " + connector + ".json --records orders.jsonl " + target;
    }
}
