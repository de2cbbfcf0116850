package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Pastes the example of the guide to changes while it takes orders, and compares all effects with the outbox. It then
 * tries the answers to common questions on the same pipeline.
 */
final class ChangesGuide {
    static final String PAGE = "guides/changes.md";
    private static final String EXAMPLE = "../examples/bakery/README.md";

    private static final String JOB = "operating/cli.md#Block harmful edits in a deployment";
    private static final String ORDERS = " from outbox where aggregatetype = 'orders' and event_type = 'OrderPaid'";
    private static final String ORDER_IDS = "select payload->>'orderId'" + ORDERS;
    private static final String LATEST_ORDERS =
            "select distinct on (aggregateid) payload->>'orderId'" + ORDERS + " order by aggregateid, version desc";
    private static final String MAILS =
            "curl -s \"$MAILPIT_URL/api/v1/search?query=from:bakery@example.com&limit=9999\""
                    + " | jq -r '.messages[].Subject | ltrimstr(\"Order \")'";

    private final PageShell shell;
    private final Bakery bakery;
    private final List<String> pasted = new ArrayList<>();

    private ChangesGuide(PageShell shell, Bakery bakery) {
        this.shell = shell;
        this.bakery = bakery;
    }

    static void follow(PageShell shell, Checkout checkout, PostgresServer server) throws IOException, SQLException {
        List<String> blocks = PageConfig.blocks(EXAMPLE, "sh");
        String example = checkout.root().resolve("examples/bakery").toString();
        shell.paste("mkdir examples; cp -R " + KafkaScripts.quoted(example) + " examples");
        shell.paste(blocks.get(0));
        try (Bakery bakery = new Bakery(server)) {
            ChangesGuide guide = new ChangesGuide(shell, bakery);
            guide.changeTargetsAndOutbox();
            guide.changeFields();
            guide.deployByJob();
            guide.addTopic();
            guide.changeVersions();
            guide.changeGroupAndName();
            guide.retireSinkAndRunTableFiles(checkout.configs().resolve("tables/postgresql"));
            guide.assertEachEffectOnce();
            guide.sendMailAgain();
            guide.insertAboveAmount();
            guide.writeTablesWithDifferentKeys();
            guide.rebuildTable();
            shell.paste("for name in finder reviews keys; do connect DELETE /connectors/bakery-$name; done");
            guide.skipWaitingEvents();
            assertThat(guide.pasted).isEqualTo(blocks.subList(1, blocks.size()));
        }
        // These connectors would slow down the pages that follow.
        shell.paste("for name in outbox invoices mails; do connect DELETE /connectors/bakery-$name; done");
    }

    private void changeTargetsAndOutbox() throws IOException, SQLException {
        // These orders raise the offsets far above the producer's versions.
        bakery.run("call place_order();".repeat(30));
        bakery.run("insert into outbox values ('orders', 'returning', 'CustomerDeleted', 1, '{}')");
        bakery.awaitRow("deleted_rows");
        shell.awaitOutput("curl -s $ELASTICSEARCH_URL/bakery/_doc/c-0 | jq .found", "true");

        pasteSection("Deploy a connector");
        pasteSection("Change a table");
        pasteSection("Rename a column or a table");
        assertThat(bakery.query("select table_name from deleted_rows")).containsExactly("public.latest_orders");
        pasteSection("Change an index");
        pasteSection("Change the outbox");
    }

    private void changeFields() throws IOException, SQLException {
        pasteSection("Add a field");
        bakery.awaitRow("invoices where currency = 'EUR'");
        bakery.deploy("{\"coupon\": \"WELCOME\", \"currency\": \"CHF\"}");

        List<String> removal = PageConfig.blocks(EXAMPLE + "#Remove a field", "sh");
        paste(removal.get(0));
        bakery.awaitRow("invoices where coupon is null");
        bakery.deploy("{\"currency\": \"CHF\"}");
        paste(removal.get(1));
    }

