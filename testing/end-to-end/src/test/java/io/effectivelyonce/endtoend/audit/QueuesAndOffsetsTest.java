package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.audit.DeadLetterAudit.Letter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests the audits for which {@code ControlsIT} has no broken sink. */
class QueuesAndOffsetsTest {
    private static final TopicPartition PARTITION = new TopicPartition("outbox.event.order", 0);
    private static final Map<TopicPartition, OffsetAudit.Range> DUE = Map.of(PARTITION, new OffsetAudit.Range(7, 8));

    @Test
    void anInvalidRecordMayBeDeadLetteredMoreThanOnce() {
        assertThat(DeadLetterAudit.audit(Set.of("poison-1"), List.of(letter("poison-1"), letter("poison-1")))
                        .violations())
                .isEmpty();
    }

    @Test
    void aMissingDeadLetterIsLostAndOneOfAValidEventIsWronglyRejected() {
        assertThat(DeadLetterAudit.audit(Set.of("poison-1"), List.of(letter("order-1")))
                        .violations())
                .extracting(Violation::kind)
                .containsExactly(ViolationKind.WRONGLY_REJECTED, ViolationKind.LOST);
    }

    @Test
    void anOffsetMayBeAfterTheLastRecordOrAfterItsTransactionMarker() {
        for (long at : new long[] {7, 8}) {
            assertThat(OffsetAudit.audit("sink", DUE, Map.of(PARTITION, at)).violations())
                    .isEmpty();
        }
    }

    @Test
    void aMissingOrLowOffsetIsLostAndOneAfterTheEndOfTheLogIsWrong() {
        assertThat(kind(Map.of(PARTITION, 6L))).isEqualTo(ViolationKind.LOST);
        assertThat(kind(Map.of())).isEqualTo(ViolationKind.LOST);
        assertThat(kind(Map.of(PARTITION, 9L))).isEqualTo(ViolationKind.WRONG);
    }

    private static ViolationKind kind(Map<TopicPartition, Long> committed) {
        List<Violation> violations = OffsetAudit.audit("sink", DUE, committed).violations();
        assertThat(violations).hasSize(1);
        return violations.get(0).kind();
    }

    private static Letter letter(String key) {
        return new Letter(key, "dead-letters.business, partition 0");
    }
}
