package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.CodesPage;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import java.io.IOException;
import java.sql.SQLException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the table and the page that shows it. {@code -Ddocs.write} rewrites the page. */
class MySqlCodesTest {
    @Test
    void noNumberHasTwoRows() {
        assertThat(MySqlCodes.ROWS.stream().flatMap(row -> row.numbers().stream()))
                .doesNotHaveDuplicates();
    }

    @Test
    void anUnknownNumberRejectsNoRecordWhateverItsSqlState() {
        assertThat(SqlStateClassifier.causeOf(new SQLException("", "22000", 9999)))
                .isEqualTo(FailureCause.MISCONFIGURED);
    }

    @Test
    void thePageShowsTheRows() throws IOException {
        CodesPage.assertHasTable(
                "| number |",
                "| number | meaning | cause |\n| --- | --- | --- |\n"
                        + MySqlCodes.ROWS.stream()
                                .map(row -> CodesPage.line(
                                        row.numbers().stream()
                                                .sorted()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(", ")),
                                        row.description(),
                                        CodesPage.text(row.cause().kind())))
                                .collect(Collectors.joining()));
    }
}
