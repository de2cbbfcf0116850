package io.effectivelyonce.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Validates configurations of table mode against the database. */
class TableValidatorIT {
    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, v text, version bigint, deleted boolean)");

    private static JdbcSinkProperties guarded() {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("version.from", "header.version")
                .set("version.column", "version");
    }

    private static String onlyProblem(JdbcSinkProperties setup, String key) {
        Map<String, List<String>> problems = setup.problems();
        assertThat(problems.keySet()).as("%s", problems).isEqualTo(Set.of(key));
        return String.join(" ", problems.get(key));
    }

    @Test
    void needsGrantOnDeletedRowsOnlyIfItsWriterCanDeleteFromTarget() {
        postgres.run("""
                CREATE ROLE ours LOGIN PASSWORD 'c'; CREATE ROLE theirs LOGIN; GRANT SELECT, INSERT, UPDATE ON orders TO ours;
                CREATE TABLE deleted_rows (table_name text, row_key jsonb, version bigint, PRIMARY KEY (table_name, row_key));
                ALTER TABLE deleted_rows OWNER TO theirs""");
        JdbcSinkProperties setup = guarded()
                .set("delete.mode", "soft")
                .set("connection.user", "ours")
                .set("connection.password", "c")
                .set("dedupe.mode", "none")
                .set("offsets.mode", "none");
        try (SinkTaskHarness task = setup.start()) {
            assertThat(setup.problems()).isEmpty();
            task.write(SinkRecords.versionedRow(0, 1, 1, SinkRecords.fields("v", "a")));

            postgres.run("GRANT DELETE ON orders TO theirs");

            assertThat(onlyProblem(setup, "guard.table.name")).contains("GRANT SELECT");
            task.put(SinkRecords.versionedRow(1, 2, 1, SinkRecords.fields("v", "b")))
                    .awaitWaiting();
            postgres.run("GRANT SELECT ON deleted_rows TO ours");
            task.awaitOutcomes();
        } finally {
            postgres.run("DROP OWNED BY ours, theirs; DROP ROLE ours, theirs");
        }
    }

    @Test
    void aValidConfigurationHasNoProblemsAndCreatesNothing() {
        assertThat(guarded().problems()).isEmpty();
        assertThat(guarded().set("delete.mode", "soft").problems()).isEmpty();
        assertThat(guarded().set("topics", "others").set("auto.create", "true").problems())
                .isEmpty();
        assertThat(postgres.rows("SELECT count(*) FROM pg_class WHERE relname IN ('deleted_rows', 'others')"))
                .containsExactly("0");
    }

    @Test
    void eachProblemIsReportedOnItsKey() {
        assertThat(onlyProblem(guarded().set("topics", "orders,others"), "table.name.format"))
                .contains("table others does not exist");
        assertThat(onlyProblem(guarded().set("pk.fields", "nr"), "pk.fields")).contains("no column \"nr\"");
        assertThat(onlyProblem(guarded().set("pk.fields", "v"), "pk.fields"))
                .contains("no unique index on exactly [v]");
        assertThat(onlyProblem(guarded().set("version.column", "v"), "version.column"))
                .contains("bigint");
        assertThat(onlyProblem(guarded().set("fields.whitelist", "v,w"), "fields.whitelist"))
                .contains("no column \"w\"");
        assertThat(onlyProblem(
                        guarded().set("delete.mode", "soft").set("soft.delete.column", "v"), "soft.delete.column"))
                .contains("boolean");
        postgres.run("CREATE TABLE deleted_rows (row_key text)");
        assertThat(onlyProblem(guarded(), "guard.table.name")).contains("another layout");
    }

    @Test
    void namesOptionForLowerCaseName() {
        String fix = "set quote.sql.identifiers=never to write to ";
        assertThat(onlyProblem(guarded().set("topics", "Orders"), "table.name.format"))
                .contains(fix + "orders, or create it");
        assertThat(onlyProblem(guarded().set("pk.fields", "Id"), "pk.fields")).contains(fix + "id, or add the column");
        assertThat(onlyProblem(guarded().set("fields.whitelist", "V"), "fields.whitelist"))
                .contains(fix + "v, or add it");
        try (SinkTaskHarness task = guarded().start()) {
            task.write(SinkRecords.versionedRow(0, 1, 1, SinkRecords.fields("V", "a")));
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining(fix + "v, or correct the record");
        }
        assertThat(guarded()
                        .set("topics", "Orders")
                        .set("quote.sql.identifiers", "never")
                        .problems())
                .isEmpty();
    }

    @Test
    void tablesOfTopicsThatATransformRenamesAreNotChecked() {
        assertThat(guarded()
                        .set("topics", "db.orders")
                        .set("transforms", "route")
                        .problems())
                .isEmpty();
        assertThat(onlyProblem(
                        guarded().set("transforms", "route").set("table.name.format", "nowhere"), "table.name.format"))
                .contains("nowhere");
    }

    @Test
    void theTableOfATopicThatARouterRenamesIsChecked() {
        JdbcSinkProperties routed = guarded()
                .set("topics", "shop.orders")
                .set("transforms", "route")
                .set("transforms.route.type", "org.apache.kafka.connect.transforms.RegexRouter")
                .set("transforms.route.regex", "shop\\.(.*)");
        assertThat(routed.set("transforms.route.replacement", "$1").problems()).isEmpty();
        assertThat(onlyProblem(routed.set("transforms.route.replacement", "$1_copy"), "table.name.format"))
                .contains("table orders_copy does not exist");
    }

    @Test
    void missingPrivilegesAreReportedOnTheOptionsThatNeedThem() {
        postgres.run("DROP ROLE IF EXISTS clerk; CREATE ROLE clerk LOGIN PASSWORD 'c';"
                + "CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer));"
                + "CREATE TABLE deleted_rows (table_name text, row_key jsonb, version bigint, deleted_at timestamptz DEFAULT now(),"
                + " PRIMARY KEY (table_name, row_key)); GRANT INSERT, SELECT ON processed_events TO clerk");
        JdbcSinkProperties setup = guarded()
                .set("connection.user", "clerk")
                .set("connection.password", "c")
                .set("offsets.mode", "none");
        assertThat(setup.problems().keySet()).isEqualTo(Set.of("insert.mode", "delete.enabled", "guard.table.name"));
        postgres.run("GRANT INSERT, UPDATE, SELECT, DELETE ON orders TO clerk;"
                + "GRANT INSERT, UPDATE, SELECT ON deleted_rows TO clerk");
        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(
                    SinkRecords.versionedRow(0, 1, 1, SinkRecords.fields("v", "a")),
                    SinkRecords.versionedRow(1, 2, 1, null),
                    SinkRecords.versionedRow(2, 2, 2, null));
            assertThat(task.deadLetters()).isEmpty();
        }
        postgres.run("DROP OWNED BY clerk; DROP ROLE clerk");
    }

    @Test
    void aMissingSchemaIsNotReportedAsAMissingPrivilege() {
        JdbcSinkProperties creating = guarded().set("auto.create", "true").set("table.name.format", "shop.${topic}");
        assertThat(onlyProblem(creating, "auto.create"))
                .contains("shop.orders")
                .contains("its schema doesn't exist either");
        assertThat(onlyProblem(guarded().set("guard.table.name", "shop.deleted"), "guard.table.name"))
                .contains("its schema doesn't exist either");
    }

    @Test
    void aUniqueKeyOfTheTableUnderAViewIsUniqueInTheView() {
        postgres.run("CREATE VIEW seen AS SELECT * FROM orders");
        assertThat(guarded().set("table.name.format", "seen").problems()).isEmpty();
        assertThat(onlyProblem(guarded().set("table.name.format", "seen").set("pk.fields", "v"), "pk.fields"))
                .contains("unique index");
    }

    @Test
    void theLastNamesOfADebeziumTopicDetermineItsTable() {
        JdbcSinkProperties captured = guarded()
                .set("transforms", "unwrap")
                .set("transforms.unwrap.type", "io.debezium.transforms.ExtractNewRecordState");
        assertThat(captured.set("topics", "rep.public.orders").problems()).isEmpty();
        assertThat(onlyProblem(captured.set("topics", "rep.public.people"), "table.name.format"))
                .contains("table public.people does not exist");
    }

    @Test
    void findsKeyOfViewOverIdentityColumn() {
        postgres.run("ALTER TABLE orders ALTER id ADD GENERATED ALWAYS AS IDENTITY; CREATE VIEW seen AS TABLE orders");

        assertThat(guarded().set("table.name.format", "seen").problems()).isEmpty();
    }

    private static JdbcSinkProperties updatesWithoutInsert(String table) {
        String role = postgres.name();
        postgres.run(
                "CREATE ROLE " + role + " LOGIN PASSWORD 'secret'; GRANT SELECT, UPDATE ON " + table + " TO " + role);
        return guarded()
                .set("table.name.format", table)
                .set("insert.mode", "update")
                .set("delete.mode", "soft")
                .set("dedupe.mode", "none")
                .set("offsets.mode", "none")
                .set("connection.user", role)
                .set("connection.password", "secret");
    }

    @Test
    void namesMissingPrivilegeOnView() {
        postgres.run("CREATE VIEW seen AS TABLE orders");

        assertThat(updatesWithoutInsert("seen").problems().toString())
                .contains("permission denied")
                .doesNotContain("unique index");
    }

    @Test
    void insertsIntoViewWithoutSelect() {
        String role = postgres.name();
        postgres.run("CREATE VIEW seen AS TABLE orders; CREATE ROLE " + role + " LOGIN PASSWORD 'secret';"
                + " GRANT INSERT ON seen TO " + role);
        JdbcSinkProperties setup = JdbcSinkProperties.rows(postgres)
                .set("table.name.format", "seen")
                .set("insert.mode", "insert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("dedupe.mode", "none")
                .set("offsets.mode", "none")
                .set("connection.user", role)
                .set("connection.password", "secret");

        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(SinkRecords.versionedRow(0, 1, 1, SinkRecords.fields("v", "a")));
        }
        assertThat(postgres.rows("SELECT id, v FROM orders")).containsExactly("1 a");
    }

    @Test
    void requiresInsertForVersionsOfSoftDeletes() {
        assertThat(onlyProblem(updatesWithoutInsert("orders"), "insert.mode")).contains("GRANT INSERT ON orders");
    }

    @Test
    void requiresSequenceUnlessRecordsSupplyItsColumn() {
        postgres.run(
                "CREATE SCHEMA app; CREATE TABLE app.log (id serial PRIMARY KEY, nr serial, version bigint, deleted boolean)");
        JdbcSinkProperties setup = updatesWithoutInsert("app.log");

        postgres.run(setup.problems().get("insert.mode").get(0).replaceFirst(".*run:\n", ""));
        assertThat(setup.problems()).isEmpty();

        postgres.run("REVOKE ALL ON SEQUENCE app.log_nr_seq FROM " + postgres.name());
        assertThat(onlyProblem(setup, "insert.mode")).contains("log_nr_seq").doesNotContain("log_id_seq");
        assertThat(setup.set("fields.whitelist", "nr").problems()).isEmpty();
    }

    @Test
    void reportsWhatWouldFailEveryRecord() {
        postgres.run("CREATE TABLE log (id int, version bigint)");

        assertThat(onlyProblem(guarded().set("topics", "log").without("pk.fields"), "pk.fields"))
                .contains("no unique index");
        assertThat(guarded().without("pk.fields").problems()).isEmpty();
        assertThat(onlyProblem(guarded().set("topics", "Orders").set("auto.create", "true"), "auto.create"))
                .contains("is not created beside orders");
    }
}
