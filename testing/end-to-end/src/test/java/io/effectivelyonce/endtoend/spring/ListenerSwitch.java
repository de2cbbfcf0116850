package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.io.StringReader;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Follows guides/from-listeners.md on the {@link SpringShop}: it pastes the commands, and does what the text says. */
final class ListenerSwitch {
    /** A listener that a sink of this name replaces. */
    private record Listener(String sink, String group, List<String> topics) {}

    private static final List<Listener> LISTENERS = List.of(
            new Listener("inventory", "inventory", List.of("orders")),
            new Listener("statistics", "shop", List.of("payments")),
            new Listener("invoice", "invoice", List.of("payments")),
            new Listener("notification", "notification", List.of("orders", "payments")));

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PAGE = "guides/from-listeners.md#";
    private static final String EXAMPLE = "../examples/listeners/README.md#";
    private static final String TABLES = "1. Prepare the dedupe tables";
    private static final String STOP = "4. Stop the relay, and then the listeners";
    private static final String RELAY = "6. Replace the relay";
    private static final String BACK = EXAMPLE + "Roll back";
    private static final String CORRECT = "Correct a sink";
    private static final String DEBEZIUM_PAGE = "guides/outbox-debezium.md";
    private static final String TAKE_OVER = "#Take over an existing outbox";

    enum Source {
        POLLING,
        DEBEZIUM
    }

    private final PageShell shell;
    private final SpringShop shop;
    private final LocalStack stack;
    private final Database service;

    ListenerSwitch(PageShell shell, SpringShop shop, LocalStack stack) {
        this.shell = shell;
        this.shop = shop;
        this.stack = stack;
        this.service = stack.postgres().database("service");
    }

    /** The line of Spring's properties for an outbox whose types aren't class names. */
    static String typeMapping() throws IOException {
        return PageConfig.blocks(PAGE + "First deploy your application", "properties")
                .get(0);
    }

    void prepare() throws IOException, SQLException {
        follow(PAGE + TABLES);
        follow(EXAMPLE + "Write the connectors");
        service.run(
                "create role debezium login replication password 'secret'", "grant select on outbox_event to debezium");
    }

    /** Returns the database into which the rehearsal has written. */
    Database rehearse() throws IOException, SQLException {
        Database copy = stack.postgres().database("service_test");
        copy.run(shop.schema(), SpringShop.STOCK);
        shell.paste(commands(TABLES).get(0).replace("psql service", "psql service_test"));
        follow(EXAMPLE + "Test with real records");
        return copy;
    }

    /** @param copies the SQL that copies ids once the listeners have stopped */
    void replaceListeners(String... copies) throws IOException {
        shell.paste(commands(STOP).get(0));
        shop.post("/relay/stop");
        LISTENERS.forEach(
                listener -> listener.topics().forEach(name -> topic(name).awaitReadByGroup(listener.group())));
        topic("orders-retry").awaitReadByGroup("notification-retry");
        topic("payments-retry").awaitReadByGroup("notification-retry");
        assertThat(shell.paste(commands(STOP).get(1))).contains("orders-retry");
        shop.post("/listeners/stop");
        for (String sql : copies) {
            shell.paste("psql service <<'END'\n" + sql + "\nEND");
        }
        assertThat(statusNeedingAttention().lines())
                .filteredOn(line -> line.contains("don't resume it") && line.contains("--from-group"))
                .hasSameSizeAs(LISTENERS);
        List<String> start = commands("5. Start the sinks at the listeners' offsets");
        assertThat(shell.paste(start.get(0))).contains("orders-1", "payments-1", "add --execute");
        shell.paste(start.get(1));
        shell.paste(start.get(2));
    }

    private String statusNeedingAttention() throws IOException {
        return shell.paste("! effectively-once status || false");
    }

    /** Misspells an event's type in the file of a sink. */
    void misspell(String sink, String type) throws IOException {
        shell.paste("sed -i 's/" + type + "/Misspelt&/' " + sink + ".json");
    }

    private void correctFile(String sink) throws IOException {
        shell.paste("sed -i 's/Misspelt//' " + sink + ".json");
    }

    void correctNotification() throws IOException {
        correctFile("notification");
        shell.paste(returnCommands().get(0));
        assertThat(shell.paste(commands(CORRECT).get(0))).contains("Resumed");
    }

    void awaitSinks() {
        LISTENERS.forEach(
                listener -> listener.topics().forEach(name -> topic(name).awaitReadBy(listener.sink())));
    }

    void replaceRelay(Source source) throws IOException, SQLException {
        Map<String, String> options = source == Source.POLLING ? polling() : prepareDebezium();
        addFirstProperties(PAGE + RELAY, options);
        create(new PageConfig("order-outbox", options));
    }

    private static Map<String, String> polling() throws IOException {
        Map<String, String> options =
                PageConfig.of("../examples/existing-outbox/README.md").get(0).options();
        options.put("connection.url", "jdbc:postgresql://$POSTGRES/service");
        return options;
    }

