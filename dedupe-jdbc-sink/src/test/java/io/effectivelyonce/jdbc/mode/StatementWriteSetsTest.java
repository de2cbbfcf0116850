package io.effectivelyonce.jdbc.mode;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementWriteSetsTest {
    private static final String MYSQL_UPSERT =
            "insert into t (id, a, b, v) values (:id, :a, now(), :n) as new on duplicate key update ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | insert into t values (:id, :n)
            false | insert into t select :id, :n
            false | insert into t (id, n) values (:id, :n) on conflict do nothing
            false | insert into t (id, n) values (:id, :n) on conflict (id) do update set n = t.n + excluded.n
            false | update t set n = n - :n where id = :id
            false | update t set s = :id, n = :n where id = :id and n < :n
            false | insert into t (id, n) values (:id, :n) on conflict (id) do update set n = excluded.n where excluded.n >= t.n
            true  | insert into t (id, n) values (:id, :n) on conflict (id) do update set n = excluded.n
            true  | update t set n = :n where id = :id
            true  | update t set n = :n where id = :id or n < :n
            true  | update t set n = :n + 1 where id = :id
            true  | update t set n = :n where id = :id and n <> :n
            true  | update t set n = :n where id = :id and n > :n
            true  | update t set n = :n where id = :id and n <=> :n
            true  | delete from t where id = :id
            true  | call change(:id, :n)
            """)
    void anEventOverwritesUnlessItInsertsAddsOrComparesVersions(boolean overwrites, String sql) {
        assertThat(overwrites("postgresql", sql)).isEqualTo(overwrites);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = if(new.v > v, new.a, a), v = greatest(v, new.v)",
                "a = if(new.v > t.v, new.a, t.a), v = greatest(new.v, t.v)",
                "a = if(v < values(v), values(a), a), v = greatest(v, values(v))",
                "`a` = IF(VALUES(`v`) > `v`, VALUES(`a`), `a`), `v` = IF(VALUES(`v`) > `v`, VALUES(`v`), `v`)",
                "a = if(v < :n, concat(:a, ','), a), v = greatest(v, value(v))",
                "v = greatest(v, new.v), a = if(v <= new.v, new.a, a)",
                "a = case when new.v > v then new.a else a end, v = case when new.v > v then new.v else v end",
                "v = greatest(v, new.v)"
            })
    void acceptsGuardInEachAssignment(String assignments) {
        assertThat(overwrites("mariadb", MYSQL_UPSERT + assignments)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a column has no guard          | a = if(new.v > v, new.a, a), b = new.b, v = greatest(v, new.v)
            the version can fall           | a = if(new.v > v, new.a, a), v = new.v
            the version is not stored      | a = if(new.v > v, new.a, a)
            the version is a counter       | a = if(new.v > v, new.a, a), v = v + 1
            the version is the lowest      | a = if(new.v > v, new.a, a), v = least(v, new.v)
            the old version is ignored     | a = if(new.v > v, new.a, a), v = greatest(0, new.v)
            the version is changed further | a = if(new.v > v, new.a, a), v = greatest(v, new.v) - abs(1)
            another version is stored      | a = if(new.v > v, new.a, a), v = if(new.v > v, new.id, v)
            the older event wins           | a = if(new.v < v, new.a, a), v = greatest(v, new.v)
            the branches are swapped       | a = if(new.v > v, a, new.a), v = greatest(v, new.v)
            the older event clears it      | a = if(new.v > v, new.a, null), v = greatest(v, new.v)
            both branches are new          | a = if(new.v > v, new.a, new.a), v = greatest(v, new.v)
            the old value is changed       | a = if(new.v > v, new.a, a) + abs(new.a), v = greatest(v, new.v)
            any other version wins         | a = if(v <> new.v, new.a, a), v = greatest(v, new.v)
            the guard has an alternative   | a = if(v < new.v or new.a > 0, new.a, a), v = greatest(v, new.v)
            the guard is negated           | a = if(not new.v > v, new.a, a), v = greatest(v, new.v)
            another value is compared      | a = if(v < new.id, new.a, a), v = greatest(v, new.v)
            the version is the clock       | a = if(v < now(), new.a, a), v = greatest(v, now())
            the inserted one is the clock  | a = if(b < new.b, new.a, a), b = greatest(b, new.b)
            a second branch overwrites     | a = case when new.v > v then new.a when a > 0 then 0 else a end, v = greatest(v, new.v)
            """)
    void refusesIncompleteGuard(String fault, String assignments) {
        assertThat(overwrites("mariadb", MYSQL_UPSERT + assignments)).as(fault).isTrue();
    }

    private static boolean overwrites(String server, String sql) {
        try (SinkInspector<?> inspector = new JdbcInspector.Provider()
                .inspect(Map.of(
                        "name",
                        "sink",
                        "connection.url",
                        "jdbc:" + server + "://localhost/shop",
                        "statements",
                        "one",
                        "statements.one.sql",
                        sql))) {
            WriteSet reach = inspector
                    .writeSet(SinkRecords.event(0, SinkRecords.id(0), "Paid", Map.of("id", 1, "n", 2, "a", 3)))
                    .orElseThrow();

            return !reach.overwrites().isEmpty();
        }
    }
}
