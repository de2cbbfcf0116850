package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.TableFiles;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the source guarantees on every database. Each test has an outbox as JPA would make it. */
@Timeout(600)
abstract class AbstractSourceIT extends SourceFixture {
    AbstractSourceIT(DatabaseExtension database) {
        super(database);
    }

    /** The type of a column that numbers the rows. */
    abstract String sequenceType();

    /** The id with these hexadecimal digits, in SQL. */
    abstract String idLiteral(String digits);

    /** A trigger that keeps every row of the outbox unmarked. */
    abstract String triggerThatUndoesTheMark();

    abstract String dropThatTrigger();

    /** Expects the same problem from validation and from a task that starts, and runs the statements that end it. */
    final void followRemedy(String[] options, String... expected) {
        String problem = tableProblem(options).replaceFirst("^table.name: ", "");
        assertThat(problem).contains(expected);
        try (SourceHarness source = start(options)) {
            assertThatThrownBy(source::poll).hasMessageEndingWith(problem);
        }
        database.run(problem.replaceFirst(".*?(; run|create it with:) ", ""));
    }

    /**
     * Takes each privilege from a running task of the user app, whose log must then have the statement that lets it
     * continue.
     */
    final void followRemediesOfARunningTask(String[] options) throws Exception {
        for (String privilege : List.of(
                "select on outbox_event", "update (published_at) on outbox_event", "insert on outbox_source_batches")) {
            try (SourceHarness source = start(options);
                    LogCapture log = new LogCapture()) {
                source.drain();
                database.run("revoke " + privilege + " from app");
                insert("b");
                List<String> published = source.drain();
                assertThat(log.text()).as(privilege).containsOnlyOnce("GRANT ");
                database.run(log.text().replaceFirst("(?s).*; run (GRANT [^\n]+).*", "$1"));
                published.addAll(source.drain());
                assertThat(published).containsExactly("b");
                assertThat(unpublished()).isEmpty();
            }
        }
        String[] deleting = Stream.concat(Stream.of(options), Stream.of("published.retention.ms", "1"))
                .toArray(String[]::new);
        assertThat(tableProblem(deleting)).contains("lacks DELETE on", "run GRANT DELETE ON");
        try (SourceHarness source = start(deleting);
                LogCapture log = new LogCapture()) {
            source.drain();
            await().until(() -> log.text().contains("run GRANT DELETE ON"));
        }
    }

    @Test
    void createsTablesOfFile() throws Exception {
        insert("a");
        try (SourceHarness source = start()) {
            assertThat(source.drain()).containsExactly("a");
        }
        try (Connection connection = database.connection()) {
            TableFiles.of(database.url(), "outbox-source").assertSameAsTablesIn(connection);
        }
    }

    @Test
    void usesTablesOfFileWithoutCreatePrivilege() throws Exception {
        database.run(TableFiles.of(database.url(), "outbox-source").withNewUser(database.name()));
        database.run("grant select, update (published_at) on outbox_event to " + database.name());
        String[] user = {"connection.user", database.name(), "connection.password", TableFiles.PASSWORD};
        insert("a");

        assertThat(problems(user)).isEmpty();
        try (SourceHarness source = start(user)) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(unpublished()).isEmpty();
    }

    @Nested
    class Marks extends AbstractSourceMarksIT {
        Marks() {
            super(AbstractSourceIT.this);
        }
    }

    @Nested
    class Concurrency extends AbstractSourceConcurrencyIT {
        Concurrency() {
            super(AbstractSourceIT.this);
        }
    }

    @Nested
    class Diagnostics extends AbstractSourceDiagnosticsIT {
        Diagnostics() {
            super(AbstractSourceIT.this);
        }
    }
}
