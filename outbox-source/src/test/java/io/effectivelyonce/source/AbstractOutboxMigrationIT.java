package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.DatabaseExtension;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;

/** A task that ran through a migration of its outbox publishes what a task does that started after it. */
abstract class AbstractOutboxMigrationIT extends SourceFixture {
    AbstractOutboxMigrationIT(DatabaseExtension database) {
        super(database);
    }

    /** Creates the outbox, whose column {@code extra} has this type. */
    final void createOutbox(String type) {
        database.run("drop table if exists outbox_event, retired; create table outbox_event (id int primary key,"
                + " type text, extra " + type + ", created_at int, published_at timestamp null)");
    }

    /**
     * Compares the records of both tasks for two rows that are inserted after the migration.
     *
     * @param type the type of the column {@code extra} before the migration
     * @param value the value of that column in the two rows
     */
    final void assertSameAsFreshTask(String url, String type, String migration, String value) throws Exception {
        createOutbox(type);
        List<List<Object>> published;
        try (SourceHarness running = start("connection.url", url)) {
            // PostgreSQL's driver prepares a statement on the server at its fifth use.
            for (int poll = 0; poll < 6; poll++) {
                assertThat(running.poll()).isEmpty();
            }
            database.run(migration);
            IntStream.of(1, 2)
                    .forEach(id ->
                            database.run("insert into outbox_event (id, created_at, extra) values (%1$d, %1$d, %2$s)"
                                    .formatted(id, value)));
            published = publish(running);
        }
        assertThat(unpublished()).isEmpty();

        database.run("update outbox_event set published_at = null");
        try (SourceHarness fresh = start("connection.url", url)) {
            assertThat(published).isEqualTo(publish(fresh));
        }
    }

    /** The two rows of one transaction have the same old key, and are published in different batches. */
    final void assertUsesWiderKey(String dropKey) throws Exception {
        createOutbox("int not null");
        // The clock stands still, because the task fails if the outbox has no key for ten seconds.
        try (SourceHarness running = new SourceHarness(
                SourceHarness.config(database, "batch.size", "1"), Map.of(), InstantSource.fixed(Instant.EPOCH))) {
            running.drain();
            database.run("alter table outbox_event " + dropKey);
            database.run("insert into outbox_event values (1, 'a', 1, 1, null), (1, 'b', 2, 2, null)");
            List<String> published = running.drain();
            database.run("alter table outbox_event add primary key (id, extra)");
            published.addAll(running.drain());

            assertThat(published).containsExactly("a", "b");
        }
    }

    /** Returns the name, the schema and the value of each column of each row. */
    private static List<List<Object>> publish(SourceHarness source) throws InterruptedException {
        List<SourceRecord> records = source.awaitRecords();
        assertThat(source.confirm(records)).hasSize(2);
        assertThat(source.drain()).isEmpty();
        List<List<Object>> columns = new ArrayList<>();
        for (SourceRecord record : records) {
            Struct row = ((Struct) record.value()).getStruct("after");
            row.schema()
                    .fields()
                    .forEach(field -> columns.add(Arrays.asList(field.name(), field.schema(), row.get(field))));
        }
        return columns;
    }
}
