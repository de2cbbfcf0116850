package io.effectivelyonce.localstack.elasticsearch;

import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.localstack.server.BuildLayout;
import java.net.Socket;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A cluster of two Elasticsearch nodes, for indices with a replica. The second node is the master, so the first one may
 * be killed. Requests from the first to the second go through a {@link TcpProxy}, and each request for a shard uses the
 * next of many connections.
 */
public final class ElasticsearchPair implements AutoCloseable {
    private static final int CONNECTIONS = 30;

    private final ElasticsearchServer first;
    private final ElasticsearchServer second;
    private final TcpProxy between;

    private ElasticsearchPair(
            Path folder, Consumer<ElasticsearchSettings> changes, Function<Socket, TcpProxy.Filter> filters) {
        ElasticsearchSettings master =
                settings(changes).set("node.roles", "master,data").set("cluster.initial_master_nodes", "second");
        second = new ElasticsearchServer(
                BuildLayout.find(), folder.resolve("second"), master.set("node.name", "second"));
        between = new TcpProxy(second.transportPort(), filters);
        String address = "127.0.0.1:" + between.port();
        master.set("transport.publish_port", between.port()).set("discovery.seed_hosts", address);
        ElasticsearchSettings data = settings(changes)
                .set("node.roles", "data,ingest")
                .set("node.name", "first")
                .set("discovery.seed_hosts", address);
        first = new ElasticsearchServer(BuildLayout.find(), folder.resolve("first"), data);
    }

    private static ElasticsearchSettings settings(Consumer<ElasticsearchSettings> changes) {
        ElasticsearchSettings settings = new ElasticsearchSettings();
        changes.accept(settings);
        // The proxy's filters read the requests, and hold one back without holding up the others.
        return settings.set("transport.compress", false).set("transport.connections_per_node.bulk", CONNECTIONS);
    }

    /**
     * Starts both nodes.
     *
     * @param changes applied to the settings of both nodes
     * @param filters create a filter for each connection, which decides about requests from the first node to the
     *     second and their responses
     */
    public static ElasticsearchPair start(
            Path folder, Consumer<ElasticsearchSettings> changes, Function<Socket, TcpProxy.Filter> filters) {
        ElasticsearchPair pair = new ElasticsearchPair(folder.toAbsolutePath(), changes, filters);
        try {
            pair.second.start();
            pair.first.start();
            return pair;
        } catch (RuntimeException | Error e) {
            pair.close();
            throw e;
        }
    }

    /** The node that may be killed. Its name is {@code first}. */
    public ElasticsearchServer first() {
        return first;
    }

    /** The master. Its name is {@code second}. */
    public ElasticsearchServer second() {
        return second;
    }

    @Override
    public void close() {
        first.kill();
        second.kill();
        between.close();
    }
}
