package io.effectivelyonce.source.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlFragmentTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            a = 1 AND b = 'x and ''y'' -- ;'            | 2
            a = 1 and b = 2 or c = 3                    | 1
            a between 1 and 2 and (b or c) and "and"    | 3
            case when a and b then 1 end = 1 and c      | 2
            """)
    void aConditionIsSplitOnlyAtItsOutermostAnds(String text, int parts) {
        assertThat(SqlFragment.parse(text).conjuncts()).hasSize(parts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = 1; b",
                "a = 1 -- x",
                "a /* x */",
                "a = 1 # x",
                "a = ?",
                "a = 'x",
                "(a",
                "a) or (b",
                "a = 'x\\''",
                "a = $$x$$"
            })
    void textThatCouldChangeTheStatementAroundItIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> SqlFragment.parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            status = 'new'::"Status"    | false | true
            STATUS in (1, -2)           | true  | true
            `status` is null            | true  | true
            status <> 'status'          | false | true
            status = now()              | false | false
            status = current_date       | false | false
            """)
    void aPartTellsWhetherAnIndexCanHaveIt(String text, boolean fixed, boolean constant) {
        assertThat(SqlFragment.parse(text).fixes("status")).isEqualTo(fixed);
        assertThat(SqlFragment.parse(text).dependsOnlyOn(List.of("status"))).isEqualTo(constant);
    }

    @Test
    void assignmentsNameTheirColumns() {
        assertThat(SqlFragment.parse("a = coalesce(b, 'c, d'), \"E\" = array[f, g]")
                        .assignedColumns())
                .containsExactly("a", "\"E\"");
    }
}
