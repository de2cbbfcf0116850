package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchServer;
import io.effectivelyonce.localstack.kafka.KafkaBroker;
import io.effectivelyonce.localstack.kafka.KafkaCluster;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.server.ManagedServer;
import io.effectivelyonce.localstack.server.ServerLogs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Real servers as separate processes, which are started and stopped together:
 *
 * <pre>{@code
 * try (LocalStack stack = LocalStack.in(folder)
 *         .postgres()
 *         .kafka()
 *         .connect(worker -> worker.plugin("debezium-postgres"))
 *         .start()) {
 *     stack.postgres().kill();
 *     stack.postgres().start();
 *     stack.connect().rest().awaitRunning("orders", Duration.ofSeconds(30));
 * }
 * }</pre>
 *
 * <p>No process outlives the stack: all end when it is closed, when its start fails, and when this JVM ends, is
 * interrupted or is killed. The data stay in the folder, and a new stack in the same folder continues with them on
 * other ports.
 */
public final class LocalStack implements AutoCloseable {
    /** Stacks of one JVM start one after the other, so that the first is ready earlier and the last not later. */
    private static final Object STARTING = new Object();

    private final Path folder;
    private final Map<String, PostgresServer> postgres;
    private final Optional<MySqlServer> mysql;
    private final Optional<KafkaCluster> kafka;
    private final Optional<ElasticsearchServer> elasticsearch;
    private final List<ConnectWorker> workers;

    LocalStack(
            Path folder,
            Map<String, PostgresServer> postgres,
            Optional<MySqlServer> mysql,
            Optional<KafkaCluster> kafka,
            Optional<ElasticsearchServer> elasticsearch,
            List<ConnectWorker> workers) {
        this.folder = folder;
        this.postgres = Map.copyOf(postgres);
        this.mysql = mysql;
        this.kafka = kafka;
        this.elasticsearch = elasticsearch;
        this.workers = List.copyOf(workers);
    }

    /**
     * Configures a stack with its data in this folder, which is created if it doesn't exist. Each server gets a
     * subfolder.
     */
    public static LocalStackBuilder in(Path folder) {
        return new LocalStackBuilder(folder.toAbsolutePath().normalize());
    }

    /** The PostgreSQL server. */
    public PostgresServer postgres() {
        return postgres(PostgresServer.NAME);
    }

    /** The PostgreSQL server with this name. */
    public PostgresServer postgres(String name) {
        return require(Optional.ofNullable(postgres.get(name)), name);
    }

    /** The MySQL or MariaDB server. */
    public MySqlServer mysql() {
        return require(mysql, MySqlServer.NAME);
    }

    /** The first Kafka broker. */
    public KafkaBroker kafka() {
        return brokers().get(0);
    }

    /** All Kafka brokers. */
    public List<KafkaBroker> brokers() {
        return require(kafka, "kafka").brokers();
    }

    /** The Elasticsearch node. */
    public ElasticsearchServer elasticsearch() {
        return require(elasticsearch, "elasticsearch");
    }

    /** The first Connect worker. */
    public ConnectWorker connect() {
        return require(workers.stream().findFirst(), "connect");
    }

    /** All Connect workers, in the order in which they were added. */
    public List<ConnectWorker> workers() {
        return workers;
    }

    /** Every server of this stack. */
    public List<ManagedServer> servers() {
        return Stream.concat(allButWorkers(), workers.stream()).toList();
    }

    /** The folder with one log file per server. */
    public Path logs() {
        return ServerLogs.of(folder);
    }

    /** The folder with a subfolder for the data of each server. */
    public Path folder() {
        return folder;
    }

    void start() {
        try {
            synchronized (STARTING) {
                // only workers depend on another server, the broker
                Parallel.run(allButWorkers(), ManagedServer::start);
                Parallel.run(workers.stream().filter(worker -> !worker.isLater()), ManagedServer::start);
            }
        } catch (RuntimeException | Error e) {
            servers().forEach(ManagedServer::kill);
            throw e;
        }
    }

    /** Stops all servers, workers first. */
    @Override
    public void close() {
        Parallel.run(workers.stream(), ManagedServer::stop);
        Parallel.run(allButWorkers(), ManagedServer::stop);
    }

    private Stream<ManagedServer> allButWorkers() {
        List<ManagedServer> servers = new ArrayList<>(postgres.values());
        mysql.ifPresent(servers::add);
        kafka.ifPresent(cluster -> servers.addAll(cluster.servers()));
        elasticsearch.ifPresent(servers::add);
        return servers.stream();
    }

    private static <S> S require(Optional<S> server, String name) {
        return server.orElseThrow(() -> new IllegalStateException(
                "This stack has no " + name + ": add it with LocalStack.in(folder)." + name + "()"));
    }
}
