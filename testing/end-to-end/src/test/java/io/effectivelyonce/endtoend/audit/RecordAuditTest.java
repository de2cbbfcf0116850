package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RecordAuditTest {
    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final List<ConsumerRecord<String, String>> RECORDS =
            LongStream.range(0, 5).mapToObj(RecordAuditTest::record).toList();

    @Test
    void anEffectOrADeadLetterAccountsForARecord() {
        assertThat(audit(Set.of(0L, 1L, 3L, 4L), Set.of(2L), Set.of(), 5).violations())
                .isEmpty();
    }

    @Test
    void aRecordWithoutAnOutcomeIsLostAndNamed() {
        AuditResult result = audit(Set.of(0L, 1L, 4L), Set.of(2L), Set.of(), 5);

        assertThat(result.violations()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(ViolationKind.LOST);
            assertThat(finding.what()).startsWith("topic orders, partition 0, offset 3:");
        });
        assertThat(result.expected()).isEqualTo(5);
        assertThat(result.found()).isEqualTo(4);
    }

    @Test
    void aRecordThatWasAppliedAndRejectedIsWrong() {
        assertThat(audit(Set.of(0L, 1L, 2L, 3L, 4L), Set.of(2L), Set.of(), 5).violations())
                .extracting(Violation::kind)
                .containsExactly(ViolationKind.WRONG);
    }

    @Test
    void aTaskThatStoppedAtARecordAccountsForItAndForWhatFollows() {
        for (long committed : new long[] {0, 3}) {
            assertThat(audit(Set.of(0L, 1L, 2L), Set.of(), Set.of(3L), committed)
                            .violations())
                    .isEmpty();
        }
    }

    @Test
    void aRecordAtWhichATaskStoppedIsLostIfALaterOffsetIsCommitted() {
        assertThat(audit(Set.of(0L, 1L, 2L, 4L), Set.of(), Set.of(3L), 4).violations())
                .extracting(Violation::kind)
                .containsExactly(ViolationKind.LOST);
    }

    @Test
    void aRecordBeforeTheStopIsNotExcusedByIt() {
        assertThat(audit(Set.of(0L, 2L), Set.of(), Set.of(3L), 0).violations())
                .extracting(Violation::what)
                .singleElement()
                .asString()
                .contains("offset 1:");
    }

    @Test
    void theTraceOfATaskNamesTheRecord() {
        assertThat(RecordCoordinates.in(
                        "ConnectException: topic orders, partition 0, offset 31: the record is invalid"))
                .containsExactly(new RecordCoordinates(TOPIC, 0, 31));
    }

    private static AuditResult audit(Set<Long> applied, Set<Long> rejected, Set<Long> stops, long committed) {
        return new RecordAudit(
                        record -> applied.contains(record.offset()),
                        rejected.stream().map(RecordAuditTest::letter).toList(),
                        Set.copyOf(stops.stream()
                                .map(offset -> new RecordCoordinates(TOPIC, 0, offset))
                                .toList()))
                .audit("sink", RECORDS, Map.of(PARTITION, committed));
    }

    private static ConsumerRecord<String, String> record(long offset) {
        return new ConsumerRecord<>(TOPIC, 0, offset, "key", "value");
    }

    private static ConsumerRecord<String, String> letter(long offset) {
        ConsumerRecord<String, String> letter = new ConsumerRecord<>("dead-letters", 0, 0, "key", "value");
        Map.of("topic", TOPIC, "partition", "0", "offset", Long.toString(offset))
                .forEach((name, value) ->
                        letter.headers().add("__connect.errors." + name, value.getBytes(StandardCharsets.UTF_8)));
        return letter;
    }
}
