package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RecordEvidence.Context;
import io.effectivelyonce.cli.output.Texts;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Tells apart the records that share one claim. The first that can have made the claim is the applied one; the others are compared with it. */
final class SharedIdComparison {
    /** A record that follows its event by more records than this is not compared with it. */
    private static final int REMEMBERED = 100_000;

    /** Two hashes, of which one is enough: producers may spell a value differently, and a transform may add the record's offset to it. */
    private record Content(int written, int converted) {}

    private final Map<String, Content> contents = new LinkedHashMap<>();

    /** A record that was rejected or skipped may owe its claim to a later one, so it must be compared after all others. */
    static boolean comesLast(Assessment record) {
        RecordEvidence facts = record.facts();
        List<Decision> own = facts.decisions().stream()
                .filter(each -> each.position().equals(Optional.of(record.position())))
                .toList();
        return record.isClaimed()
                && (facts.rejection().isPresent() || !own.isEmpty())
                && own.stream().noneMatch(each -> each.kind().writes());
    }

    Assessment compare(Assessment record) {
        if (!record.isClaimed()) {
            return record;
        }
        if (contents.size() == REMEMBERED) {
            contents.remove(contents.keySet().iterator().next());
        }
        int written = Objects.hash(
                Arrays.hashCode(record.corrected().value()),
                Texts.header(record.event().raw(), "eventType"));
        Content first = contents.putIfAbsent(
                record.id().orElseThrow(), new Content(written, record.event().content()));
        if (first == null) {
            return record;
        }
        Context differing = comesLast(record) ? Context.REPAIRED_BY_OTHER : Context.DIFFERS_FROM_OTHER;
        return record.with(
                first.written() == written
                                || first.converted() == record.event().content()
                        ? Context.REPEATS_OTHER
                        : differing);
    }
}
