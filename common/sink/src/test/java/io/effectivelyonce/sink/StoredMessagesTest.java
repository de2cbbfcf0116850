package io.effectivelyonce.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.util.List;
import java.util.regex.Matcher;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

/**
 * Pins the message fragments that are stored in dead letters and task statuses, and parsed later. Rewording one makes
 * the CLI misread existing dead letters, and it could then resend a request that was already processed.
 */
class StoredMessagesTest {
    @Test
    void rejectionReasonsKeepTheirWording() {
        assertThat(RecordException.BEFORE_DETAIL).isEqualTo(". The response: ");
        assertThat(RecordException.PROBABLY_DELIVERED).isEqualTo("probably delivered: ");
        assertThat(RecordException.MAY_BE_PROCESSED).isEqualTo("the receiver may have processed it anyway");
        assertThat(RecordException.CONFLICT).isEqualTo("it conflicts with a record that was applied: ");
        assertThat(RecordException.FOLLOWS).isEqualTo("it waits behind an earlier dead letter of its key, ");
        assertThat(MessageParts.EVENT).isEqualTo("event ");
        assertThat(MessageParts.WITHOUT_ID).isEqualTo("without id");
    }

    @Test
    void taskFailuresKeepTheirWording() {
        assertThat(MessageParts.REUSED_OFFSETS).isEqualTo("docs/runbook/another-cluster.md");
        assertThat(MessageParts.COLLIDING_TOPICS).isEqualTo("docs/runbook/topics-and-indices.md#topics-that-collide");
        assertThat(MessageParts.REPAIR_OF_COPY)
                .isEqualTo("docs/guides/change-data-capture.md#find-and-repair-missing-wrong-or-extra-rows");
        assertThat(MessageParts.UNKNOWN_RESULT).isEqualTo("behavior.on.unknown");
        assertThat(MessageParts.HOLD_LIMIT).isEqualTo("the limit of holds.max.records");
        assertThat(MessageParts.ONLY_WAITS).isEqualTo("the record only waits behind an earlier dead letter of its key");
        assertThat(MessageParts.INVALID_ROW).isEqualTo(".InvalidRowException");
        assertThat(MessageParts.LOST_STATE_FIX).isEqualTo("""
                don't restart the task, because a new one may not notice the loss. If only the sink's own tables or \
                rows were removed, restore them exactly as they were, the offsets last. If the whole database is from \
                an old backup, replay the records with effectively-once replay. If you have no copy of the rows, see \
                docs/runbook/failover.md#if-the-sinks-own-rows-are-gone""");
    }

    @Test
    void aStoredRejectionStillRevealsALostTimestamp() {
        List<String> stages = List.of("TASK_PUT");

        assertThat(RestampedRecord.mayBeFromEarlierQueue(stages, List.of("re-driven with a queue's timestamp: x")))
                .isTrue();
        assertThat(RestampedRecord.mayBeFromEarlierQueue(stages, List.of("x"))).isFalse();
        assertThat(RestampedRecord.REASON).isEqualTo("queue-timestamp");
    }

    @Test
    void coordinatesKeepTheirFormat() {
        SinkRecord record = new SinkRecord("shop.orders", 3, null, null, null, null, 41);
        Matcher stored = Coordinates.IN_MESSAGE.matcher("topic shop.orders, partition 3, offset 41: invalid");

        assertThat(Coordinates.of(record)).isEqualTo("topic shop.orders, partition 3, offset 41");
        assertThat(stored.lookingAt()).isTrue();
        assertThat(List.of(stored.group(1), stored.group(2), stored.group(3)))
                .containsExactly("shop.orders", "3", "41");
    }
}
