package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.verify.Tally.Grade;
import java.util.List;

/** The result of a run of {@code verify}, which determines its last line and its exit code. */
enum RunVerdict {
    /** Nothing is wrong, and nothing was left out. */
    COMPLETE,
    /** Nothing is wrong in what was checked, and the report lists what was left out. */
    PARTIAL,
    /** Something is wrong or unknown, or a part that had to be checked couldn't be. */
    NEEDS_ATTENTION,
    /** Nothing is wrong, but nothing was found to be correct either. */
    NOTHING_CHECKED;

    /**
     * @param checkedTooLittle whether a part that had to be checked was empty or {@linkplain #lacksEvidence lacks
     *     evidence}
     * @param listsOmissions whether the report names anything as left out
     */
    static RunVerdict of(List<Tally> all, boolean checkedTooLittle, boolean listsOmissions) {
        if (all.stream().anyMatch(Tally::needsAttention)) {
            return NEEDS_ATTENTION;
        }
        if (checkedTooLittle) {
            return Tally.sum(all, Grade.CORRECT) > 0 ? NEEDS_ATTENTION : NOTHING_CHECKED;
        }
        return listsOmissions ? PARTIAL : COMPLETE;
    }

    /**
     * Returns whether a part of the pipeline had something to check, and none of it could be checked.
     *
     * @param part the tallies of the part's connectors, or of a table that is compared by itself
     * @param tables the tables that those connectors copy, which decide only if the connectors have counted nothing
     */
    static boolean lacksEvidence(List<Tally> part, List<Tally> tables) {
        if (Tally.sum(part, Grade.values()) == 0) {
            return !tables.isEmpty() && tables.stream().allMatch(Tally::isWhollyLeftOut);
        }
        return Tally.sum(part, Grade.CORRECT, Grade.WRONG) == 0 && Tally.sum(part, Grade.UNCHECKABLE) > 0;
    }

    boolean isSuccess() {
        return this == COMPLETE || this == PARTIAL;
    }

    String text(String ifComplete) {
        return switch (this) {
            case COMPLETE -> ifComplete;
            case PARTIAL -> "No problems were found.";
            case NEEDS_ATTENTION -> "This needs attention.";
            case NOTHING_CHECKED -> "Nothing was checked.";
        };
    }
}
