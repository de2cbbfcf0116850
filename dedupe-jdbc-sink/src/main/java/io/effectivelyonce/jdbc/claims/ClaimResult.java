package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.sink.event.EventId;
import java.util.Optional;
import java.util.Set;

/**
 * Says which event ids of a transaction were newly claimed. The caller must call {@link #isNew} once for each event, in
 * order.
 */
public final class ClaimResult {
    /** This is the result for a transaction that claims nothing. */
    public static final ClaimResult NOTHING = new ClaimResult(Optional.of(Set.of()), Set.of());

    private final Optional<Set<EventId>> fresh;
    private final Set<EventId> expired;

    /**
     * Creates a result.
     *
     * @param fresh the new ids, which were claimed; empty if all ids are new and each belongs to one event
     * @param expired the ids that are too old and have no claim, so that it is unknown whether they are new
     */
    ClaimResult(Optional<Set<EventId>> fresh, Set<EventId> expired) {
        this.fresh = fresh;
        this.expired = expired;
    }

    public boolean isExpired(EventId id) {
        return expired.contains(id);
    }

    /**
     * Returns whether the id was newly claimed for the current event. If several events have the same new id, only the
     * first gets true.
     */
    public boolean isNew(EventId id) {
        return fresh.isEmpty() || fresh.get().remove(id);
    }

    /** Returns how many ids the server reported as claimed although no event has passed them to {@link #isNew}. */
    public int unmatched() {
        return fresh.map(Set::size).orElse(0);
    }
}
