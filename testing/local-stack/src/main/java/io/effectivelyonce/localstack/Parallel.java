package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.server.ManagedServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs an operation on several servers in parallel. */
final class Parallel {
    private Parallel() {}

    /**
     * Returns when the operation has ended for all servers. Throws the first failure, with the others as suppressed
     * exceptions.
     */
    static void run(Stream<? extends ManagedServer> parts, Consumer<ManagedServer> work) {
        List<CompletableFuture<Void>> all = parts.map(
                        part -> CompletableFuture.runAsync(() -> work.accept(part), task -> thread(part, task)))
                .toList();
        RuntimeException failure = null;
        for (CompletableFuture<Void> each : all) {
            try {
                each.join();
            } catch (CompletionException e) {
                RuntimeException cause = e.getCause() instanceof RuntimeException own ? own : e;
                if (failure == null) {
                    failure = cause;
                } else {
                    failure.addSuppressed(cause);
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static void thread(ManagedServer part, Runnable task) {
        Thread thread = new Thread(task, "local-stack-" + part.name());
        thread.setDaemon(true);
        thread.start();
    }
}
