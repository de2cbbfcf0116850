package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchServer;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchSettings;
import io.effectivelyonce.localstack.kafka.BrokerSettings;
import io.effectivelyonce.localstack.kafka.KafkaCluster;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlSettings;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.postgres.PostgresSettings;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.ServerFailedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Configures the servers of a stack. All of them are optional, but workers need a broker. */
public final class LocalStackBuilder {
    private final BuildLayout layout = BuildLayout.find();
    private final Path folder;
    private final Map<String, PostgresServer> postgres = new LinkedHashMap<>();
    private Optional<MySqlServer> mysql = Optional.empty();
    private Optional<KafkaCluster> kafka = Optional.empty();
    private Optional<ElasticsearchServer> elasticsearch = Optional.empty();
    private final List<WorkerSettings> workers = new ArrayList<>();

    LocalStackBuilder(Path folder) {
        this.folder = folder;
    }

    /** Adds a PostgreSQL server. */
    public LocalStackBuilder postgres() {
        return postgres(settings -> {});
    }

    /** Adds a PostgreSQL server with changed settings. */
    public LocalStackBuilder postgres(Consumer<PostgresSettings> changes) {
        return postgres(PostgresServer.NAME, changes);
    }

    /**
     * Adds a PostgreSQL server with a name, for stacks with more than one. The environment of the workers contains only
     * the address of the one without a name.
     */
    public LocalStackBuilder postgres(String name, Consumer<PostgresSettings> changes) {
        postgres.put(name, new PostgresServer(name, layout, folder, changed(new PostgresSettings(), changes)));
        return this;
    }

    /** Adds a MySQL or MariaDB server. */
    public LocalStackBuilder mysql(MySqlVersion version) {
        return mysql(version, settings -> {});
    }

    /** Adds a MySQL or MariaDB server with changed settings. */
    public LocalStackBuilder mysql(MySqlVersion version, Consumer<MySqlSettings> changes) {
        Map<String, String> settings = changed(new MySqlSettings(), changes).settings();
        mysql = Optional.of(new MySqlServer(MySqlServer.NAME, layout, folder, version, settings));
        return this;
    }

    /** Adds a Kafka broker. */
    public LocalStackBuilder kafka() {
        return kafka(settings -> {});
    }

    /** Adds a Kafka broker with changed settings. */
    public LocalStackBuilder kafka(Consumer<BrokerSettings> changes) {
        kafka = Optional.of(KafkaCluster.ofOne(layout, folder, changed(new BrokerSettings(), changes)));
        return this;
    }

    /** Adds three Kafka brokers that replicate every topic, and their controller. */
    public LocalStackBuilder threeBrokers() {
        kafka = Optional.of(KafkaCluster.ofThree(layout, folder));
        return this;
    }

    /** Adds an Elasticsearch node. */
    public LocalStackBuilder elasticsearch() {
        return elasticsearch(settings -> {});
    }

    /** Adds an Elasticsearch node with changed settings. */
    public LocalStackBuilder elasticsearch(Consumer<ElasticsearchSettings> changes) {
        elasticsearch =
                Optional.of(new ElasticsearchServer(layout, folder, changed(new ElasticsearchSettings(), changes)));
        return this;
    }

    /** Adds a Connect worker. The stack must have a broker. */
    public LocalStackBuilder connect(Consumer<WorkerSettings> changes) {
        workers.add(changed(new WorkerSettings(), changes));
        return this;
    }

    /**
     * Starts all servers, in parallel unless they depend on each other, and returns when all are ready.
     *
     * @throws ServerFailedException if a server can't be started; then none is left running
     */
    public LocalStack start() {
        LocalStack stack = new LocalStack(folder, postgres, mysql, kafka, elasticsearch, connectWorkers());
        stack.start();
        return stack;
    }

    private List<ConnectWorker> connectWorkers() {
        List<ConnectWorker> planned = new ArrayList<>();
        for (WorkerSettings worker : workers) {
            KafkaCluster cluster = kafka.orElseThrow(
                    () -> new IllegalStateException("A worker needs a broker: add kafka() to the stack"));
            String name = "connect-" + (planned.size() + 1);
            planned.add(new ConnectWorker(name, layout, folder, cluster, worker, this::addresses));
        }
        return planned;
    }

    private Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        // No local PostgreSQL has a certificate, whether it belongs to this stack or not.
        addresses.put("POSTGRES_SSLMODE", "disable");
        Optional.ofNullable(postgres.get(PostgresServer.NAME))
                .ifPresent(server -> addresses.putAll(address("POSTGRES", server)));
        mysql.ifPresent(server -> addresses.putAll(address("MYSQL", server)));
        kafka.ifPresent(cluster -> addresses.put("KAFKA_BOOTSTRAP_SERVERS", cluster.bootstrapServers()));
        elasticsearch.ifPresent(server -> addresses.put("ELASTICSEARCH_URL", server.url()));
        return addresses;
    }

    private static Map<String, String> address(String prefix, DatabaseServer server) {
        return Map.of(
                prefix + "_HOST", server.host(),
                prefix + "_PORT", Integer.toString(server.port()),
                prefix + "_USER", server.user(),
                prefix + "_PASSWORD", server.password());
    }

    private static <S> S changed(S settings, Consumer<S> changes) {
        changes.accept(settings);
        return settings;
    }
}
