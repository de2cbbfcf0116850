package io.effectivelyonce.http.simulation;

import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpResult;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A task's connections to a simulated receiver. The last part of a request's path is its event id. */
final class SimulatedSender implements AsyncSender {
    record Request(String task, String method, String event, Optional<String> key, String body) {}

    private final String task;
    private final BiConsumer<Request, Consumer<HttpResult>> receiver;
    private final List<CompletableFuture<HttpResult>> results = new ArrayList<>();
    private boolean closed;

    /** @param receiver gets each request, and what takes its result */
    SimulatedSender(String task, BiConsumer<Request, Consumer<HttpResult>> receiver) {
        this.task = task;
        this.receiver = receiver;
    }

    @Override
    public HttpRequest.Builder newRequest(URI uri) {
        return HttpRequest.newBuilder(uri);
    }

    @Override
    public CompletableFuture<HttpResult> sendAsync(HttpRequest request, long maxResponseBytes) {
        throw new AssertionError("no token is needed");
    }

    @Override
    public CompletableFuture<HttpResult> sendForStatus(HttpRequest request, int bodyBytes) {
        if (closed) {
            return CompletableFuture.completedFuture(
                    new HttpResult.NoResponse(HttpResult.Failure.NOT_CONNECTED, "given up"));
        }
        CompletableFuture<HttpResult> result = new CompletableFuture<>();
        results.removeIf(CompletableFuture::isDone);
        results.add(result);
        String path = request.uri().getPath();
        receiver.accept(
                new Request(
                        task,
                        request.method(),
                        path.substring(path.lastIndexOf('/') + 1),
                        request.headers().firstValue(Receiver.KEY_HEADER),
                        request.bodyPublisher().map(SimulatedSender::text).orElse("")),
                result::complete);
        return result;
    }

    /** The JDK's publishers of arrays deliver on the caller's thread. */
    private static String text(HttpRequest.BodyPublisher body) {
        HttpResponse.BodySubscriber<String> text = HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8);
        body.subscribe(new Flow.Subscriber<ByteBuffer>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                text.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer bytes) {
                text.onNext(List.of(bytes));
            }

            @Override
            public void onError(Throwable error) {
                text.onError(error);
            }

            @Override
            public void onComplete() {
                text.onComplete();
            }
        });
        return text.getBody().toCompletableFuture().join();
    }

    @Override
    public void closeIdle(Duration longerThan) {
        // There are no connections.
    }

    /** The receiver goes on with the requests that it has. */
    @Override
    public void close() {
        closed = true;
        results.forEach(result -> result.complete(new HttpResult.NoResponse(HttpResult.Failure.TOO_LATE, "given up")));
    }
}
