package io.effectivelyonce.benchmarks.es;

import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.server.ProcessorTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The servers that all candidates share, and the index, which is empty for each candidate. Writes have the default
 * durability.
 */
final class BenchmarkEnvironment implements AutoCloseable {
    static final String INDEX = "products";

    private static final String SETTINGS =
            "{\"settings\":{\"number_of_shards\":1,\"number_of_replicas\":0},\"mappings\":" + Products.MAPPING + "}";

    private final LocalStack stack;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private ConnectWorker worker;

    private BenchmarkEnvironment(LocalStack stack) {
        this.stack = stack;
        this.worker = stack.connect();
    }

    static BenchmarkEnvironment start(List<Build> builds, Path folder) {
        LocalStackBuilder plan = LocalStack.in(folder)
                .elasticsearch(node -> node.jvm("-Xms1g", "-Xmx1g"))
                .kafka(kafka -> kafka.jvm("-Xmx1g"));
        builds.forEach(build -> plan.connect(worker -> build.install(worker.jvm("-Xms1g", "-Xmx1g"), "es")));
        return new BenchmarkEnvironment(plan.start());
    }

    /** Runs the following connectors on the worker of this build. */
    void use(Build build) {
        worker = stack.workers().get(build.index());
    }

    ConnectWorker worker() {
        return worker;
    }

    LocalStack stack() {
        return stack;
    }

    /** Replaces the index by an empty one. */
    void clear() throws IOException, InterruptedException {
        send("DELETE", "/" + INDEX, "");
        send("PUT", "/" + INDEX, SETTINGS);
    }

    /** Sends a bulk request. */
    CompletableFuture<HttpResponse<byte[]>> bulk(byte[] lines) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(stack.elasticsearch().url() + "/_bulk?filter_path=errors,items.*.status"))
                .header("Content-Type", "application/x-ndjson")
                .timeout(Duration.ofMinutes(1))
                .POST(BodyPublishers.ofByteArray(lines))
                .build();
        return http.sendAsync(request, BodyHandlers.ofByteArray());
    }

    private void send(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(stack.elasticsearch().url() + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        http.send(request, BodyHandlers.discarding());
    }

    /** Reads the time and the processor times. */
    Throughput.Reading read() {
        return new Throughput.Reading(
                System.nanoTime(),
                ProcessorTime.of(worker.pid()),
                ProcessorTime.of(stack.elasticsearch().pid()));
    }

    @Override
    public void close() {
        stack.close();
    }
}
