package io.effectivelyonce.jdbc.guarantees.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.guarantees.tables.Migration.Mode;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.Variants;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A task that ran through a migration writes and rejects what a task would that started after it. */
public abstract class AbstractMigrationsIT extends SuitePart {
    protected AbstractMigrationsIT(ServerUnderTest server) {
        super(server);
    }

    @Tag("compatibility")
    @TestFactory
    List<DynamicTest> writesLikeFreshTask() {
        return Cases.sample(
                server.pick(6, 3),
                Variants.ofEach(Migration.all(server).map(this::inEachMode).toList()));
    }

    private List<DynamicTest> inEachMode(Migration migration) {
        return migration
                .modes()
                .map(mode -> dynamicTest(migration.paragraph() + ", " + mode, () -> compare(migration, mode)))
                .toList();
    }

    private void compare(Migration migration, Mode mode) {
        List<String> fresh = ofFreshTask(migration, mode);

        assertThat(fresh).anyMatch(row -> row.contains(migration.stored()));
        assertThat(ofBatches(migration, mode)).as("a batch").isEqualTo(fresh);
        assertThat(ofSingleEvents(migration, mode)).as("single events").isEqualTo(fresh);
    }

    private List<String> ofFreshTask(Migration migration, Mode mode) {
        migration.createTable();
        try (SinkTaskHarness task = migration.sink(mode).start()) {
            task.write(migration.eventsBefore());
        }
        migration.migrate();
        try (SinkTaskHarness task = migration.sink(mode).start()) {
            return result(task.write(migration.eventsAfter()));
        }
    }

    private List<String> ofSingleEvents(Migration migration, Mode mode) {
        migration.createTable();
        try (SinkTaskHarness task = migration.sink(mode).set("batch.size", "1").start()) {
            return throughMigration(migration, task);
        }
    }

    private List<String> ofBatches(Migration migration, Mode mode) {
        migration.createTable();
        // The task lingers, so that its batches are full even on a busy machine.
        JdbcSinkProperties sink = migration
                .sink(mode)
                .set("batch.size", Integer.toString(Migration.EVENTS))
                .set("linger.ms", "2000");
        try (SinkTaskHarness task = sink.start()) {
            return throughMigration(migration, task);
        }
    }

    private List<String> throughMigration(Migration migration, SinkTaskHarness task) {
        task.write(migration.eventsBefore());
        migration.migrate();
        return result(task.write(migration.eventsAfter()));
    }

    private List<String> result(SinkTaskHarness task) {
        List<String> result = new ArrayList<>(db.rows("SELECT * FROM target ORDER BY k"));
        task.deadLetters()
                .forEach(letter ->
                        result.add("rejected offset " + letter.record().originalKafkaOffset()));
        return result;
    }
}
