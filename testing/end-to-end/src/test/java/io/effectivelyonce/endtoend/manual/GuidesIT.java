package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.ManualStack;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.reporting.Cases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pastes every guide and recipe, unchanged, on one stack as {@code bin/stack} starts it. Nothing is removed between the
 * pages, so two pages that use the same name fail. {@code -Dguides=REGEX} chooses some pages. {@link StartPageIT}
 * pastes the quickstart.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Tag("compatibility")
class GuidesIT {
    private static final Checkout CHECKOUT = Checkout.find();
    private static final Path FOLDER = CHECKOUT.target().resolve("tests/guides");
    private static final String COPIES = "guides/change-data-capture.md";
    private static final String INDICES = "guides/elasticsearch.md";
    private static final String MYSQL = "guides/mysql.md";
    private static final String EXISTING_EVENTS = "guides/existing-events.md";
    private static final String RECEIPT = "recipes/receipt.md";
    private static final String RECEIPT_COMMANDS = "../examples/receipt/README.md";
    private static final String POLLING = "guides/outbox-polling.md";
    private static final String ADDED_TABLE = "../examples/added-table/README.md";
    private static final String TOPIC_TO_TOPIC = "../examples/topic-to-topic/README.md";

    /**
     * {@code SpringOrdersIT} runs the first page's script, and {@link PageConfigsIT} the second page's options. The
     * tests of the JDBC sink run the third page, and {@code SpringShopIT} the fourth. The tests of the HTTP sink render
     * the example of the fifth page. The next two pages have no commands, and {@code AvroIT} runs the options of the
     * one on registries. {@code MarketplaceIT} pastes the last page.
     */
    private static final List<String> NOT_PASTED = List.of(
            "guides/spring.md",
            "guides/migrating.md",
            "recipes/stored-function.md",
            "guides/from-listeners.md",
            "guides/templates.md",
            "guides/other-producers.md",
            "recipes/schema-registries.md",
            "guides/sagas.md");

    /**
     * Only {@code bin/compatibility} pastes these pages. CI has their subjects in {@code ChangeCaptureIT},
     * {@code EditsIT}, {@link ExistingEventsIT}, {@code MySqlFailoverIT}, {@link JoinedDocumentIT}, and in the guides
     * to the SMTP sink and to statements.
     */
    private static final List<String> NOT_IN_CI = List.of(
            COPIES, ChangesGuide.PAGE, EXISTING_EVENTS, MYSQL, "recipes/joined-document.md", RECEIPT, TOPIC_TO_TOPIC);

    private static ManualStack stack;

