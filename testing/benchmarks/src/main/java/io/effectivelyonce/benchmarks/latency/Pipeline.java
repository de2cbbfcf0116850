package io.effectivelyonce.benchmarks.latency;

import io.effectivelyonce.benchmarks.BundleArchive;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/** Outbox table, Debezium, Kafka and one sink. Worker and source have the shipped configurations. */
final class Pipeline implements AutoCloseable {
    static final String TOPIC = "outbox.event.order";
    static final String INDEX = "orders";

    /** The column place shows the order of commits, because only one task writes. */
    private static final String ROWS = "create table arrived (n bigint not null, body text not null,"
            + " place bigint generated always as identity primary key)";

    private static final Duration START = Duration.ofSeconds(60);

    private final LocalStack stack;
    private final Database shop;
    private final Database business;

    private Pipeline(LocalStack stack) {
        this.stack = stack;
        this.shop = stack.postgres().database("shop");
        this.business = stack.postgres().database("business");
    }

    static Pipeline start(Path root, Path folder, Target target) throws SQLException, IOException {
        Path configs = root.resolve("connect-configs");
        Path bundle = BundleArchive.in(root);
        LocalStackBuilder servers = LocalStack.in(folder)
                .postgres()
                .kafka(kafka -> kafka.jvm("-Xmx1g"))
                .connect(worker -> worker.jvm("-Xms1g", "-Xmx1g")
                        .samplesWithTransactions(configs)
                        .debeziumPostgres()
                        .plugin(bundle));
        if (target == Target.ELASTICSEARCH) {
            // The node gets both JIT compilers, as in production, because each request takes longer without the second.
            servers.elasticsearch(server -> server.jvm("-Xms1g", "-Xmx1g"));
        }
        LocalStack stack = servers.start();
        try {
            Pipeline pipeline = new Pipeline(stack);
            execute(pipeline.shop, Files.readString(configs.resolve("sql").resolve("shop.sql")));
            execute(pipeline.business, ROWS);
            stack.kafka().createTopic(TOPIC, 1);
            pipeline.register(Files.readString(configs.resolve("source-outbox.json")), target);
            return pipeline;
        } catch (SQLException | IOException | RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    private static void execute(Database database, String sql) throws SQLException {
        try (Connection connection = database.connection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void register(String source, Target target) {
        var rest = stack.connect().rest();
        rest.put(source);
        rest.put("sink", SampleConverters.addedTo(target == Target.POSTGRESQL ? rows() : documents()));
        rest.awaitRunning("source-outbox", START);
        rest.awaitRunning("sink", START);
    }

    private Map<String, String> rows() {
        return Map.of(
                "connector.class",
                "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                "dedupe.consumer",
                "sink",
                "tasks.max",
                "1",
                "topics",
                TOPIC,
                "consumer.override.isolation.level",
                "read_committed",
                "connection.url",
                business.jdbcUrl(),
                "connection.user",
                stack.postgres().user(),
                "connection.password",
                stack.postgres().password(),
                "statements",
                "arrived",
                "statements.arrived.sql",
                "insert into arrived (n, body) values (:n, :body)");
    }

    private static Map<String, String> documents() {
        return Map.of(
                "connector.class", "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
                "tasks.max", "1",
                "topics", TOPIC,
                "consumer.override.isolation.level", "read_committed",
                "connection.url", "${env:ELASTICSEARCH_URL}",
                "index.name.format", INDEX,
                "document.id.from", "key",
                "version.from", "header.version");
    }

    Database shop() {
        return shop;
    }

    Connection business() throws SQLException {
        return business.connection();
    }

    String bootstrapServers() {
        return stack.kafka().bootstrapServers();
    }

    String elasticsearch() {
        return stack.elasticsearch().url();
    }

    @Override
    public void close() {
        stack.close();
    }
}
