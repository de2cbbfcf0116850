package io.effectivelyonce.endtoend.audit;

/** A broken guarantee: its kind, the table, index or topic, and the affected row, record or document. */
public record Violation(ViolationKind kind, String where, String what) {
    @Override
    public String toString() {
        return where + ": " + kind.label() + ": " + what;
    }
}