    @BeforeAll
    static void startStack() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        stack = ManualStack.start(CHECKOUT, Folder.emptied(FOLDER));
    }

    @AfterAll
    static void stopStack() {
        if (stack != null) {
            stack.close();
        }
    }

    static Stream<String> chosenPages() throws IOException {
        String chosen = System.getProperty("guides");
        return pages().stream()
                .filter(page -> chosen == null
                        ? Cases.areAllRun() || !NOT_IN_CI.contains(page)
                        : page.matches(".*(" + chosen + ").*"));
    }

    private static List<String> pages() throws IOException {
        Path docs = CHECKOUT.root().resolve("docs");
        try (Stream<Path> files = Files.walk(docs)) {
            Stream<String> pages = files.map(file -> docs.relativize(file).toString())
                    .filter(page -> page.matches("(guides|recipes)/.*\\.md") && !NOT_PASTED.contains(page))
                    .sorted();
            return Stream.concat(pages, Stream.of(TOPIC_TO_TOPIC)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("chosenPages")
    @Execution(ExecutionMode.SAME_THREAD)
    void printsWhatThePageShows(String page, @TempDir Path folder) throws Exception {
        String text = PageConfig.text(page);
        if (page.equals(MYSQL)) {
            Prerequisites.require(MySqlVersion.MARIADB.isAvailable(), MySqlVersion.MARIADB.missing());
        }
        try (PageShell shell = new PageShell(new ProcessBuilder().directory(folder.toFile()))) {
            // The folder stands for the root of the checkout, in which the test must leave no files.
            shell.paste("cp -R " + KafkaScripts.quoted(CHECKOUT.configs().toString()) + " .");
            shell.paste(Files.readString(ManualStack.variablesFile(FOLDER)));

            if (page.equals(ChangesGuide.PAGE)) {
                Prerequisites.require(stack.mailpit().isPresent(), "Mailpit needs micromamba");
                ChangesGuide.follow(shell, CHECKOUT, stack.pipeline().stack().postgres());
            } else if (page.equals(EXISTING_EVENTS)) {
                followWithEarlierEvent(shell);
            } else if (page.equals(INDICES)) {
                // This procedure is for an index of the reader's own, and RunbookCommandsIT runs it on such an index.
                shell.follow(text.replace(PageConfig.text(INDICES + "#Move to a new index"), ""));
            } else if (page.equals(MYSQL)) {
                // This stack has only MariaDB, so MySqlGoLiveIT pastes the section on Debezium.
                shell.follow(text.replace(PageConfig.text(MYSQL + "#Use Debezium instead"), ""));
            } else if (page.equals(COPIES)) {
                followCopies(shell, text);
            } else if (page.equals(POLLING)) {
                followPolling(shell, text);
            } else {
                shell.follow(
                        page.equals(RECEIPT) ? ReceiptFormats.forThisJdk(PageConfig.text(RECEIPT_COMMANDS)) : text);
            }
            if (page.equals("guides/jdbc-tables.md")) {
                assertRepairsWithTransforms(shell);
                // Several kinds of sink run by now, so later commands find most of their classes.
                CommandRun.cacheClasses(stack.pipeline().stack().connect());
            } else if (page.equals(COPIES)) {
                assertRefusedSourceLeavesSink(shell);
            } else if (page.equals(RECEIPT)) {
                assertSendsFinishedMailToStoredAddress(shell, folder);
            }

            assertThat(shell.paste("curl -fsS \"$CONNECT/connectors?expand=status\""))
                    .doesNotContain("FAILED");
        }
    }

    /** A reader pastes the guides on the stack on which the quickstart still runs. */
    @Test
    void avoidsNamesOfQuickstart() throws IOException {
        List<String> taken = names("getting-started/quickstart.md");

        assertThat(pages()).allSatisfy(page -> assertThat(names(page)).doesNotContainAnyElementsOf(taken));
    }

    private static List<String> names(String page) throws IOException {
        return Pattern.compile("\"(name|topics|slot\\.name|topic\\.prefix|index\\.name\\.format)\": \"[^\"]+\"")
                .matcher(PageConfig.text(page))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** The topic has one event from before the sink's beginning, and gets a second one afterwards. */
    private static void followWithEarlierEvent(PageShell shell) throws IOException {
        shell.paste("""
                psql -c 'create database taxi'
                psql taxi -c 'create table fares (cents int)'
                kafka-topics.sh --bootstrap-server $KAFKA --create --topic rides
                cat >fares.json <<END
                {"name": "fares", "config": {
                  "connector.class": "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector", "topics": "rides",
                  "consumer.override.isolation.level": "read_committed", "key.converter": "StringConverter",
                  "value.converter": "ExactJsonConverter", "header.converter": "StringConverter",
                  "connection.url": "jdbc:postgresql://$POSTGRES/taxi", "connection.user": "$PGUSER",
                  "connection.password": "$PGPASSWORD", "dedupe.consumer": "fares", "event.id.from": "value.eventId",
                  "statements": "fare", "statements.fare.sql": "insert into fares values (:cents)"}}
                END""");
        sendRide(shell, 1);
        shell.follow(PageConfig.text(EXISTING_EVENTS));
        sendRide(shell, 2);
        shell.awaitOutput("psql taxi -Atc 'table fares'", "2");
    }

    private static void sendRide(PageShell shell, int cents) throws IOException {
        shell.paste("""
                echo '{"eventId": "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8da%1$d", "cents": %1$d}' |
                  kafka-console-producer.sh --bootstrap-server $KAFKA --topic rides""".formatted(cents));
    }

    /** The example of an existing outbox has one row that the relay has sent, and one that it hasn't. */
    private static void followPolling(PageShell shell, String text) throws IOException {
        String check = "### Check what would be published";
        shell.follow(text.replace(check, PageConfig.text("../examples/existing-outbox/README.md") + check));
        shell.paste("""
                psql store -c "insert into outbox (aggregatetype, aggregateid, type, version, payload)
                  values ('parcel', 'p-1', 'ParcelSent', 1, '{}')\"""");
        String first = "kafka-console-consumer.sh --bootstrap-server $KAFKA --from-beginning --max-messages 1 --topic ";
        shell.awaitOutput(first + "outbox.event.parcel", "{}");
        shell.awaitOutput(first + "order-events", "{\"orderId\": \"o-2\"}");
    }

    /** {@code CopiesGuideIT} pastes the repair. The failover's snapshot would hide a lost request for the new table. */
    private static void followCopies(PageShell shell, String text) throws IOException {
        shell.follow(text.substring(0, text.indexOf("## Find and repair")));
        shell.follow(PageConfig.text(ADDED_TABLE));
        shell.awaitOutput("psql business -Atc 'select city from stores'", "Oslo");
        shell.follow(PageConfig.text(COPIES + "#After a failover of the source"));
    }

    private static void assertRefusedSourceLeavesSink(PageShell shell) throws IOException {
        String before = shell.paste("config_of sink-tables");
        String block = PageConfig.blocks(ADDED_TABLE, "sh").get(2);

        shell.pasteFailing(block.replace("cat source.json", "jq '.\"tasks.max\" = \"x\"' source.json"), "error_code");

        assertThat(shell.paste("config_of sink-tables")).isEqualTo(before);
    }

    /** The page's connector has Kafka's transforms, which a repair needs in the worker's version. */
    private static void assertRepairsWithTransforms(PageShell shell) throws IOException {
        String reapply = "effectively-once reapply customers --key c-1 --out-of-order ";
        String plan = shell.paste(reapply);
        String confirmation = plan.substring(plan.indexOf("--applied-before"));

        assertThat(shell.paste(reapply + confirmation)).containsPattern("Applied \\d+ of \\d+ record");
    }

    /** Runs the recipe's two other ways: its statement adds the address to a mail that the application has written. */
    private static void assertSendsFinishedMailToStoredAddress(PageShell shell, Path folder) throws IOException {
        Files.writeString(
                folder.resolve("lookup.sql"), PageConfig.blocks(RECEIPT, "sql").get(0));
        Files.writeString(
                folder.resolve("options.json"),
                "{" + PageConfig.blocks(RECEIPT, "json").get(1) + "}");
        shell.paste("""
                psql receipts <<'END'
                create table customers as select 7 as id, 'kim@example.com' as email, 'Kim' as name, 'en' as locale;
                create table email_outbox (id uuid, aggregatetype text, aggregateid text, type text, payload jsonb);
                END
                jq --rawfile sql lookup.sql '.config |= with_entries(select(.key | test("converter|topics|isolation|event|connection"))
                  | .key |= ltrimstr("delivery.")) + {"connector.class": "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                  "dedupe.consumer": "lookup", "statements": "mail", "statements.mail.sql": $sql, "statements.mail.rows": "one"}' receipts.json >lookup.json
                jq -s '.[1] as $options | .[0] | .config |= with_entries(select(.key | test("subject|template") | not)) + $options' \
                  receipts.json options.json >finished.json
                jq -nc '(7, 8) | {value: {eventId: "0b9f6c1a-3d52-4e7b-8a10-5c2d9e4f7a0\\(.)", customerId: .,
                  orderId: "r-3", subject: "Finished", html: "<b>Thanks</b>"}, expect: "applied"}' >orders.jsonl
                database="jdbc:postgresql://$POSTGRES/receipts"
                export EFFECTIVELY_ONCE_TARGET_PASSWORD=$PGPASSWORD
                effectively-once test lookup.json --records orders.jsonl --target $database --user $PGUSER
                psql receipts -Atc 'select payload from email_outbox' |
                  jq -c '{value: ., expect: (if .customerId == 7 then "applied" else "rejected" end)}' >mails.jsonl
                test $(wc -l <mails.jsonl) = 2
                effectively-once test finished.json --records mails.jsonl --target smtp://$SMTP_HOST:$SMTP_PORT \
                  --delivery-table $database --user $PGUSER""");
        shell.awaitOutput("""
                id=$(curl -s "$MAILPIT_URL/api/v1/search?query=to:kim@example.com" | jq -r '.messages[].ID')
                curl -s "$MAILPIT_URL/api/v1/message/$id" | jq -r '.Subject, .HTML'""", "Finished\n<b>Thanks</b>");
    }
}
