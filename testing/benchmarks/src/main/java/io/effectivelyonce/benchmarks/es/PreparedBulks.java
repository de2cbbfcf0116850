package io.effectivelyonce.benchmarks.es;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;

/**
 * The upper limit: sends requests that were prepared before the measurement, several at a time, without Kafka.
 *
 * @param which selects the documents to write by their numbers
 */
record PreparedBulks(String name, int documents, int batch, int inFlight, long version, IntPredicate which)
        implements Candidate {
    @Override
    public Throughput run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.clear();
        return write(environment);
    }

    Throughput write(BenchmarkEnvironment environment) throws InterruptedException {
        List<byte[]> bulks = bulks();
        Semaphore permits = new Semaphore(inFlight);
        List<CompletableFuture<HttpResponse<byte[]>>> responses = new ArrayList<>();
        Throughput.Reading start = environment.read();
        for (byte[] bulk : bulks) {
            permits.acquire();
            responses.add(environment.bulk(bulk).whenComplete((response, failure) -> permits.release()));
        }
        for (CompletableFuture<HttpResponse<byte[]>> response : responses) {
            if (response.join().statusCode() != 200) {
                throw new IllegalStateException(
                        name + ": status " + response.join().statusCode());
            }
        }
        return start.to(environment.read(), documents);
    }

    private List<byte[]> bulks() {
        List<byte[]> bulks = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        int inBulk = 0;
        for (int i = 0; i < documents; i++) {
            if (which.test(i)) {
                lines.append(Products.lines(i, version));
                inBulk++;
            }
            if (inBulk > 0 && (inBulk == batch || i == documents - 1)) {
                bulks.add(lines.toString().getBytes(StandardCharsets.UTF_8));
                lines.setLength(0);
                inBulk = 0;
            }
        }
        return bulks;
    }
}