    private void deployByJob() throws IOException {
        String job = "FILE=edited.json\n" + PageConfig.blocks(JOB, "shell").get(0);
        editFile("bakery-invoices", "\"event.id.from\": \"value.orderId\"");
        assertStops(job, "event.id.from from 'header.id' to 'value.orderId'");

        editFile("bakery-invoices", "\"linger.ms\": \"5\"");
        // This port is bound, so that nothing else can listen on it.
        try (Socket unanswered = new Socket()) {
            unanswered.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "--connect http://127.0.0.1:" + unanswered.getLocalPort();
            assertStops(job.replace("--connect \"$CONNECT\"", address), "Connect wasn't reached");
        }
        shell.paste("echo '{' > invalid.txt");
        assertStops(
                job.replace("preview", "preview --value-file invalid.txt"), "The file supplies only the record value");
        shell.paste(job);
        shell.awaitOutput("config_of bakery-invoices | jq -r '.\"linger.ms\"'", "5");
    }

    private void editFile(String sink, String options) throws IOException {
        shell.paste("config_of %s | jq --argjson options %s '. + $options | {name, config: .}' > edited.json"
                .formatted(sink, KafkaScripts.quoted("{" + options + "}")));
    }

    private void changeGroupAndName() throws IOException, SQLException {
        String preview = "effectively-once preview edited.json";
        editFile("bakery-mails", "\"consumer.override.group.id\": \"shop.business\"");
        shell.pasteFailing(preview, "#change-the-consumer-group");
        shell.paste(PageConfig.blocks("reference/rest-api.md#Change the consumer group", "sh")
                .get(0)
                .replace("sink-business", "bakery-mails"));
        assertThat(shell.paste(preview)).doesNotContain("changed: ");

        String renaming = PageConfig.blocks(PAGE + "#Rename a connector", "sh").get(0);
        editFile("bakery-search", "\"name\": \"bakery-finder\", \"previous.name\": \"bakery-search\"");
        shell.pasteFailing(preview, "#rename-a-connector");
        shell.paste(renaming.replace("sink-business", "bakery-search").replace("sink-orders", "bakery-finder"));
        assertThat(shell.paste(preview)).doesNotContain("changed: ");
        awaitNextInvoice();
    }

    /** The topic's past is the preorder p-0, which must get no mail. */
    private void addTopic() throws IOException, SQLException {
        String block = PageConfig.blocks(EXAMPLE + "#Add a topic", "sh").get(0);
        assertStops(block.replace("--topic bakery.preorders", "--topic misspelt"), "Could not match");
        paste(block);
        bakery.run("insert into outbox values ('preorders', 'c-0', 'OrderPaid', 2, '{\"orderId\": \"p-1\"}')");
    }

    private void changeVersions() throws IOException, SQLException {
        String section = "#Change the version";
        String clearing = PageConfig.blocks(PAGE + section, "sql").get(0);
        shell.paste("printf %s " + KafkaScripts.quoted(clearing) + " > clear-versions.sql");
        List<String> blocks = PageConfig.blocks(EXAMPLE + section, "sh");
        paste(blocks.get(0));
        assertStops(blocks.get(1).replace("header.version", "misspelt.version"), "error_code");
        assertThat(shell.paste("connect GET /connectors/bakery-search/offsets")).contains("kafka_offset");
        paste(blocks.get(1));
        bakery.pause();
        bakery.run("""
                insert into outbox values ('orders', 'returning', 'OrderPaid', 2,
                  '{"orderId": "again", "customer": "returning", "totalCents": 12050}')""");
        awaitLines(psql("select \"orderId\" from latest_orders"), LATEST_ORDERS);
        bakery.resume();
    }

    private void retireSinkAndRunTableFiles(Path tableFiles) throws IOException, SQLException {
        pasteSection("Retire a sink");
        retireAndBringBackInvoices();

        for (String file : List.of("claims", "offsets", "deleted-rows", "deliveries", "outbox-source")) {
            bakery.run(Files.readString(tableFiles.resolve(file + ".sql")));
        }
    }

