package io.effectivelyonce.sink.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class SharedVersionWarningTest {
    private static final String WARNING = "the same key and the same version";

    private final Map<String, String> props = new HashMap<>();
    private final List<SinkRecord> records = new ArrayList<>();

    @Test
    void warnsOnceOfAConstantVersionAfterABacklog() {
        IntStream.range(0, 20_000).forEach(key -> add("old-" + key, "secret"));
        IntStream.range(0, 2_000).forEach(change -> add(change % 100, "secret" + change));

        assertThat(log()).containsOnlyOnce(WARNING).contains("version.from").doesNotContain("secret");
    }

    @Test
    void ignoresDuplicatesWithReorderedFields() {
        add("a", SinkRecords.fields("x", 1, "y", new byte[] {2}));
        add("a", SinkRecords.fields("y", new byte[] {2}, "x", 1L));

        assertThat(log()).doesNotContain(WARNING);
    }

    @Test
    void distinguishesSimilarKeys() {
        IntStream.range(0, 10_000).forEach(n -> add(List.of(n / 100, n % 100), n));
        IntStream.range(0, 4).forEach(n -> add(n % 2 == 0 ? "Aa" : "BB", n % 2));

        assertThat(log()).doesNotContain(WARNING);
    }

    @Test
    void comparesRecordsWithInsertedOffset() {
        props.putAll(Map.of("transforms", "position", "transforms.position.offset.field", "offset"));
        add("a", Map.of("offset", 0, "total", 7));
        add("a", Map.of("offset", 1, "total", 7));
        assertThat(log()).doesNotContain(WARNING);

        add("a", Map.of("offset", 2, "total", 8));
        assertThat(log()).contains(WARNING);
    }

    @Test
    void ignoresOffsetThatLaterTransformMoves() {
        add("a", Map.of("row", Map.of("offset", 0)));
        add("a", Map.of("row", Map.of("offset", 1)));
        props.put("transforms", "position,wrap");
        props.put("transforms.wrap.type", "org.apache.kafka.connect.transforms.HoistField$Value");
        assertThat(log()).contains(WARNING);

        props.put("transforms.position.offset.field", "offset");
        assertThat(log()).doesNotContain(WARNING);
    }

    private void add(Object key, Object value) {
        records.add(SinkRecords.row(records.size(), key, value));
    }

    private String log() {
        MetadataFields metadata = new MetadataFields(props);
        RecordConverter<String> converter = SharedVersionWarning.around(
                record -> new RecordConverter.Converted<>("", 0),
                (record, event) -> Optional.of(new VersionedWrite(
                        Fingerprint.of(record.key()), 1, () -> Fingerprint.of(metadata.removedFrom(record.value())))),
                props,
                TaskMetrics.detached());
        return LogCapture.during(() -> records.forEach(converter::convert));
    }
}