    private Map<String, String> prepareDebezium() throws IOException, SQLException {
        service.run(PageConfig.blocks(DEBEZIUM_PAGE + TAKE_OVER, "sql").get(0));
        Map<String, String> options = PageConfig.of(DEBEZIUM_PAGE).get(0).options();
        addFirstProperties(DEBEZIUM_PAGE + TAKE_OVER, options);
        options.remove("transforms.outbox.table.field.event.version");
        options.putAll(Map.of("database.dbname", "service", "slot.name", "order_outbox"));
        // Going back waits until the slot has advanced, which takes a heartbeat and a status update.
        options.putAll(Map.of("heartbeat.interval.ms", "1000", "status.update.interval.ms", "1000"));
        return options;
    }

    /** Creates a connector whose options may refer to the shell's variables. */
    void create(PageConfig connector) throws IOException {
        String json = new ObjectMapper()
                .writeValueAsString(Map.of("name", connector.name(), "config", connector.options()))
                .replace("${routedByValue}", "\\${routedByValue}");
        shell.paste(
                "curl -sS -H 'Content-Type: application/json' --data @- $CONNECT/connectors <<END\n" + json + "\nEND");
    }

    /** Runs {@code status} and {@code verify}, which must succeed. On a busy machine a sink can be behind at first. */
    void check(String since) throws IOException {
        awaitSinks();
        List<String> commands = commands(RELAY).get(0).lines().toList();
        await().atMost(LIMIT).untilAsserted(() -> shell.paste(commands.get(0)));
        shell.paste(commands.get(1).replace("$switched", since));
    }

    void restoreListeners(Source source) throws IOException {
        prepareReturn(source);
        assertThat(shell.paste(returnCommands().get(3)).lines())
                .filteredOn(line -> line.contains("stays stopped"))
                .hasSameSizeAs(LISTENERS);
        startListeners();
    }

    /** Goes back after the sink {@code statistics} has filtered every record. */
    void restoreListenersAfterMistake(Source source) throws IOException {
        prepareReturn(source);
        shell.pasteFailing(returnCommands().get(3), "filters every record");
        assertThat(stack.connect().rest().connectors()).contains("statistics", "invoice", "notification");
        shell.paste(returnCommands().get(4));
        shell.paste("go_back invoice invoice; go_back notification notification");
        correctFile("statistics");
        startListeners();
    }

    private void removeSource(Source source) throws IOException {
        List<String> commands = returnCommands();
        shell.paste(commands.get(0));
        if (source == Source.POLLING) {
            shell.paste(commands.get(1));
            return;
        }
        shell.pasteFailing(markingBlock().replace("outbox_publication", "misspelt"), "does not exist");
        shell.paste(markingBlock());
        assertThat(statusNeedingAttention()).contains("unless you are replacing this connector");
        shell.paste(waitBlock());
        shell.paste(commands.get(1));
        shell.paste(commands.get(2));
    }

    /** The transaction that marks the outbox's rows and takes the table out of the publication. */
    private static String markingBlock() throws IOException {
        String sql = PageConfig.blocks(BACK, "sql").get(0);
        return "psql service -v ON_ERROR_STOP=1 <<'END'\n" + sql.strip() + "\nEND\n";
    }

    /** The runbook's block that waits for Debezium and drops its slot, with the names of this guide. */
    private static String waitBlock() throws IOException {
        return PageConfig.blocks("runbook/failover.md#Wait until Debezium has published everything", "shell")
                .get(0)
                .replace("source-outbox", "order-outbox")
                .replace("psql shop", "psql service")
                .replace("outbox_slot", "order_outbox");
    }

    private void prepareReturn(Source source) throws IOException {
        removeSource(source);
        awaitSinks();
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(shell.paste("effectively-once status").lines())
                                .filteredOn(line -> line.contains(" idle "))
                                .hasSameSizeAs(LISTENERS));
        assertThat(shell.paste("! effectively-once replay statistics --to-group shop --execute 2>&1 || false"))
                .contains("Stop them all");
        shop.post("/shipping/stop");
    }

    private void startListeners() throws IOException {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(stack.connect().rest().connectors()).isEmpty());
        shop.post("/shipping/start");
        shop.post("/listeners/start");
    }

    private RawTopic topic(String name) {
        return new RawTopic(stack.kafka().bootstrapServers(), name);
    }

    private void follow(String section) throws IOException {
        shell.follow(PageConfig.text(section));
    }

    private static List<String> commands(String heading) throws IOException {
        return PageConfig.blocks(PAGE + heading, "sh");
    }

    private static List<String> returnCommands() throws IOException {
        return PageConfig.blocks(BACK, "sh");
    }

    private static void addFirstProperties(String section, Map<String, String> options) throws IOException {
        Properties properties = new Properties();
        properties.load(
                new StringReader(PageConfig.blocks(section, "properties").get(0)));
        properties.stringPropertyNames().forEach(name -> options.put(name, properties.getProperty(name)));
    }
}
