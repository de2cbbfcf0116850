package io.effectivelyonce.endtoend.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tables that would harm the application or the copy, and a user who follows the advice of check-tables.sql. */
final class UnpreparedTables {
    private static final String TABLES = """
            create type mood as enum ('good');
            create domain amount as bigint;
            create table sound (id int primary key, n int, label varchar(9), price amount, feels mood);
            create table large (id int primary key, n int, body text default repeat('x', 3000));
            alter table large alter body set storage external;
            create table stored (like large including all, twice int generated always as (n * 2) stored);
            create table keyless (id int not null, n int);
            create table deferred (id int primary key deferrable, n int);
            create table indexed (id int primary key, n int, code serial unique);
            alter table indexed replica identity using index indexed_code_key;
            create table nameless (id int primary key, n int);
            alter table nameless replica identity nothing;
            create table parted (like large including all) partition by range (id);
            create table "Parted low" partition of parted for values from (0) to (3);
            create table parted_high (like large including all);
            alter table parted attach partition parted_high for values from (3) to (99);
            alter table parted replica identity full;
            create table shaped (id int primary key, n int, area box, grid int[][], waits interval[]);
            create unlogged table fleeting (id int primary key, n int);
            create table parent (id int primary key, n int);
            create table child () inherits (parent);
            create table logs (id int not null, n int) partition by range (id);
            create table logs_low partition of logs for values from (0) to (99);
            create table secret (id int primary key, n int);
            alter table secret enable row level security;
            create publication tables_publication""";

    /** Of these tables, the second one has followed the usual advice before an upgrade. */
    private static final String SINCE_18 = """
            create table computed (like large including all, twice int generated always as (n * 2) virtual);
            create table upgraded (id int primary key, n int, twice int generated always as (n * 2) virtual);
            alter table upgraded replica identity full;
            create table shared (like stored including all);
            create table narrowed (like large including all);
            create publication other for table shared, narrowed (id, n);
            drop publication tables_publication""";

    private final SampleCopy samples;
    private final Path folder;
    private final boolean is18;
    private final List<String> tables = new ArrayList<>(List.of(
            "sound large stored keyless deferred indexed nameless parted shaped fleeting parent".split(" ", -1)));

    UnpreparedTables(SampleCopy samples, Path folder) throws SQLException {
        this.samples = samples;
        this.folder = folder;
        this.is18 =
                Integer.parseInt(samples.source.rows("show server_version_num").get(0)) >= 180_000;
        samples.source.run(TABLES, "create role visitor login password 'visitor'");
        if (is18) {
            samples.source.run(SINCE_18);
            tables.addAll(List.of("computed", "upgraded", "shared", "narrowed"));
        }
        for (String table : tables) {
            samples.source.run("insert into " + table + " (id, n) select g, g from generate_series(1, 4) g");
        }
        samples.list(tables.toArray(String[]::new));
    }

    void prepareAndCopy() throws IOException, SQLException {
        assertFindingsThatNeedOtherOptions();
        String advice = check();
        assertFindings(advice);
        run(advice);
        assertPublishingBreaksNoTableWithoutWarning();
        followDescriptions();
        run(check());
        assertThat(check()).isEmpty();

        samples.startSource();
        samples.startSinks(tables.toArray(String[]::new));
        awaitCopies();
        for (String table : tables) {
            samples.source.run(write(table));
        }
        awaitCopies();
        assertThat(check()).isEmpty();
        samples.shell.pasteFailing(
                samples.named("effectively-once verify sink-tables --rows"), "add: --leave-out public.keyless");
        assertThat(samples.verify("--leave-out public.keyless"))
                .contains("public.keyless: all of it, because of --leave-out");
    }

