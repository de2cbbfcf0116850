package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Reads the body of a response into memory, up to a limit. */
final class LimitedBodySubscriber implements BodySubscriber<byte[]> {
    private final BodySubscriber<byte[]> body = BodySubscribers.ofByteArray();
    private final long maxBytes;
    private long bytes;
    private boolean exceeded;
    private Flow.Subscription subscription;

    LimitedBodySubscriber(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return body.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        this.subscription = subscription;
        body.onSubscribe(subscription);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        bytes += buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        if (exceeded) {
            return;
        }
        if (bytes > maxBytes) {
            exceeded = true;
            subscription.cancel();
            body.onError(new IOException("the response is longer than " + maxBytes + " bytes"));
        } else {
            body.onNext(buffers);
        }
    }

    @Override
    public void onError(Throwable why) {
        if (!exceeded) {
            body.onError(why);
        }
    }

    @Override
    public void onComplete() {
        if (!exceeded) {
            body.onComplete();
        }
    }
}
