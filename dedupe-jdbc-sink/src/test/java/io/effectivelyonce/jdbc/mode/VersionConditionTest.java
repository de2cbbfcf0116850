package io.effectivelyonce.jdbc.mode;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionConditionTest {
    private static final String INSERT = "insert into t (id, a, version) values (:id, :a, :v) ";
    private static final String UPSERT =
            INSERT + "on conflict (id) do update set a = excluded.a, version = excluded.version";
    private static final String UPDATE = "update t set a = :a, version = :v where id = :id and ";

    @Test
    void findsKeyAndVersion() {
        assertThat(condition(UPSERT + " where t.version < excluded.version"))
                .contains(new VersionCondition(List.of(0), 2));
        assertThat(condition(UPDATE + ":v > version")).contains(new VersionCondition(List.of(2), 1));
        assertThat(condition(INSERT + "on duplicate key update a = if(values(version) > version, values(a), a),"
                        + " version = greatest(version, values(version))"))
                .contains(new VersionCondition(List.of(0), 2));
        assertThat(condition(INSERT
                        + "as new on duplicate key update a = case when new.version > version then new.a else a end,"
                        + " version = greatest(version, new.version)"))
                .contains(new VersionCondition(List.of(0), 2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                INSERT,
                UPSERT,
                UPSERT + " where t.version <= excluded.version",
                UPDATE + "version < :v and a = 'open'",
                UPDATE + "version < :v or true",
                "update t set a = :a, score = :v where id = :id and score < :v"
            })
    void ignoresStatementsThatAllowEqualValues(String sql) {
        assertThat(condition(sql)).isEmpty();
    }

    private static Optional<VersionCondition> condition(String sql) {
        IdentifierSyntax syntax = sql.contains("duplicate") ? IdentifierSyntax.MYSQL : IdentifierSyntax.POSTGRES;
        return VersionCondition.of(
                TableStatement.find(ParsedSql.parse(sql, syntax)).orElseThrow());
    }
}