    /** The connector then doesn't list these tables, so that the check can end without a note. */
    private void assertFindingsThatNeedOtherOptions() throws IOException, SQLException {
        Map<String, String> options = Map.copyOf(samples.options);
        samples.list("logs", "secret");
        assertThat(check())
                .containsPattern("public.logs: It has no primary key.*Add a primary key. Don't publish")
                .contains("public.secret: Note: It has row security");

        samples.options.putAll(Map.of("message.key.columns", "public.logs:id", "database.user", "visitor"));
        samples.source.run("alter table logs replica identity full", "alter table logs_low replica identity full");
        assertThat(check())
                .containsOnlyOnce("public.logs")
                .contains("public.logs: Note:", "its snapshot would be empty. Give the role visitor bypassrls");

        samples.source.run("create policy some_rows on secret to visitor using (n > 0)");
        assertThat(check()).contains("public.secret: Note:");
        samples.source.run("create policy all_rows on secret for select using (true)");
        assertThat(check()).doesNotContain("public.secret");
        samples.options.clear();
        samples.options.putAll(options);
    }

    private void assertFindings(String advice) {
        assertThat(advice)
                .doesNotContain("public.sound")
                .contains(
                        "begin; set local lock_timeout = '2s'; alter table public.large replica identity full; commit;")
                .contains("public.\"Parted low\" replica identity full", "public.parted_high replica identity full")
                .contains("public.indexed replica identity default", "public.nameless replica identity default")
                .contains("Add public.stored.twice to column.exclude.list", "message.key.columns=public.keyless:")
                .contains("public.shaped.area", "public.shaped.grid", "public.shaped.waits")
                .contains("public.fleeting never reach the copy", "public.child never reach the copy")
                .containsPattern("public.deferred: Its primary key is deferrable.*Don't publish");
        if (is18) {
            assertThat(advice)
                    .contains("create publication tables_publication with (publish_generated_columns = stored")
                    .contains("public.upgraded replica identity default")
                    .containsPattern("public.computed: .*twice is virtual.*Don't publish")
                    .containsPattern("public.shared: .*other lacks its generated columns.*Don't publish")
                    .containsPattern("public.narrowed: .*other has only some of its columns.*Don't publish");
        } else {
            assertThat(advice).contains("set (publish_via_partition_root = true)");
        }
    }

    /** The printed statements alone must keep every table writable, except three that must not be published. */
    private void assertPublishingBreaksNoTableWithoutWarning() throws SQLException {
        for (String table : tables) {
            if (!List.of("deferred", "fleeting", "parent").contains(table)) {
                samples.source.run("begin; alter publication tables_publication add table " + table + "; "
                        + write(table) + "; rollback");
            }
        }
    }

    private void followDescriptions() throws SQLException {
        samples.source.run(
                "alter table deferred drop constraint deferred_pkey, add primary key (id)",
                "alter table fleeting set logged",
                "alter table shaped alter area type text, alter waits type text",
                "drop table child");
        samples.options.put("message.key.columns", "public.keyless:id");
        samples.options.put("column.exclude.list", "public.shaped.grid, public\\..*\\.twice");
        if (is18) {
            samples.source.run(
                    "alter table computed drop twice, add twice int generated always as (n * 2) stored",
                    "alter publication other set table shared, narrowed",
                    "alter publication other set (publish_generated_columns = stored)");
        }
    }

    private static String write(String table) {
        return "update " + table + " set n = n + 10; delete from " + table + " where id in (1, 4)";
    }

    private void awaitCopies() throws SQLException {
        for (String table : tables) {
            samples.awaitCopied(table, "n");
        }
    }

    /** Runs the guide's command as a role without privileges, in a session that can't write. */
    private String check() throws IOException {
        Files.writeString(
                folder.resolve("source.json"),
                new ObjectMapper().writeValueAsString(Map.of("config", samples.options)));
        return samples.shell.paste("PGUSER=visitor PGPASSWORD=visitor PGOPTIONS='-c default_transaction_read_only=on' "
                + samples.blocks(SampleCopy.GUIDE + "#Prepare the source")
                        .get(0)
                        .replace("connect-configs/source-tables.json", "source.json"));
    }

    private void run(String advice) throws IOException {
        Files.writeString(folder.resolve("advice.sql"), advice);
        samples.shell.paste(samples.named("psql shop -v ON_ERROR_STOP=1 -f advice.sql"));
    }
}
