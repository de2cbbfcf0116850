package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import java.time.Duration;
import java.util.Optional;

/**
 * Defines how a sink responds if its stored offsets may belong to another topic of the same name. The response depends
 * on whether, and by which IDs or versions, the sink deduplicates its writes.
 *
 * @param seeksBeginning whether the consumer continues at the oldest record if it seeks to an offset that has expired,
 *     which it does only if {@code auto.offset.reset} is earliest
 * @param retention how long claims are kept; empty if they don't expire
 */
public record CheckpointPolicy(Response response, boolean seeksBeginning, Optional<Duration> retention) {

    /** The policy of a sink that stores no checkpoints. */
    public static final CheckpointPolicy NONE = new CheckpointPolicy(Response.NONE, false, Optional.empty());

    public enum Response {
        /** The sink has the producer's IDs or versions, so it may read records again. */
        READ_AGAIN,
        /** The sink's IDs or versions are offsets, so it would drop new events. */
        STOP,
        /** The sink neither drops records because of their offsets, nor may it read them again on a suspicion. */
        NONE
    }

    public static CheckpointPolicy of(JdbcSinkConfig config) {
        boolean claims = config.claims().isPresent();
        // The offsets of a dead letter queue are not part of any ID or version, and an operator chooses what to
        // redrive.
        if (config.offsets().isEmpty() || config.redrives() || !config.recognisesRepeats()) {
            return NONE;
        }
        boolean ofOffsets = (claims && config.eventId().isOfCoordinates()) || config.offsetsAreVersions();
        return new CheckpointPolicy(
                ofOffsets ? Response.STOP : Response.READ_AGAIN,
                config.offsets().get().resetsToEarliest(),
                config.claims().flatMap(ClaimsConfig::retention).flatMap(RetentionConfig::keep));
    }

    public boolean stops() {
        return response == Response.STOP;
    }

    public boolean readsAgain() {
        return response == Response.READ_AGAIN;
    }
}
