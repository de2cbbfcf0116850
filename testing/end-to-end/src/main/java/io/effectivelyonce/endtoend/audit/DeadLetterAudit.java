package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Audits the dead letter queues. They must contain every invalid record and no other. A record may occur more than
 * once, because an invalid record is rejected at each delivery.
 */
public final class DeadLetterAudit {
    private static final String WHERE = "dead letter queues";

    private DeadLetterAudit() {}

    /** A dead letter: the record's key, and its dead letter queue, partition and offset. */
    public record Letter(String key, String place) {}

    /** Compares the dead letters with the keys of all invalid records. */
    public static AuditResult audit(Set<String> poison, Collection<Letter> letters) {
        List<Violation> violations = new ArrayList<>();
        Set<String> rejected = new HashSet<>();
        for (Letter letter : letters) {
            if (rejected.add(letter.key()) && !poison.contains(letter.key())) {
                violations.add(
                        new Violation(ViolationKind.WRONGLY_REJECTED, WHERE, letter.key() + " at " + letter.place()));
            }
        }
        poison.stream()
                .filter(key -> !rejected.contains(key))
                .forEach(key -> violations.add(new Violation(ViolationKind.LOST, WHERE, key)));
        return new AuditResult(WHERE, poison.size(), rejected.size(), violations);
    }
}
