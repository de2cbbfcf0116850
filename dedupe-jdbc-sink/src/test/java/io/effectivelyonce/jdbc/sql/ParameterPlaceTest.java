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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | :p / 100
            true  | (qty + :p) / 2
            true  | 100 / (qty + :p)
            true  | 1.5 + 100 / :p
            true  | (:p / 100)::numeric
            true  | cast(:p / 100 as numeric) / 2.0
            true  | cast(qty + :p as bigint) / 2
            true  | round(qty + :p) / 2
            true  | case when 10 / :p > 1 then 1 end
            false | (qty + :p) / 2.0
            false | 100.0 / (qty + :p)
            false | (qty + :p)::numeric / (id + 1)
            false | cast(qty + :p as decimal(12, 2)) / id
            false | round(price, :p) / 3
            false | (select price from products order by id limit :p) / 3
            false | price / case when :p > 0 then 3 else 1 end
            """)
    void recognisesDivisionThatCanCutFraction(boolean isInDivision, String value) {
        ParsedSql sql = ParsedSql.parse("update products set price = " + value, IdentifierSyntax.POSTGRES);

        assertThat(new ParameterPlace(sql, 0).isInDivision()).isEqualTo(isInDivision);
    }
}
