package io.effectivelyonce.endtoend.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The guides' Debezium connector, JDBC sink and search sink, deployed with the options and commands of Go live. */
final class GoLivePipeline implements AutoCloseable {
    static final String PAGE = "operating/go-live.md";
    private static final String CHECKLIST = "operating/production-checklist.md";
    private static final String DEBEZIUM = "guides/outbox-debezium.md";
    private static final String STATEMENTS = "guides/jdbc-statements.md";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Checkout CHECKOUT = Checkout.find();
    private static final String ORDER = """
            {"orderId": "o-%s", "customer": "ann", "totalCents": 100, "lines": [{"sku": "lamp", "quantity": 1}]}""";

    private final String name;
    private final String topic;
    private final List<String> sinks;
    private final Pipeline shared;
    private final ConnectWorker worker;
    private final RawTopic events;
    private final PageShell shell;

    /** @param name the aggregate type and the index, and the beginning of each connector's name */
    GoLivePipeline(String name, Pipeline shared, PostgresServer postgres, ConnectWorker worker, Path folder)
            throws IOException {
        this.name = name;
        this.topic = "outbox.event." + name;
        this.sinks = List.of(name + "-billing", name + "-search");
        this.shared = shared;
        this.worker = worker;
        this.events = new RawTopic(shared.stack().kafka().bootstrapServers(), topic);
        ProcessBuilder bash = CommandLineTools.shell(shared).directory(folder.toFile());
        CommandLineTools.equip(bash, CHECKOUT);
        Map<String, String> variables = bash.environment();
        variables.putAll(worker.commandEnvironment());
        variables.put("PATH", CHECKOUT.cliScripts() + ":" + variables.get("PATH"));
        variables.put("CONNECT", worker.url());
        variables.put("POSTGRES", postgres.host() + ":" + postgres.port());
        variables.put("PGPORT", Integer.toString(postgres.port()));
        variables.put("PGPASSWORD", postgres.password());
        this.shell = new PageShell(bash);
    }

    /** Returns the options that the page gives every sink. */
    static Map<String, String> sinkOptions(String sink) throws IOException {
        return options(0, sink);
    }

    /** Returns the option that the page gives a JDBC sink with statements. */
    static Map<String, String> keyOrder() throws IOException {
        return options(1, "");
    }

    private static Map<String, String> options(int block, String sink) throws IOException {
        String options = PageConfig.blocks(PAGE, "json").get(block).replace("NAME", sink);
        return JSON.readValue("{" + options + "}", new TypeReference<Map<String, String>>() {});
    }

    void deploySource() throws IOException {
        shell.paste(PageConfig.blocks(DEBEZIUM, "sh").get(0));
        shared.stack().kafka().createTopic(topic, 4, Map.of());
        Map<String, String> source = PageConfig.of(DEBEZIUM).get(0).options();
        source.put("topic.prefix", name);
        save(name + "-outbox", source);
        shell.paste(command("-X PUT", name + "-outbox"));
    }

    void deploySinks() throws IOException {
        migrate();
        Map<String, String> billing = PageConfig.of(STATEMENTS).get(0).options();
        billing.putAll(Map.of("connection.user", "connect", "connection.password", "secret"));
        billing.putAll(keyOrder());
        Map<String, String> search =
                PageConfig.of("guides/elasticsearch.md").get(0).options();
        search.put("index.name.format", name);

        events.records(1);
        deploySink(sinks.get(0), billing);
        deploySink(sinks.get(1), search);
    }

    private void migrate() throws IOException {
        shell.paste("psql -c 'create database billing'");
        sql("billing", PageConfig.hereDocuments(STATEMENTS).get(0) + """
                create role connect login password 'secret';
                grant insert on invoices to connect;
                grant select, update on stock to connect;""");
        for (String file : List.of("claims.sql", "offsets.sql", "held-records.sql")) {
            Path tables = CHECKOUT.configs().resolve("tables/postgresql");
            sql("billing", Files.readString(tables.resolve(file)).replace("-- grant", "grant"));
        }
    }

    private void deploySink(String sink, Map<String, String> options) throws IOException {
        options.put("topics", topic);
        options.putAll(sinkOptions(sink));
        save(sink, options);
        for (String step : List.of("--create", "preview", "-X PUT")) {
            shell.paste(command(step, sink));
        }
    }

