package io.effectivelyonce.elasticsearch.integration.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.testing.LiveHeap;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task with the default options buffers little, however many records wait in Kafka. */
@Tag("system")
class ElasticsearchTaskMemoryTest {
    private static final long BAR = 64L << 20;

    /** The defaults of a consumer: records of a poll, and bytes of a partition in it. */
    private static final int POLL_RECORDS = 500;

    private static final int POLL_BYTES = 1 << 20;

    private static final int MANY_POLLS = 5_000;

    @ParameterizedTest
    @ValueSource(ints = {10, 500, 20_000, 500_000})
    void duringAnOutageATaskUsesLittleMemoryForRecordsOfAnySize(int characters) throws IOException {
        long before = LiveHeap.bytes();
        try (ReservedPort port = new ReservedPort();
                SinkTaskHarness task = TestConfigs.start("http://127.0.0.1:" + port.number(), Map.of())) {
            int polls = 0;
            int records = 0;
            while (task.paused().isEmpty() && polls++ < MANY_POLLS) {
                List<SinkRecord> poll = poll(records, characters);
                records += poll.size();
                task.put(poll);
            }

            assertThat(task.paused()).as("paused after " + records + " records").isNotEmpty();
            assertThat(LiveHeap.bytes() - before)
                    .as("bytes for " + records + " records")
                    .isLessThan(BAR);
        }
    }

    private static List<SinkRecord> poll(int from, int characters) {
        List<SinkRecord> poll = new ArrayList<>();
        int size = Math.max(1, Math.min(POLL_RECORDS, POLL_BYTES / characters));
        for (int i = from; i < from + size; i++) {
            ConnectHeaders headers = new ConnectHeaders();
            headers.addLong("version", 1L);
            poll.add(new SinkRecord(
                    "products",
                    0,
                    Schema.STRING_SCHEMA,
                    "product-" + i,
                    null,
                    Map.of("name", i + "x".repeat(characters)),
                    i,
                    0L,
                    TimestampType.CREATE_TIME,
                    headers));
        }
        return poll;
    }
}
