package io.effectivelyonce.endtoend.audit;

/** What a run with faults has shown, from the best result to the worst. */
public enum Verdict {
    /** The guarantees were kept, although the faults had an effect. */
    HELD("Every guarantee held"),
    /**
     * The guarantees were kept, but a fault had no effect or a control came to no harm, so the run must be repeated.
     */
    INCONCLUSIVE("INCONCLUSIVE: every guarantee held, but a fault has missed"),
    /** A guarantee was broken. */
    BROKEN("BROKEN");

    private final String text;

    Verdict(String text) {
        this.text = text;
    }

    /** The words with which a run's last line begins. */
    public String text() {
        return text;
    }

    /** The worse of the two verdicts. */
    public Verdict and(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
