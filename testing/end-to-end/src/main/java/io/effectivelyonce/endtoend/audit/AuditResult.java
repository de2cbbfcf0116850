package io.effectivelyonce.endtoend.audit;

import java.util.List;

/**
 * The result of comparing one table, index or topic with its expected content.
 *
 * @param where the table, index or topic
 * @param expected the number of expected facts
 * @param found the number of facts that were found
 * @param violations the differences
 */
public record AuditResult(String where, long expected, long found, List<Violation> violations) {
    /** Keeps a copy of the violations. */
    public AuditResult {
        violations = List.copyOf(violations);
    }

    /** How many violations are of this kind. */
    public long count(ViolationKind kind) {
        return violations.stream().filter(each -> each.kind() == kind).count();
    }

    /** How many violations are neither {@code LOST} nor {@code DOUBLED}. */
    public long wrong() {
        return violations.size() - count(ViolationKind.LOST) - count(ViolationKind.DOUBLED);
    }
}
