package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the dismissal that wrote an event's claim, in which case the claim doesn't mean that the event was applied. How
 * a claim is matched depends on the dismissal:
 *
 * <ul>
 *   <li>A finished dismissal has stored the exact time of its claim.
 *   <li>An interrupted dismissal may have written its claim up to {@link #MAX_DISMISSAL_TIME} after its decision.
 *   <li>A finished dismissal from version 0.2.0 {@code lacksDetails}, and has only the time of its decision. If that is
 *       12:00:00, a claim certainly belongs to it up to 12:00:02, and possibly up to 12:01:00.
 * </ul>
 */
final class ClaimDismissal {
    /** The database's clock may differ this much from the clock of the operator who dismissed a record. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final Duration SAME_MOMENT = Duration.ofSeconds(2);
    private static final Duration MAX_DISMISSAL_TIME = CLOCK_SKEW.multipliedBy(10);

    private ClaimDismissal() {}

    static Optional<Decision> certain(RecordEvidence record) {
        // Once the record has expired, a dismissal without an event ID may be about another event.
        return find(record, SAME_MOMENT)
                .filter(dismissal -> record.readState() != ReadState.EXPIRED || !dismissal.lacksDetails());
    }

    static Optional<Decision> possible(RecordEvidence record) {
        return find(record, CLOCK_SKEW);
    }

    private static Optional<Decision> find(RecordEvidence record, Duration toleranceWithoutDetails) {
        return Stream.concat(record.interruptedDismissal().stream(), record.dismissal().stream())
                .filter(dismissal -> record.isClaimed() && matchesClaim(dismissal, record, toleranceWithoutDetails))
                .findFirst();
    }

    private static boolean matchesClaim(Decision dismissal, RecordEvidence record, Duration toleranceWithoutDetails) {
        if (!dismissal.lacksDetails() && !dismissal.consumerName().equals(record.consumerName())) {
            return false;
        }
        Optional<Instant> timeOfClaim = record.target().at();
        if (dismissal.finished() && !dismissal.lacksDetails()) {
            return dismissal.claimedAt().equals(timeOfClaim);
        }
        Instant latest = dismissal.at().plus(dismissal.finished() ? toleranceWithoutDetails : MAX_DISMISSAL_TIME);
        return timeOfClaim.filter(latest::isBefore).isEmpty();
    }
}
