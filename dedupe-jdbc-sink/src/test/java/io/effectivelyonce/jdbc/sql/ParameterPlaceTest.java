package io.effectivelyonce.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.IdentifierSyntax;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the tokens around a parameter say about it. */
class ParameterPlaceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | (id, sku) in (:p)
            true  | (id, sku) not in ((select 1, 2), :p)
            false | (id, sku) in ((1, :p))
            false | (id, sku) in (select id, :p)
            false | (id, sku, qty) not in (select id, :p, 0 from ledger)
            """)
    void recognisesListOfRows(boolean standsForRows, String condition) {
        ParsedSql sql = ParsedSql.parse("delete from products where " + condition, IdentifierSyntax.MYSQL);

        assertThat(new ParameterPlace(sql, 0).standsForRows()).isEqualTo(standsForRows);
    }
}
