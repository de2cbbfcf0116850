package io.effectivelyonce.sink.event;

import static io.effectivelyonce.sink.Outcome.APPLIED;
import static io.effectivelyonce.sink.Outcome.DUPLICATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.OutcomeCheck;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key of a record is its event id, or its row. All records have the same version. */
class ConflictCheckTest {
    private final Map<String, String> props = new HashMap<>();
    private final SinkRecords orders = SinkRecords.topic("orders");
    private final PendingRecords<String> pending = new PendingRecords<>("event");
    private OutcomeCheck<String> check;
    private Object key;
    private String checkedId;

    @BeforeEach
    void assign() {
        props.put("errors.tolerance", "all");
        pending.assign(SinkRecords.PARTITION);
    }

    @ParameterizedTest
    @CsvSource({"Changed,cancelled", "Cancelled,paid"})
    void rejectsOtherValueOrTypeUnderAppliedId(String type, String status) {
        checkIds();
        order(1, "Changed", "paid", APPLIED);

        assertThat(order(1, "Changed", "paid", DUPLICATE)).isEmpty();
        assertThat(order(1, type, status, DUPLICATE).orElseThrow().getMessage())
                .contains("offset 0", "same event ID", "under a new ID", "set event.id.from")
                .doesNotContain(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sentAt  | "2027-01-09T10:00:00Z" | "2027-01-09T10:00:07.5+01:00" |                           |               | false
            sent_at | 1799516311807          | 1799516318807                 |                           |               | false
            attempt | 1                      | 2                             | duplicates.ignored.fields | attempt       | false
            attempt | 1                      | 2                             |                           |               | true
            paidAt  | "2027-01-09T10:00:00Z" | "2027-01-09T10:00:07Z"        | statements.pay.sql        | f(:a.paidAt)  | true
            paidAt  | null                   | "2027-01-09T10:00:07Z"        |                           |               | true
            dueDate | "2027-01-09"           | "2027-01-10"                  |                           |               | true
            orderId | 1799516311807          | 1799516318807                 |                           |               | true
            """)
    void tellsRetryFromOtherEvent(
            String field, String first, String second, String option, String value, boolean rejects)
            throws IOException {
        if (option != null) {
            props.put(option, value);
        }
        for (String form : List.of("map", "string", "bytes")) {
            checkIds();
            Optional<RecordException> finding = Optional.empty();
            for (String attempt : List.of(first, second)) {
                String json = "{\"a\":{\"total\":7,\"" + field + "\":" + attempt + "}}";
                Object record = switch (form) {
                    case "map" -> JsonObjects.object(json);
                    case "string" -> json;
                    default -> (" [" + json + "]").getBytes(StandardCharsets.UTF_8);
                };
                finding = complete(
                        orders.key("k").header("traceparent", attempt).value(record),
                        attempt.equals(first) ? APPLIED : DUPLICATE);
            }

            assertThat(finding.isPresent()).isEqualTo(rejects);
            finding.ifPresent(error -> assertThat(error).hasMessageContaining("duplicates.ignored.fields"));
        }
    }

    @ParameterizedTest
    @CsvSource({"starts_at,,,,true", "created_at,a,b,,true", "sentAt,a,a,,false", "sentAt,,,sentAt,false"})
    void comparesTimestampsOfOneVersionUnlessIdIsEqual(
            String field, String firstId, String secondId, String ignored, boolean rejects) {
        if (ignored != null) {
            props.put("duplicates.ignored.fields", ignored);
        }
        checkVersions();
        checkedId = firstId;
        write("a", Map.of(field, "2027-01-09T09:00:00Z"), APPLIED);
        checkedId = secondId;

        assertThat(write("a", Map.of(field, "2027-01-09T14:00:00Z"), DUPLICATE).isPresent())
                .isEqualTo(rejects);
    }

    @Test
    void onlyWarnsUnlessTaskHasAppliedFirst() {
        checkIds();
        order(1, "Changed", "rejected once", DUPLICATE);

        assertThat(LogCapture.during(() ->
                        assertThat(order(1, "Changed", "repaired", DUPLICATE)).isEmpty()))
                .contains("same event ID");
    }

    @Test
    void comparesDistantEventsOfBusyTopic() {
        checkIds();
        IntStream.range(0, 30_000).forEach(order -> order(order, "Changed", "paid", APPLIED));

        assertThat(IntStream.range(5_000, 10_000).mapToObj(order -> order(order, "Changed", "cancelled", DUPLICATE)))
                .anyMatch(Optional::isPresent);
    }

    /** The stopped task's partition goes to another task, or to a restarted one that has a backlog. */
    @Test
    void stopsBusyTaskWhereAnotherHasStopped() {
        props.putAll(Map.of("name", "stopped-at-conflict", "errors.tolerance", "none"));
        checkIds();
        order(0, "Changed", "paid", APPLIED);
        SinkRecord reusing = orders.key("o-0").value(Map.of("status", "cancelled"));
        assertThat(complete(reusing, DUPLICATE)).isPresent();

        checkIds();
        IntStream.range(1, 30_000).forEach(order -> order(order, "Changed", "paid", APPLIED));

        assertThat(complete(reusing, DUPLICATE)).isPresent();
    }

    @Test
    void comparesTypesOnlyIfBothRecordsHaveOne() {
        props.put("when.from", "header.type");
        checkIds();
        complete(orders.key("k").header("type", "Paid").value("a"), APPLIED);

        assertThat(complete(orders.key("k").value("a"), DUPLICATE)).isEmpty();
        assertThat(complete(orders.key("k").header("type", "Shipped").value("a"), DUPLICATE))
                .isPresent();
    }

    @Test
    void ignoresWrittenPositionAndMetadata() {
        check = ConflictCheck.ofIds(
                event -> Optional.of(new EventId.OfText("id")), (record, event) -> record.kafkaOffset(), props);
        write("k", Map.of("total", 7, "__op", "c"), APPLIED);

        assertThat(write("k", Map.of("total", 7, "__op", "r"), DUPLICATE)).isEmpty();
    }

    @Test
    void warnsOnceOfConstantVersionAfterBacklog() {
        checkVersions();
        IntStream.range(0, 20_000).forEach(row -> write("old-" + row, "secret", APPLIED));

        String log = LogCapture.during(
                () -> IntStream.range(0, 2_000).forEach(change -> write(change % 100, "secret" + change, DUPLICATE)));

        assertThat(log)
                .containsOnlyOnce("the same key and the same version")
                .contains("version.from")
                .doesNotContain("secret");
    }

    @Test
    void ignoresDuplicatesWithReorderedFields() {
        checkVersions();
        write("a", SinkRecords.fields("x", 1, "y", new byte[] {2}), APPLIED);

        assertThat(write("a", SinkRecords.fields("y", new byte[] {2}, "x", 1L), DUPLICATE))
                .isEmpty();
    }

    @Test
    void distinguishesSimilarKeys() {
        checkVersions();

        String log = LogCapture.during(() -> {
            IntStream.range(0, 10_000).forEach(n -> write(List.of(n / 100, n % 100), n, APPLIED));
            IntStream.range(0, 4).forEach(n -> write(n % 2 == 0 ? "Aa" : "BB", n % 2, APPLIED));
        });

        assertThat(log).doesNotContain("same version");
    }

    @Test
    void comparesRecordsWithInsertedOffset() {
        props.putAll(Map.of("transforms", "position", "transforms.position.offset.field", "offset"));
        checkVersions();
        write("a", Map.of("offset", 0, "total", 7), APPLIED);

        assertThat(write("a", Map.of("offset", 1, "total", 7), DUPLICATE)).isEmpty();
        assertThat(write("a", Map.of("offset", 2, "total", 8), DUPLICATE).orElseThrow())
                .hasMessageContaining("a higher version");
    }

    @ParameterizedTest
    @CsvSource({"offset.field, false", "static.field, true"})
    void ignoresOffsetThatLaterTransformMoves(String option, boolean rejects) {
        props.put("transforms", "position,wrap");
        props.put("transforms.position." + option, "offset");
        props.put("transforms.wrap.type", "org.apache.kafka.connect.transforms.HoistField$Value");
        checkVersions();
        write("a", Map.of("row", Map.of("offset", 0)), APPLIED);

        assertThat(write("a", Map.of("row", Map.of("offset", 1)), DUPLICATE).isPresent())
                .isEqualTo(rejects);
    }

    private void checkIds() {
        check = ConflictCheck.ofIds(
                event -> Optional.of(new EventId.OfText(key.toString())),
                (record, event) -> Fingerprint.of(record.value()),
                props);
    }

    private void checkVersions() {
        MetadataFields metadata = new MetadataFields(props);
        check = ConflictCheck.ofVersions(
                (record, event) -> Optional.of(new VersionedWrite(
                        Fingerprint.of(record.key()), 1, () -> Fingerprint.of(metadata.removedFrom(record.value())))),
                event -> Optional.ofNullable(checkedId).map(EventId.OfText::new),
                props,
                TaskMetrics.detached());
    }

    private Optional<RecordException> order(int order, String type, String status, Outcome outcome) {
        return complete(orders.key("o-" + order).header("eventType", type).value(Map.of("status", status)), outcome);
    }

    private Optional<RecordException> write(Object row, Object value, Outcome outcome) {
        return complete(orders.key(row).value(value), outcome);
    }

    private Optional<RecordException> complete(SinkRecord record, Outcome outcome) {
        key = record.key();
        PendingRecord<String> entry = pending.deliver(record);
        check.converted(entry, record);
        return check.completed(entry, outcome);
    }
}