    /** A repeated event would not show in the table of the page's own sink, but it would give a second invoice. */
    private void retireAndBringBackInvoices() throws IOException, SQLException {
        shell.paste("""
                file=$(config_of bakery-invoices | jq 'del(.name) | ."previous.name" = "bakery-invoices;bakery-successor"')
                connect PUT /connectors/bakery-successor/config "$file"
                """);
        for (String block : PageConfig.blocks(EXAMPLE + "#Retire a sink", "sh")) {
            shell.paste(block.replace("latest", "invoices"));
        }
        awaitNextInvoice();

        shell.paste("""
                stop_connector bakery-successor
                connect DELETE /connectors/bakery-successor
                connect PUT /connectors/bakery-invoices/config "$file"
                """);
        awaitNextInvoice();
        assertThat(bakery.query("select order_id from invoices")).doesNotHaveDuplicates();
    }

    /** Publishes every order a second time, which shows that the sinks still recognise all of them. */
    private void assertEachEffectOnce() throws SQLException {
        bakery.pause();
        bakery.run("update outbox set published_at = null where aggregatetype = 'orders'");
        bakery.run("call place_order();".repeat(10));

        awaitLines(
                psql("select order_id || amount_cents || coalesce(currency, 'EUR') from invoices"),
                "select concat(payload->>'orderId', payload->>'totalCents', coalesce(payload->>'currency', 'EUR'))"
                        + ORDERS);
        awaitLines(psql("select sum(cents) from totals"), "select sum((payload->'totalCents')::int)" + ORDERS);
        awaitLines(
                "curl -s $ELASTICSEARCH_URL/bakery-2/_search?size=99 | jq -r '.hits.hits[]._source.orderId'",
                LATEST_ORDERS);
        awaitLines(MAILS, ORDER_IDS + " union all values ('p-1')");
    }

    private void sendMailAgain() throws IOException, SQLException {
        String id = bakery.query("select id from outbox where payload->>'orderId' = 'p-1'")
                .get(0);
        bakery.run(PageConfig.blocks("runbook/replay.md#Resend an email", "sql")
                .get(0)
                .replace("confirmations", "mails")
                .replace("EVENT_ID", id));
        shell.paste("effectively-once reapply bakery-mails --id " + id + " --out-of-order --execute");

        awaitLines(MAILS, ORDER_IDS + " union all values ('p-1'), ('p-1')");
    }

    private void insertAboveAmount() throws IOException, SQLException {
        String statement = PageConfig.blocks("guides/jdbc-statements.md#Run a statement only above an amount", "sql")
                .get(0);
        bakery.run("""
                create table reviews (order_id text, amount numeric);
                insert into outbox values ('preorders', 'c-1', 'Quoted', 1, '{"orderId": "q-1", "amount": 99.99}'),
                  ('preorders', 'c-1', 'Quoted', 2, '{"orderId": "q-2", "amount": 100.01}')""");
        createSink("bakery-reviews", """
                "topics": "bakery.preorders", "statements": "review", "statements.review.when.in": "Quoted",
                "statements.review.sql": "%s"
                """.formatted(statement.replace('\n', ' ')));

        shell.awaitOutput(psql("table reviews"), "q-2|100.01");
    }

    private void writeTablesWithDifferentKeys() throws IOException, SQLException {
        String options = Checkout.find()
                .text("different-keys.properties")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> '"' + line.replace("=", "\": \"") + '"')
                .collect(Collectors.joining(", "))
                .replace("customers", "bakery.orders")
                .replace("products", "bakery.preorders");
        bakery.run("""
                create schema bakery;
                create table bakery.orders (id text primary key, "orderId" text);
                create table bakery.preorders (sku text primary key, "orderId" text)""");
        createSink("bakery-keys", options + ", \"insert.mode\": \"upsert\", \"fields.whitelist\": \"orderId\"");

