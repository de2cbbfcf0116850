package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import org.apache.hc.core5.http.nio.DataStreamChannel;

/**
 * Writes a body as fast as the connection accepts it. The body must be in memory, so that its publisher responds
 * immediately.
 */
final class BodyWriter implements Flow.Subscriber<ByteBuffer> {
    private long remaining;
    private Flow.Subscription parts;
    private ByteBuffer part = ByteBuffer.allocate(0);

    void begin(BodyPublisher body) {
        remaining = body.contentLength();
        body.subscribe(this);
    }

    long remaining() {
        return remaining;
    }

    /** Returns whether the channel has taken all of the body. */
    boolean writeTo(DataStreamChannel channel) throws IOException {
        while (remaining > 0) {
            if (!part.hasRemaining()) {
                parts.request(1);
            }
            int written = channel.write(part);
            if (written == 0) {
                return false;
            }
            remaining -= written;
        }
        return true;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        parts = subscription;
    }

    @Override
    public void onNext(ByteBuffer next) {
        part = next;
    }

    @Override
    public void onError(Throwable failure) {
        throw new IllegalStateException("reading from memory does not fail", failure);
    }

    @Override
    public void onComplete() {}
}
