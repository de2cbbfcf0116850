package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.List;

/** The requests that a service may have carried out or not. */
public interface RequestsInDoubt {
    /** A request, with its body as it was sent. */
    record Request(String eventId, int attempt, Instant since, String body) {}

    /** The oldest first. */
    List<Request> list();

    /** Records whether the service has carried it out. Returns false if that attempt is no longer in doubt. */
    boolean decide(Request request, boolean done);
}