    /** The shell puts in the addresses, as it does in the guides. */
    private void save(String connector, Map<String, String> options) throws IOException {
        String json = JSON.writeValueAsString(Map.of("name", connector, "config", options));
        shell.paste("cat >" + connector + ".json <<END\n" + json + "\nEND");
    }

    /**
     * Returns the first block of commands with this text, from the page or else from the checklist that it links to.
     */
    static String command(String text, String connector) throws IOException {
        return Stream.of(PageConfig.blocks(PAGE, "shell"), PageConfig.blocks(CHECKLIST, "shell"))
                .flatMap(List::stream)
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow()
                .replace("NAME", connector);
    }

    private void sql(String database, String statements) throws IOException {
        shell.paste("psql " + database + " -v ON_ERROR_STOP=1 <<'END'\n" + statements + "\nEND");
    }

    void insertOrders(int first, int last) throws IOException {
        sql("hotel", """
                insert into outbox (aggregatetype, aggregateid, type, version, payload)
                select '%s', 'o-' || n, 'OrderPaid', 1, format('%s', n)::jsonb from generate_series(%s, %s) n;""".formatted(name, ORDER, first, last));
    }

    void repeatFirstOrder() throws IOException {
        sql("hotel", """
                with deleted as (delete from outbox where aggregateid = 'o-1' returning *)
                insert into outbox select * from deleted;""");
    }

    /** Writes a valid order to the topic, in a transaction that is aborted. */
    void abortOrder() throws ExecutionException, InterruptedException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", shared.stack().kafka().bootstrapServers(), "transactional.id", topic);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            ProducerRecord<String, String> order = new ProducerRecord<>(topic, "o-0", ORDER.formatted(0));
            order.headers().add("id", new UUID(0, 1).toString().getBytes(UTF_8)).add("version", "1".getBytes(UTF_8));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(order).get();
            producer.abortTransaction();
        }
    }

    List<String> advice() throws IOException {
        sinks.forEach(events::awaitReadBy);
        shell.awaitOutput("effectively-once status --verbose >status.txt && echo healthy || cat status.txt", "healthy");
        return shell.paste("cat status.txt")
                .lines()
                .filter(line -> line.contains("advice"))
                .toList();
    }

    /** This doesn't wait for the sinks' next commit. */
    void assertHealthy() throws IOException {
        shell.paste("effectively-once status");
    }

    void testQueues() throws IOException {
        shell.paste(command("kafka-console-producer", name).replace("TOPIC", topic));
        sinks.forEach(events::awaitReadBy);
        ConsumerRecord<byte[], byte[]> test = events.records().stream()
                .filter(record -> record.key() == null)
                .findFirst()
                .orElseThrow();
        String position = topic + ":" + test.partition() + ":" + test.offset();
        shell.awaitOutput("effectively-once dead-letters list | grep -cF " + position, "2");
        for (String sink : sinks) {
            shell.paste(command("dismiss", sink).replace("TOPIC:PARTITION:OFFSET", position));
        }
    }

    /** Waits until there are exactly this many invoices, lamps taken from the stock of ten, and documents. */
    void awaitEffects(int orders) {
        shell.awaitOutput(
                "psql billing -Atc 'select count(*), count(distinct order_id), 10 - min(quantity) from invoices, stock'",
                orders + "|" + orders + "|" + orders);
        shell.awaitOutput("curl -sS $ELASTICSEARCH_URL/" + name + "/_count | jq .count", Integer.toString(orders));
    }

    /** Waits until the sinks have read the repeated order, and returns what the CLI's check prints, which must pass. */
    String verify() throws IOException {
        events.records(found -> found.stream()
                        .filter(record -> RawTopic.text(record.key()).equals("o-1"))
                        .count()
                > 1);
        sinks.forEach(events::awaitReadBy);
        return shell.paste("effectively-once verify");
    }

    /** Adds a stopped sink with offsets as versions, for the topic of this aggregate type. */
    String statusOfSourceBesideOffsetSink(String type) throws IOException {
        return shell.paste("""
                jq '.name = "%2$s-offsets" | .initial_state = "STOPPED" | .config += {"version.from": "offset",
                  "topics": "outbox.event.%2$s", "index.name.format": "%2$s-offsets"}' %1$s-search.json |
                  curl -fsS -H 'Content-Type: application/json' --data @- $CONNECT/connectors
                curl -fsS $CONNECT/connectors/%2$s-offsets/status
                effectively-once status --verbose %1$s-outbox""".formatted(name, type));
    }

    @Override
    public void close() {
        try (shell) {
            worker.stop();
        }
    }
}
