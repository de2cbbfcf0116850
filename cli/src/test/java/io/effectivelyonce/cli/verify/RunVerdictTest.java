package io.effectivelyonce.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.verify.Tally.Grade;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunVerdictTest {
    @ParameterizedTest
    @CsvSource({
        "CORRECT,     false, false, COMPLETE,        true",
        "CORRECT,     false, true,  PARTIAL,         true",
        "CORRECT,     true,  true,  NEEDS_ATTENTION, false",
        "WRONG,       false, false, NEEDS_ATTENTION, false",
        "UNKNOWN,     true,  true,  NEEDS_ATTENTION, false",
        "UNCHECKABLE, true,  true,  NOTHING_CHECKED, false"
    })
    void choosesVerdict(
            Grade grade, boolean checkedTooLittle, boolean listsOmissions, RunVerdict expected, boolean isSuccess) {
        RunVerdict verdict = RunVerdict.of(List.of(tally(grade)), checkedTooLittle, listsOmissions);

        assertThat(verdict).isEqualTo(expected);
        assertThat(verdict.isSuccess()).isEqualTo(isSuccess);
    }

    @Test
    void findsNoEvidenceIfNoRecordCouldBeChecked() {
        assertThat(RunVerdict.lacksEvidence(List.of(tally(Grade.UNCHECKABLE, Grade.PENDING)), List.of()))
                .isTrue();
        assertThat(RunVerdict.lacksEvidence(List.of(tally(Grade.UNCHECKABLE), tally(Grade.CORRECT)), List.of()))
                .isFalse();
        assertThat(RunVerdict.lacksEvidence(List.of(tally()), List.of())).isFalse();
    }

    @Test
    void letsTablesDecideOnlyWithoutRecords() {
        Tally leftOut = tally();
        leftOut.leaveOutAll("it has no key");

        assertThat(RunVerdict.lacksEvidence(List.of(tally()), List.of(leftOut))).isTrue();
        assertThat(RunVerdict.lacksEvidence(List.of(tally()), List.of(leftOut, tally())))
                .isFalse();
        assertThat(RunVerdict.lacksEvidence(List.of(tally(Grade.PENDING)), List.of(leftOut)))
                .isFalse();
    }

    private static Tally tally(Grade... grades) {
        Tally tally = new Tally("orders", "orders", 0, new MemoryLimit("the examples", ""), false);
        for (Grade grade : grades) {
            tally.add(grade, grade, 1);
        }
        return tally;
    }
}
