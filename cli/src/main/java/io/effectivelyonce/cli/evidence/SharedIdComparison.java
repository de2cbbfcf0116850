package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.output.Texts;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Compares the records that share one claim. The first record that can have made the claim counts as applied, and the others as dropped. */
final class SharedIdComparison {
    /** Only this many event ids are remembered, so records that are further apart are not compared. */
    private static final int REMEMBERED = 100_000;

    /** Two records are equal if either hash is: producers may format a value differently, and a transform may add the offset to it. */
    private record Content(int written, int converted) {}

    private final Map<String, Content> contents = new LinkedHashMap<>();

    /** A record that was rejected or skipped may owe its claim to a later record, so it must be compared after all other records. */
    static boolean comesLast(RecordEvidence record) {
        List<Decision> own = record.decisions().stream()
                .filter(each -> each.position().equals(Optional.of(record.position())))
                .toList();
        return record.isClaimed()
                && (record.rejection().isPresent() || !own.isEmpty())
                && own.stream().noneMatch(each -> each.kind().writes());
    }

    /** Adds to the record's evidence whether an earlier record has its id, and whether that record has the same value. */
    void compare(RecordEvidence record) {
        if (!record.isClaimed()) {
            return;
        }
        if (contents.size() == REMEMBERED) {
            contents.remove(contents.keySet().iterator().next());
        }
        int written =
                Objects.hash(Arrays.hashCode(record.corrected().value()), Texts.header(record.raw(), "eventType"));
        int converted = record.inspected().content();
        Content first = contents.putIfAbsent(record.id().orElseThrow(), new Content(written, converted));
        if (first == null) {
            return;
        }
        if (first.written() == written || first.converted() == converted) {
            record.context().bySharedId = Judgement.is(RecordState.DUPLICATE, "");
        } else if (comesLast(record)) {
            record.context().bySharedId = Judgement.is(
                    RecordState.SUPERSEDED, "it had no effect, and was sent again under its id with another value");
        } else {
            record.context().bySharedId = Judgement.is(
                    RecordState.CONFLICTING,
                    "it was dropped as a duplicate, but an earlier record with its id has another value");
        }
    }
}
