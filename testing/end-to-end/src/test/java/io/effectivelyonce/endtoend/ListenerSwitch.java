package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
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
    static final List<String> GROUPS = List.of("inventory", "statistics", "invoice", "notification");

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PAGE = "guides/from-listeners.md#";
    private static final String TABLES = "1. Prepare the tables of ids";
    private static final String STOP = "4. Stop the relay, and then the listeners";
    private static final String RELAY = "6. Replace the relay";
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
        return PageConfig.blocks(PAGE + RELAY, "properties").get(1);
    }

    void prepare() throws IOException, SQLException {
        follow(TABLES);
        follow("2. Write the connectors");
        service.run(
                "create role debezium login replication password 'secret'", "grant select on outbox_event to debezium");
    }

    /** Returns the database into which the rehearsal has written. */
    Database rehearse() throws IOException, SQLException {
        Database copy = stack.postgres().database("service_test");
        copy.run(shop.schema());
        shell.paste(commands(TABLES).get(0).replace("psql service", "psql service_test"));
        follow("3. Rehearse with real records");
        return copy;
    }

    void replaceListeners() throws IOException {
        shell.paste(commands(STOP).get(0));
        // If a switch is cancelled, offsets from an earlier one could be copied back, and rewind the listeners.
        shell.awaitOutput("curl -sS $CONNECT/connectors/notification/offsets", "{\"offsets\":[]}");
        shop.post("/relay/stop");
        GROUPS.forEach(topic("orders")::awaitReadByGroup);
        topic("orders-retry").awaitReadByGroup("notification-retry");
        assertThat(shell.paste(commands(STOP).get(1))).contains("orders-retry");
        shop.post("/listeners/stop");
        follow("5. Start the sinks at the listeners' offsets");
    }

    void replaceRelay(Source source) throws IOException, SQLException {
        Map<String, String> options = source == Source.POLLING ? polling() : prepareDebezium();
        addFirstProperties(PAGE + RELAY, options);
        create(new PageConfig("order-outbox", options));
    }

    private static Map<String, String> polling() throws IOException {
        Map<String, String> options =
                PageConfig.of("guides/outbox-polling.md" + TAKE_OVER).get(0).options();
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
        String json =
                new ObjectMapper().writeValueAsString(Map.of("name", connector.name(), "config", connector.options()));
        shell.paste(
                "curl -sS -H 'Content-Type: application/json' --data @- $CONNECT/connectors <<END\n" + json + "\nEND");
    }

    /** Runs {@code status} and {@code verify}, which must succeed. On a busy machine a sink can be behind at first. */
    void check(String since) throws IOException {
        GROUPS.forEach(topic("orders")::awaitReadBy);
        List<String> commands = commands(RELAY).get(0).lines().toList();
        await().atMost(LIMIT).untilAsserted(() -> shell.paste(commands.get(0)));
        shell.paste(commands.get(1).replace("$switched", since));
    }

    void restoreListeners(Source source) throws IOException {
        List<String> commands = commands("Go back");
        for (String command : source == Source.DEBEZIUM ? commands.subList(0, 3) : commands.subList(1, 2)) {
            shell.paste(command);
        }
        GROUPS.forEach(topic("orders")::awaitReadBy);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(shell.paste("effectively-once status").lines())
                                .filteredOn(line -> line.contains(" idle "))
                                .hasSameSizeAs(GROUPS));
        shell.paste(commands.get(3));
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(stack.connect().rest().connectors()).isEmpty());
        shop.post("/listeners/start");
    }

    private RawTopic topic(String name) {
        return new RawTopic(stack.kafka().bootstrapServers(), name);
    }

    private void follow(String heading) throws IOException {
        shell.follow(PageConfig.text(PAGE + heading));
    }

    private static List<String> commands(String heading) throws IOException {
        return PageConfig.blocks(PAGE + heading, "sh");
    }

    private static void addFirstProperties(String section, Map<String, String> options) throws IOException {
        Properties properties = new Properties();
        properties.load(
                new StringReader(PageConfig.blocks(section, "properties").get(0)));
        properties.stringPropertyNames().forEach(name -> options.put(name, properties.getProperty(name)));
    }
}
