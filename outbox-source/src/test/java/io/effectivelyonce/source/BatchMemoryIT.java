package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LiveHeap;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the memory that the source counts for a batch with the measured heap and with the task's share. */
@Sampled
class BatchMemoryIT extends SourceFixture {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("""
            create table outbox_event (id uuid primary key default gen_random_uuid(), type text, payload text,
                created_at timestamptz not null default clock_timestamp(), published_at timestamptz)""");

    BatchMemoryIT() {
        super(postgres);
    }

    @ParameterizedTest
    @CsvSource({"2048, x, 1, 0", "1024, x, 1, 50", "128, x, 20000, 0", "128, €, 10000, 0"})
    void countsRetainedHeap(int batch, String character, int length, int moreColumns) throws Exception {
        for (int column = 0; column < moreColumns; column++) {
            postgres.run("alter table outbox_event add extra" + column + " text default 'a'");
        }
        insertRows(2 * batch, character, length);
        try (SourceHarness source = start("batch.max.bytes", "10000000")) {
            List<SourceRecord> records = new ArrayList<>();
            while (records.size() < batch) {
                source.confirm(records);
                records.clear();
                records.addAll(source.awaitRecords());
            }
            long counted = source.metric("pending-bytes");
            long withBatch = LiveHeap.exactBytes();
            source.confirm(records);
            records.clear();
            source.drain();

            assertThat((double) (withBatch - LiveHeap.exactBytes()) / counted).isBetween(0.6, 1.5);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1050000, 5"})
    void limitsBatchToShare(long capacity, int rows) throws Exception {
        MemoryPool pool = new MemoryPool(capacity);
        pool.join();
        insertRows(30, "x", 100_000);
        try (SourceHarness source =
                new SourceHarness(SourceHarness.config(postgres), Map.of(), InstantSource.system(), pool)) {
            source.confirm(source.awaitRecords());

            assertThat(source.confirm(source.awaitRecords())).hasSize(rows);
            source.drain();
        }
        assertThat(unpublished()).isEmpty();
        assertThat(pool.join().update(0))
                .as("a share after the task has stopped")
                .isEqualTo(Math.max(1, capacity / 2));
    }

    private static void insertRows(int count, String character, int length) {
        postgres.run("insert into outbox_event (type, payload) select 'a', repeat('%s', %d) from generate_series(1, %d)"
                .formatted(character, length, count));
    }
}
