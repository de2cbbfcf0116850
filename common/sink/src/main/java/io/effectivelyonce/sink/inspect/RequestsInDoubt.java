package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.List;

/**
 * The HTTP requests or emails in a delivery table that are in doubt: the service may or may not have processed them.
 */
public interface RequestsInDoubt {
    record Request(String eventId, int attempt, Instant since) {}

    /** Returns the requests in doubt, the oldest first. */
    List<Request> list();

    /** Returns the body as it was sent, or an empty text if it is no longer stored. */
    String bodyOf(Request request);

    /** Records whether the service carried out the request. Returns false if that attempt is no longer in doubt. */
    boolean decide(Request request, boolean done);
}
