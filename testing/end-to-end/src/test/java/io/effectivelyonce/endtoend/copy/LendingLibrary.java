package io.effectivelyonce.endtoend.copy;

import io.effectivelyonce.localstack.database.Database;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/**
 * A database with rules across rows: foreign keys in a chain and a circle, cascades, a second unique key, triggers and
 * partitions.
 */
final class LendingLibrary {
    /** Children first, so that a snapshot in this order delivers them before their parents. */
    static final List<String> TABLES = List.of("items", "loans", "members", "notices", "clerks", "branches");

    private static final String SCHEMA = """
            create table branches (id int primary key, head int);
            create table clerks (id int primary key, branch int not null references branches, mentor int references clerks,
              zip int, hired date, badge int, wage numeric(6,2));
            alter table branches add constraint led_by foreign key (head) references clerks;
            create table members (id serial primary key, branch int not null references branches, email text not null unique,
              revision int not null default 0);
            create table loans (id serial primary key, member int not null references members on delete cascade on update cascade,
              clerk int references clerks on delete set null);
            create table items (id serial primary key, loan int not null references loans on delete cascade, title text,
              letters int generated always as (length(title)) stored) partition by hash (id);
            create table items_0 partition of items for values with (modulus 2, remainder 0);
            create table items_1 partition of items for values with (modulus 2, remainder 1);
            create table notices (id serial primary key, email text);
            create index on loans (member);
            create index on items (loan);
            create function revise() returns trigger language plpgsql as $$ begin
              new.revision := old.revision + 1;
              insert into notices (email) values (old.email);
              return new;
            end $$;
            create trigger revise before update on members for each row execute function revise()""";

    /** For each member three loans and six items. */
    private static final String ROWS = """
            insert into branches select generate_series(1, 5);
            insert into clerks select n, 1 + mod(n, 5), least(2 * n, 30), 1000 + n, '2024-02-29', n, 20.5 from generate_series(1, 30) n;
            update branches set head = id + 4;
            insert into members (branch, email) select 1 + mod(n, 5), n || '@example.org' from generate_series(1, :members) n;
            insert into loans (member, clerk) select 1 + floor(random() * :members), 1 + mod(n, 30) from generate_series(1, 3 * :members) n;
            insert into items (loan, title) select 1 + floor(random() * 3 * :members), 'title ' || n from generate_series(1, 6 * :members) n;
            update members set branch = 1 where id = 1;
            analyze""";

    /** Each is one transaction. {@code :a} and {@code :b} are members, {@code :n} is the number of the change. */
    private static final List<String> CHANGES = List.of(
            "with loan as (insert into loans (member) values (:a) returning id) insert into items (loan, title) select id, 'new' from loan",
            "update loans set member = :b where member = :a",
            "update items set title = 'edition :n' where loan in (select id from loans where member = :a)",
            "update members set id = default where id = :a",
            "update branches set head = 1 + mod(:n, 30) where id = 1 + mod(:a, 5)",
            // an account is deleted and made again
            """
            with gone as (delete from members where id = :a returning *)
            insert into members (branch, email) select branch, email from gone""",
            // a loan is deleted and inserted again with another item
            """
            do $$ declare gone loans; begin
              for gone in delete from loans where member = :a returning * loop
                insert into loans values (gone.*);
                insert into items (loan, title) values (gone.id, 'again');
              end loop;
            end $$""",
            // two members swap their addresses
            """
            do $$ declare one text := (select email from members where id = :a); other text := (select email from members where id = :b);
            begin
              update members set email = 'moving :n' where id = :a;
              update members set email = one where id = :b;
              update members set email = other where id = :a;
            end $$""");

    private final Database database;
    private final Random random;
    private int changes;

    LendingLibrary(Database database, int rows, long seed) throws SQLException {
        this.database = database;
        this.random = new Random(seed);
        database.run(
                SCHEMA,
                "select setseed(" + random.nextDouble() + "); "
                        + ROWS.replace(":members", Integer.toString(rows / 10)));
    }

    void changeAtRandom(int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            database.run(CHANGES.get(random.nextInt(CHANGES.size()))
                    .replace(":a", member())
                    .replace(":b", member())
                    .replace(":n", Integer.toString(changes++)));
        }
    }

    /** One of the newest hundred, so that changes often meet. */
    private String member() throws SQLException {
        return database.rows("select id from members order by id desc limit 1 offset " + random.nextInt(100))
                .get(0);
    }

    void migrate() throws SQLException {
        database.run(
                "alter table clerks alter zip type text, alter hired type timestamp, alter badge type bigint, alter wage type numeric(10,4)",
                "update clerks set zip = '0' || zip, hired = hired + '09:30:00.123456', badge = badge + 3e9, wage = wage + 0.0625",
                "alter table loans add fee numeric",
                "update loans set fee = 10 + mod(id, 2) * 0.75 where id < 50");
    }

    /** A row {@code t} as an index has it. The log lacks generated columns, so the source leaves that one out. */
    static String asDocument(String table) {
        return table.equals("clerks")
                ? "to_jsonb(t) || jsonb_build_object('hired', regexp_replace(to_jsonb(t) ->> 'hired', '(?<=T.*)$', 'Z'))"
                : "to_jsonb(t) - 'letters'";
    }
}
