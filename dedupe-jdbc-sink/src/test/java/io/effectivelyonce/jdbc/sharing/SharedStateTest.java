package io.effectivelyonce.jdbc.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.sharing.ReachedTable.Column;
import io.effectivelyonce.jdbc.sharing.SqlText.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table is {@code t (k, at default now(), day date, other)}, with the keys {@code (k)} and {@code (day, at)}. */
class SharedStateTest {

    private static List<SharedState> found(IdentifierSyntax syntax, String statement, String function) {
        ReachedTable table = new ReachedTable(
                "t",
                List.of(
                        new Column("k", false, Optional.empty()),
                        new Column("at", false, Optional.of(SqlText.of(Kind.DEFAULT, "", "t", "now(6)", syntax))),
                        new Column("day", true, Optional.empty()),
                        new Column("other", false, Optional.empty())),
                Set.of(Set.of("k"), Set.of("day", "at")));
        return SharedState.in(new Reach(
                syntax,
                List.of(
                        SqlText.of(Kind.STATEMENT, "s", "", statement, syntax),
                        SqlText.of(Kind.FUNCTION, "f", "f", "(a, b); " + function, syntax)),
                List.of(table),
                List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POSTGRES | update t set other = now() where k = ? and other < now()           |                                    | s compares
            POSTGRES | update t set (k, other) = (1, 'now') where other <> transaction_timestamp() |                           | s compares
            POSTGRES | insert into t (k) values (?) on conflict on constraint c do nothing |                                   | as t.at
            POSTGRES | insert into t values (?, default) on conflict (day, at) do nothing |                                    | as t.at
            POSTGRES | insert into t as x values (?, f()) on conflict do nothing          | select now()                       | as t.at
            POSTGRES | merge into t using u on t.at = now() when not matched then insert (k) values (1) |                      | s compares
            POSTGRES | select f(?, now()) | insert into t values (a, b) on conflict do nothing                                 | as t.at
            POSTGRES | select f(?, now()) | insert into t values ($1, $2) on conflict do nothing                               | as t.at
            POSTGRES | select f(b => now()) | insert into t values (a, b) on conflict do nothing                               | as t.at
            POSTGRES | select f() | begin select now() into v; insert into t values (1, v); exception when others then end     | as t.at
            POSTGRES | insert into t (k) values (?) | select max(at) from t                                                    | f compares or sorts
            POSTGRES | insert into t (k) values (?) | select distinct on (at) k from t                                         | f compares or sorts
            POSTGRES | select f() | begin notify changed; end                                                                  | f uses notify
            POSTGRES | select f() | begin execute format('SET LOCAL role %I', a); end                                          | f uses set local
            POSTGRES | select f() | begin set role r; end                                                                      | f uses set
            POSTGRES | select f() | declare c cursor for table t; begin open c; end                                            | cursor
            POSTGRES | select pg_catalog.pg_notify('c', ?) |                                                                   | s uses pg_notify()
            MYSQL    | update t set other = if(k > 1, now(3), other) where other < now(3) |                                    | s compares
            POSTGRES | select dblink_exec('other', ?) |                                                                        | s uses dblink_exec()
            MYSQL    | select f() | begin select trx_id into a from information_schema.innodb_trx; end                         | f uses innodb_trx
            MYSQL    | insert into t values (@@identity, ?) |                                                                  | s uses @@identity
            MYSQL    | call f(?) | begin set session time_zone = a; end                                                        | f uses set session
            MYSQL    | select ? into @x |                                                                                      | user variable
            MYSQL    | insert into t values (row_count(), ?) |                                                                 | row_count()
            """)
    void whatEventsWouldShareIsFound(IdentifierSyntax syntax, String statement, String function, String reason) {
        assertThat(found(syntax, statement, function))
                .anySatisfy(each -> assertThat(each.reason()).contains(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POSTGRES | insert into t (k) values (?) |
            POSTGRES | insert into t (k) values (?) on conflict (k) do update set other = now(), at = now() |
            POSTGRES | insert into t (k, at) values (?, ?) on conflict (day, at) do update set other = now() where t.at < excluded.at |
            POSTGRES | insert into t (at, day) values (date_trunc('hour', now()), now()) on conflict do nothing |
            POSTGRES | insert into t (k, at) values (?, clock_timestamp()) on conflict do nothing |
            POSTGRES | update t set other = now() where k = ? and (other is null or other < ?) and at > now() |
            POSTGRES | update t set other = case when k = 1 then now() when k = 2 then other end |
            POSTGRES | update t set notify = ?, k = 'pg_notify(' -- set_config( |
            POSTGRES | select f(?, now()) | insert into t values (a, b) on conflict (k) do update set at = b where t.k = a
            POSTGRES | select f() | begin insert into t values (1, now()) returning k into v; update t set k = v where k = v; end
            POSTGRES | select f() | begin insert into u values (1); insert into t values (currval('s'), null); end
            MYSQL    | insert into t values (?, now()) on duplicate key update k = k |
            MYSQL    | insert into t values (@tenant, @@time_zone) | begin declare n int; set n = 1; end
            """)
    void ordinarySqlSharesNothing(IdentifierSyntax syntax, String statement, String function) {
        assertThat(found(syntax, statement, function)).isEmpty();
    }

    @Test
    void wordsInAnyOrderEndInAnAnswer() {
        String[] words =
                ("insert into t ( ) ( ) values select , ; . = := < now() f( case end when on conflict do update set merge"
                                + " then @ ' '' \" ` $$ * default execute max at as -- /* => call")
                        .split(" ", -1);
        Random random = new Random(Long.getLong("seed", 22));
        for (int i = 0; i < 3000; i++) {
            String sql = random.ints(random.nextInt(25), 0, words.length)
                    .mapToObj(n -> words[n])
                    .collect(Collectors.joining(" "));
            assertThat(found(i % 2 == 0 ? IdentifierSyntax.POSTGRES : IdentifierSyntax.MYSQL, sql, sql))
                    .as(sql)
                    .allSatisfy(each -> assertThat(each.reason()).isNotBlank());
        }
    }
}
