package io.effectivelyonce.httpcommon;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Keeps the received part of a response: the status line, the headers and the beginning of the body. A body that is longer than the limit
 * or that breaks off is marked as incomplete.
 */
final class PartialResponse implements BodyHandler<byte[]>, BodySubscriber<byte[]> {
    private final int maxBytes;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private final CompletableFuture<byte[]> ended = new CompletableFuture<>();
    private boolean complete;
    private ResponseInfo head;
    private Flow.Subscription subscription;

    PartialResponse(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public synchronized BodySubscriber<byte[]> apply(ResponseInfo received) {
        head = received;
        return this;
    }

    /** The received part of the response, or {@code otherwise} if nothing was received. */
    synchronized HttpResult orElse(HttpResult otherwise) {
        return head == null
                ? otherwise
                : new HttpResult.Response(head.statusCode(), head.headers(), body.toByteArray(), complete);
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return ended;
    }

    @Override
    public void onSubscribe(Flow.Subscription newSubscription) {
        subscription = newSubscription;
        newSubscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            if (!take(buffer)) {
                subscription.cancel();
                end();
                return;
            }
        }
    }

    /** Returns whether the whole buffer fitted. */
    private synchronized boolean take(ByteBuffer buffer) {
        byte[] taken = new byte[Math.min(buffer.remaining(), maxBytes - body.size())];
        buffer.get(taken);
        body.writeBytes(taken);
        return !buffer.hasRemaining();
    }

    @Override
    public void onError(Throwable broken) {
        end();
    }

    @Override
    public void onComplete() {
        synchronized (this) {
            complete = !ended.isDone();
        }
        end();
    }

    private void end() {
        byte[] all;
        synchronized (this) {
            all = body.toByteArray();
        }
        ended.complete(all);
    }
}
