package io.effectivelyonce.jdbc.guarantees.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One validation reports all independent mistakes, and its fixes are enough for the first write. */
public abstract class AbstractValidationIT extends SuitePart {

    protected AbstractValidationIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void reportsAllMistakesOfStatements() throws IOException {
        db.run("CREATE TABLE ledger (id " + server.pick("serial", "int auto_increment")
                + " PRIMARY KEY, entry json); CREATE TABLE owners (account int); INSERT INTO owners VALUES (1)");
        String ledger = "INSERT INTO ledger (entry) SELECT " + server.pick("json_build_object", "json_object")
                + "('id', :event.id, 'amount', :amount) FROM owners WHERE account = :account";
        JdbcSinkProperties sink = server.onTableFiles(server.payments(), "claims", "offsets")
                .set("statements", "payment,balance,ledger,note")
                .set("statements.ledger.sql", ledger)
                .set("statements.note.sql", "SELECT ':amount'")
                .set("statements.balance.rows", "two")
                .set("batch.size", "many")
                .set("linger.mss", "1");
        db.run("GRANT INSERT ON payments TO " + db.name() + "; REVOKE INSERT ON processed_events FROM " + db.name());

        Map<String, List<String>> problems = sink.problems();

        assertThat(problems)
                .containsOnlyKeys(
                        "statements.balance.rows",
                        "statements.note.sql",
                        "batch.size",
                        "linger.mss",
                        "dedupe.table.name",
                        "statements.balance.sql",
                        "statements.ledger.sql");
        assertThat(problems.get("statements.ledger.sql").get(0))
                .contains(server.pick("for :event.id at position 59, :amount at position 80, because", "GRANT"))
                .doesNotContain("$", ":account");
        runPrintedSql(problems, "dedupe.table.name", "statements.balance.sql", "statements.ledger.sql");
        sink.set(
                        "statements.ledger.sql",
                        server.pick(ledger.replace(".id,", ".id::uuid,").replace(":amount", ":amount::int"), ledger))
                .set("statements.note.sql", "SELECT concat(':', 'amount')")
                .set("statements.balance.rows", "one")
                .without("batch.size")
                .without("linger.mss");
        assertThat(sink.problems()).isEmpty();
        try (SinkTaskHarness task = sink.start()) {
            task.write(payments(0, 1));
        }
        eachAppliedOnceInOrder(1);
        assertThat(db.count("ledger")).isEqualTo(1);
    }

    @Test
    void reportsAllMistakesOfTableMode() throws IOException {
        db.run("CREATE TABLE orders (id int NOT NULL, v text, deleted text, nr " + server.pick("serial", "int") + ")");
        JdbcSinkProperties sink = server.onTableFiles(server.rows(), "claims", "offsets")
                .set("event.id.from", "header.id")
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("delete.mode", "soft")
                .set("version.from", "header.version")
                .set("version.column", "version")
                .set("fields.whitelist", "v,w,x")
                .set("behavior.on.missing.field", "null");
        db.run("GRANT SELECT ON orders TO " + db.name());

        Map<String, List<String>> problems = sink.problems();

        assertThat(problems)
                .containsOnlyKeys(
                        "behavior.on.missing.field",
                        "insert.mode",
                        "pk.fields",
                        "version.column",
                        "soft.delete.column",
                        "fields.whitelist");
        assertThat(problems.get("fields.whitelist").get(0)).contains("\"w\"", "\"x\"");
        runPrintedSql(problems, "insert.mode", "version.column");
        db.run("CREATE UNIQUE INDEX by_id ON orders (id); ALTER TABLE orders DROP deleted;"
                + " ALTER TABLE orders ADD deleted boolean");
        sink.set("fields.whitelist", "v").without("behavior.on.missing.field");
        assertThat(sink.problems()).isEmpty();
        try (SinkTaskHarness task = sink.start()) {
            task.write(SinkRecords.versionedRow(0, 1, 1, SinkRecords.fields("v", "a")));
        }
        assertThat(db.rows("SELECT id, v, version FROM orders")).containsExactly("1 a 1");
    }

    /** MySQL hides a table from a user without privileges on it. */
    @Test
    void printsGrantsForEveryTable() throws IOException {
        JdbcSinkProperties sink = server.onTableFiles(server.rows(), "claims", "offsets")
                .set("topics", "payments,accounts")
                .set("insert.mode", "insert");

        runPrintedSql(sink.problems(), "insert.mode");

        assertThat(sink.problems()).isEmpty();
    }

    @Test
    void reportsNothingAboutDefaultOfRejectedOption() throws IOException {
        JdbcSinkProperties sink = server.asUser(server.rows(), "INSERT", "payments")
                .set("insert.mode", "insert")
                .set("table.name.fromat", "payments")
                .set("dedupe.mode", "off")
                .set("offsets.mode", "off");

        assertThat(sink.problems()).containsOnlyKeys("table.name.fromat", "dedupe.mode", "offsets.mode");
    }

    private void runPrintedSql(Map<String, List<String>> problems, String... options) {
        for (String option : options) {
            problems.get(option).get(0).lines().skip(1).forEach(db::run);
        }
    }
}