        awaitLines(psql("select \"orderId\" from bakery.orders"), LATEST_ORDERS);
        shell.awaitOutput(psql("table bakery.preorders order by sku"), "c-0|p-1\nc-1|q-2");
    }

    private void rebuildTable() throws IOException, SQLException {
        List<String> steps = PageConfig.blocks("runbook/replay.md#Rebuild a table", "shell").stream()
                .map(block -> block.replace("sink-customers", "bakery-reviews"))
                .toList();
        shell.paste(steps.get(0));
        bakery.run("truncate reviews");
        assertStops(steps.get(1).replace("dedupe.consumer", "dedupe.mode"), "error_code");
        shell.paste(steps.get(1));

        shell.awaitOutput(psql("table reviews"), "q-2|100.01");
    }

    private void skipWaitingEvents() throws IOException, SQLException {
        String section = "runbook/dead-letters.md#Skip a backlog of events";
        List<String> steps = PageConfig.blocks(section, "shell").stream()
                .map(block -> block.replaceAll("psql \\w+", "psql bakery")
                        .replace("sink-business", "bakery-invoices")
                        .replace("business", "invoices"))
                .toList();
        shell.paste("cp " + KafkaScripts.quoted(Checkout.find().configs().toString()) + "/repair/*.sql .");
        shell.paste(steps.get(0) + steps.get(0).replace("invoices", "mails"));
        bakery.run(("call place_order('{\"totalCents\": 0}');".repeat(1000) + "call place_order();").repeat(5));

        assertStops(steps.get(2), "has no ids");
        shell.paste(steps.get(1));
        assertStopsAtSql(steps.get(2));
        shell.paste(steps.get(2));
        shell.paste(steps.get(2).replace("invoices", "mails").replace("skip-events", "skip-deliveries"));

        String rightOrders = ORDER_IDS + " and payload->>'totalCents' <> '0'";
        awaitLines(psql("select order_id from invoices"), rightOrders);
        awaitLines(MAILS, rightOrders + " union all values ('p-1'), ('p-1')");
    }

    private void createSink(String name, String options) throws IOException {
        shell.paste("""
                connect PUT /connectors/%1$s/config "$(config_of bakery-invoices | jq --argjson options %2$s '
                  with_entries(select(.key | test("connect|converter|isolation"))) + {"dedupe.consumer": "%1$s"} + $options')"
                """.formatted(name, KafkaScripts.quoted("{" + options + "}")));
    }

    private void pasteSection(String heading) throws IOException, SQLException {
        for (String block : PageConfig.blocks(EXAMPLE + "#" + heading, "sh")) {
            paste(block);
        }
    }

    /** Lets a block's SQL fail once, and then pastes the block as it is. */
    private void paste(String block) throws IOException, SQLException {
        if (block.contains("psql ")) {
            assertStopsAtSql(block);
        }
        shell.paste(block);
        pasted.add(block);
        awaitNextInvoice();
    }

    private void assertStopsAtSql(String block) throws IOException {
        assertStops(block.replace("psql ", "PGOPTIONS='-c default_transaction_read_only=on' psql "), "read-only");
    }

    /** The block must fail before it has edited or resumed a connector. */
    private void assertStops(String block, String error) throws IOException {
        String configs = "connect GET '/connectors?expand=info' | jq -S 'map_values(.info.config)'";
        String before = shell.paste(configs);

        shell.pasteFailing(block, error);

        assertThat(shell.paste(configs)).isEqualTo(before);
        Matcher resumed = Pattern.compile("(\\S+)/resume").matcher(block);
        if (resumed.find()) {
            assertThat(shell.paste("connect GET " + resumed.group(1) + "/status"))
                    .contains("STOPPED");
        }
    }

    /** Waits for a later order's invoice, so that each block meets a pipeline that runs. */
    private void awaitNextInvoice() throws SQLException {
        String next = bakery.query("select last_value + 1 from orders").get(0);
        bakery.awaitRow("invoices where order_id = 'o-" + next + "'");
    }

    /** Waits until the command prints the rows of the query, in any order. */
    private void awaitLines(String command, String query) throws SQLException {
        shell.awaitOutput(
                command + " | LC_ALL=C sort",
                String.join("\n", bakery.query(query).stream().sorted().toList()));
    }

    private static String psql(String query) {
        return "psql bakery -Atc " + KafkaScripts.quoted(query);
    }
}
