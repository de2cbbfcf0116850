package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Reports the blocked keys that await a repair. Their rows reveal them even if the DLQ has lost their dead letters. */
final class HeldKeys {
    private static final String RETENTION = "dedupe.retention.ms";

    private HeldKeys() {}

    static Optional<Notice> of(Sink sink) {
        Holds holds = Holds.of(sink);
        return holds.keys().stream()
                .map(holds::first)
                .min(Comparator.comparing(HeldRecord::heldAt))
                .map(oldest -> new Notice(Notice.Kind.HELD, describe(sink, holds, oldest), /* urgent= */ true));
    }

    private static String describe(Sink sink, Holds holds, HeldRecord oldest) {
        int keys = holds.keys().size();
        long retention = sink.settings().number(RETENTION);
        String expiry = retention < 0
                ? ""
                : ". A blocking or waiting record leaves the deduplication window "
                        + Notice.roughly(Duration.ofMillis(retention)) + " after its event (" + RETENTION
                        + "), so repair it before then";
        return "blocked keys: " + keys + ", with " + holds.all().size() + " records. The oldest block began "
                + Notice.roughly(Duration.between(oldest.heldAt(), Instant.now())) + " ago at "
                + Holds.positionOf(oldest) + ", with " + (holds.of(oldest.key()).size() - 1) + " behind it" + expiry
                + "; see: " + PrintedCommand.of("dead-letters list", sink.name());
    }
}
