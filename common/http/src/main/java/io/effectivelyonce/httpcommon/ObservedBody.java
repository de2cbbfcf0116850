package io.effectivelyonce.httpcommon;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A request body that detects when the client begins to write the request. Until then the server has received nothing, so the request can
 * still be cancelled reliably.
 */
final class ObservedBody implements BodyPublisher {
    private enum State {
        WAITING,
        BEGUN,
        GIVEN_UP
    }

    private final BodyPublisher body;
    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

    ObservedBody(BodyPublisher body) {
        this.body = body;
    }

    /** The same request with this body. */
    HttpRequest in(HttpRequest request) {
        return HttpRequest.newBuilder(request, (name, value) -> true)
                .method(request.method(), this)
                .build();
    }

    /** Called by the client when it has a connection, before it writes the headers. */
    @Override
    public long contentLength() {
        begin();
        return body.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        begin();
        body.subscribe(subscriber);
    }

    private void begin() {
        if (!state.compareAndSet(State.WAITING, State.BEGUN) && state.get() == State.GIVEN_UP) {
            throw new IllegalStateException("given up");
        }
    }

    /** Cancels the request if nothing of it has been written. Returns whether that is so. */
    boolean giveUp() {
        return state.compareAndSet(State.WAITING, State.GIVEN_UP) || state.get() == State.GIVEN_UP;
    }
}
