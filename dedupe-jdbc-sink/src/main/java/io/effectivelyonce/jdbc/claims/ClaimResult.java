package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.sink.event.EventId;
import java.util.Optional;
import java.util.Set;

/** Which ids of a transaction were claimed. {@link #isNew} is called once for each event, in order. */
public final class ClaimResult {
    /** For transactions without claims. */
    public static final ClaimResult NOTHING = new ClaimResult(Optional.of(Set.of()), Set.of());

    private final Optional<Set<EventId>> fresh;
    private final Set<EventId> expired;

    /**
     * @param fresh the new ids, which were claimed; empty if all are new and each belongs to one event
     * @param expired ids that are too old and have no claim: whether they are new is unknown
     */
    ClaimResult(Optional<Set<EventId>> fresh, Set<EventId> expired) {
        this.fresh = fresh;
        this.expired = expired;
    }

    public boolean isExpired(EventId id) {
        return expired.contains(id);
    }

    /** Whether the id was claimed for the current event. Of several events with a new id, only the first one gets true. */
    public boolean isNew(EventId id) {
        return fresh.isEmpty() || fresh.get().remove(id);
    }

    /** How many ids were claimed without an event that called {@link #isNew} for them. */
    public int unmatched() {
        return fresh.map(Set::size).orElse(0);
    }
}
