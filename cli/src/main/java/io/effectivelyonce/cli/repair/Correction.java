package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The value of {@code --value-file}, which replaces the value of one event, and the checks that it must pass. */
final class Correction {
    private final Sink sink;

    /** The name or the file by which the operator has given the sink. */
    private final String connector;

    final Path file;
    final byte[] value;

    Correction(RepairRequest request, Path file) {
        this.sink = request.sink();
        this.connector = request.connector();
        this.file = file;
        this.value = sink.records().valueIn(file);
    }

    void requireFormatOfTopic(Assessment original) {
        sink.records()
                .requireFormatOfTopic(
                        file.toString(), RecordPosition.withValue(original.raw(), value), /* mayFail= */ false);
    }

    /** Returns whether an earlier run has given the record this value. */
    boolean isStoredFor(Assessment record) {
        return isValue(record.evidence().correction());
    }

    boolean isValueOf(Decision decision) {
        return isValue(decision.value());
    }

    private boolean isValue(Optional<byte[]> stored) {
        return stored.filter(bytes -> Arrays.equals(bytes, value)).isPresent();
    }

    /** Returns the evidence for the record with this value. */
    Assessment applyTo(Assessment original) {
        return original.evidence().sink().withCorrection(original.evidence(), value);
    }

    Optional<String> whyIdDiffers(Assessment original, Assessment corrected) {
        return original.id()
                .filter(id -> corrected.evidence().invalid().isEmpty())
                .filter(id -> !original.id().equals(sink.records().id(corrected.recordToWrite())))
                .map(id -> "the corrected value must keep the event ID " + id
                        + ", or a replay could apply the event again");
    }

    static Optional<String> whyInvalid(Assessment corrected) {
        return corrected
                .evidence()
                .invalid()
                .map("nothing was changed, because the corrected record is invalid too: "::concat);
    }

    /** Not even --force lifts this refusal, because the sink would send the stored body for certain. */
    Optional<String> whyBodyIsStored(Assessment record) {
        return whyInDoubt(record, "the sink would send its stored body, and not the corrected one")
                .filter(why -> sink.deliveryKind() == DeliveryKind.REQUEST);
    }

    Optional<String> whyInDoubt(Assessment record, String consequence) {
        if (!record.evidence().hasAttemptWithoutResult()) {
            return Optional.empty();
        }
        return Optional.of("nothing was changed: the request of " + record.position()
                + " is in doubt, so " + consequence + ". Ask the service."
                + " Only if it hasn't processed the request, first run: "
                + PrintedCommand.of("unknown decide", connector, "not-done")
                        .with("--id", record.id().orElseThrow())
                        .with("--execute"));
    }

    Section effects(Assessment corrected) {
        Preview preview = new Preview(sink, /* showsValues= */ true);
        return Section.table("effects", preview.of(corrected.recordToWrite()).orElse(List.of()));
    }
}
