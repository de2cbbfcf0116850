package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.sink.ErrorTolerance;
import java.util.Optional;

/** The texts for a sink that tolerates invalid records although it has no dead letter queue to keep them. */
public final class DroppedRecords {
    /** The remedy for records that a sink has rejected while it had no queue. */
    public static final String WAY_BACK = "to get dropped records back while their topic has them, correct the cause"
            + " and replay as docs/runbook/replay.md#get-dropped-records-back says";

    private DroppedRecords() {}

    /** Returns the finding and its remedies if the sink drops its invalid records. */
    public static Optional<String> warning(Connector sink) {
        return ErrorTolerance.drops(sink.config())
                ? Optional.of("invalid records are dropped, because errors.tolerance is all and there is no dead letter"
                        + " queue. To keep them, set " + ErrorTolerance.NEW_QUEUE + "; " + WAY_BACK)
                : Optional.empty();
    }
}
