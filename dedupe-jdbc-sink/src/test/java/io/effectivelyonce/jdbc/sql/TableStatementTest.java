package io.effectivelyonce.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableStatementTest {
    private static Optional<TableStatement> of(String sql) {
        return TableStatement.find(parse(sql));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES (:a), (:b)",
                "INSERT INTO t VALUES (:a) RETURNING a",
                "INSERT INTO t (a[1]) VALUES (:a)",
                "INSERT INTO t OVERRIDING SYSTEM VALUE VALUES (:a)",
                "INSERT INTO t SELECT :a",
                "INSERT INTO t DEFAULT VALUES",
                "INSERT INTO t VALUES ((TABLE u))",
                "INSERT INTO t VALUES (:a) LIMIT 0",
                "INSERT INTO t VALUES (:a",
                "INSERT INTO",
                "WITH x AS (DELETE FROM u) INSERT INTO t VALUES (:a)",
                "UPDATE t SET (a, b) = (:a, :b)",
                "UPDATE t SET a = u.a FROM u",
                "UPDATE ONLY t SET a = 1",
                "UPDATE t SET a = (select 1)",
                "DELETE FROM t USING u",
                "CALL p(:a)"
            })
    void otherFormsAreRefused(String sql) {
        assertThat(of(sql)).isEmpty();
    }

    @Test
    void anAssignmentToAListOfColumnsIsNamedAsTheReason() {
        assertThatThrownBy(() -> TableStatement.of(parse("UPDATE t SET (a, b) = (:a, :b)")))
                .hasMessageContaining("it assigns a list of columns");
    }

    @Test
    void commentsLiteralsAndQuotedNamesAreNoSyntax() {
        TableStatement statement =
                of("insert /* select */ into app.\"T t\" AS x (A, \"b\"\"b\") values (f(:a, ')'), $$,select$$) -- returning\n"
                                + " on conflict (a) do update set \"b\"\"b\" = x.a is distinct from 1 where x.j ? 'k';")
                        .orElseThrow();

        assertThat(statement.table()).isEqualTo("app.\"T t\"");
        assertThat(statement.alias()).isEqualTo("x");
        assertThat(statement.insert().orElseThrow().columns()).containsExactly("a", "b\"b");
        assertThat(statement.insert().orElseThrow().values()).hasSize(2);
        assertThat(statement.assignments()).containsOnlyKeys("b\"b");
        assertThat(statement.condition().driverText(Map.of())).isEqualTo(" x.j ?? 'k'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a = :a AND :b::int = t.b|{a=0, b=1}",
                "a = :a AND (b = :b OR c)|{a=0}",
                "a = :a AND b OR c|{}",
                "a >= :a AND b != :b AND NOT c = :c|{}",
                "a = :a + 1 AND b = :b IS NULL|{}",
                "c BETWEEN 1 AND a = :a|{}",
                "CASE WHEN c AND a = :a AND d THEN e ELSE f END|{}"
            })
    void onlyAnEqualityThatEveryRowFulfilsNamesRows(String condition, String expected) {
        assertThat(new TreeMap<>(
                        of("DELETE FROM t WHERE " + condition).orElseThrow().equalities()))
                .hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "n + :a,true",
        "t.n - 1,true",
        "n + -(:a::bigint),true",
        "m + :a,false",
        "n + :a * 2,false",
        "n + (:a) * (:b),false",
        "n + :a::numeric(3),false",
        "2 * n + :a,false",
        ":a - n,false",
        "n,false"
    })
    void anIncrementAddsOneOperandToItsOwnColumn(String value, boolean adds) {
        assertThat(of("UPDATE t SET n = " + value).orElseThrow().increment("n").isPresent())
                .isEqualTo(adds);
    }

    private static ParsedSql parse(String sql) {
        return ParsedSql.parse(sql, IdentifierSyntax.POSTGRES);
    }
}
