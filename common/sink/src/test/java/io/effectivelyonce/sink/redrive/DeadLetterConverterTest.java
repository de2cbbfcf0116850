package io.effectivelyonce.sink.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterConverterTest {
    private final AtomicReference<SinkRecord> converted = new AtomicReference<>();
    private final DeadLetterConverter<String> converter = new DeadLetterConverter<>(Map.of(), record -> {
        converted.set(record);
        return new RecordConverter.Filtered<>();
    });

    @Test
    void aDeadLetterIsConvertedWithItsOriginalCoordinates() {
        converter.convert(deadLetter("dead-letters", headers("orders", "3", "4711")));

        assertThat(converted.get().topic()).isEqualTo("orders");
        assertThat(converted.get().originalTopic()).isEqualTo("orders");
        assertThat(converted.get().originalKafkaPartition()).isEqualTo(3);
        assertThat(converted.get().originalKafkaOffset()).isEqualTo(4711);
        assertThat(converted.get().value()).isEqualTo("value");
        assertThat(converted.get().timestamp()).isEqualTo(17L);
    }

    @Test
    void aRecordThatHasFailedTwiceKeepsThePlaceOfItsFirstFailure() {
        ConnectHeaders both = headers("orders", "3", "4711");
        headers("first-queue", "0", "2").forEach(both::add);

        converter.convert(deadLetter("dead-letters", both));

        assertThat(converted.get().topic()).isEqualTo("orders");
        assertThat(Coordinates.of(converted.get())).isEqualTo("topic orders, partition 3, offset 4711");
    }

    /** Connect's default header converter converts strings of digits to numbers. */
    @Test
    void headersMayBeNumbers() {
        converter.convert(deadLetter("dead-letters", headers("orders", (byte) 3, 4711L)));

        assertThat(converted.get().originalKafkaPartition()).isEqualTo(3);
        assertThat(converted.get().originalKafkaOffset()).isEqualTo(4711);
    }

    @Test
    void aTopicSetByATransformIsKept() {
        converter.convert(deadLetter("payments", headers("orders", "3", "4711")));

        assertThat(converted.get().topic()).isEqualTo("payments");
        assertThat(converted.get().originalTopic()).isEqualTo("orders");
    }

    @Test
    void aRecordWithoutItsOriginalCoordinatesIsInvalid() {
        assertThatThrownBy(() -> converter.convert(deadLetter("dead-letters", new ConnectHeaders())))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("errors.deadletterqueue.context.headers.enable");
        assertThatThrownBy(() -> converter.convert(deadLetter("dead-letters", headers("orders", "x", "4711"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("__connect.errors.partition");
        assertThatThrownBy(() -> converter.convert(deadLetter("dead-letters", headers("orders", "4294967296", "4711"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("__connect.errors.partition");
    }

    @ParameterizedTest
    @ValueSource(strings = {"timestamp", "timestamp.yyyy-MM", "timestamp?"})
    void refusesTimestampOfAQueue(String name) {
        DeadLetterConverter<Object> selecting = new DeadLetterConverter<>(
                Map.of(),
                record ->
                        new RecordConverter.Converted<>(Placeholder.parse(name).select(record), 0));
        ConnectHeaders twice = headers("orders", "3", "4711");
        headers("first-queue", "0", "2").forEach(twice::add);

        assertRefuses(selecting, restamped());
        assertThat(selecting.convert(deadLetter("dead-letters", twice))).isInstanceOf(RecordConverter.Converted.class);
        assertThat(selecting.convert(deadLetter("dead-letters", headers("orders", "3", "4711"))))
                .isInstanceOf(RecordConverter.Converted.class);
    }

    @ParameterizedTest
    @CsvSource({
        "TimestampRouter, topic.format, true",
        "InsertField$Value, timestamp.field, true",
        "InsertField$Value, offset.field, false",
        "TimestampConverter$Value, field, false",
        "RegexRouter, regex, false"
    })
    void refusesOnlyTransformsThatUseTimestamp(String type, String option, boolean refused) {
        Map<String, String> props = Map.of(
                "transforms",
                "one",
                "transforms.one.type",
                "org.apache.kafka.connect.transforms." + type,
                "transforms.one." + option,
                "x");
        DeadLetterConverter<String> transformed =
                new DeadLetterConverter<>(props, record -> new RecordConverter.Filtered<>());

        assertThat(transformed.convert(deadLetter("dead-letters", headers("orders", "3", "4711"))))
                .isInstanceOf(RecordConverter.Filtered.class);
        if (refused) {
            assertRefuses(transformed, restamped());
        } else {
            assertThat(transformed.convert(restamped())).isInstanceOf(RecordConverter.Filtered.class);
        }
    }

    @Test
    void refusesTimestampThatNoSinkHasChecked() {
        DeadLetterConverter<Object> rejecting = new DeadLetterConverter<>(Map.of(), record -> {
            throw new RecordException("the record has no id");
        });
        DeadLetterConverter<Object> selecting = new DeadLetterConverter<>(
                Map.of(),
                record -> new RecordConverter.Converted<>(
                        Placeholder.parse("timestamp").select(record), 0));
        String unchecked = catchThrowable(() -> rejecting.convert(restamped())).getMessage();

        assertRefuses(selecting, failedAgain("TASK_PUT", unchecked));
        assertRefuses(selecting, failedAgain("VALUE_CONVERTER", "no JSON"));
        assertThat(selecting.convert(failedAgain("TASK_PUT", "check violation")))
                .isInstanceOf(RecordConverter.Converted.class);
    }

    private static SinkRecord failedAgain(String stage, String message) {
        ConnectHeaders headers = headers("orders", "3", "4711");
        headers.addString("__connect.errors.stage", "VALUE_CONVERTER");
        headers("first-queue", "0", "2").forEach(headers::add);
        headers.addString("__connect.errors.stage", stage);
        headers.addString("__connect.errors.exception.message", message);
        return deadLetter("dead-letters", headers);
    }

    private static void assertRefuses(DeadLetterConverter<?> refusing, SinkRecord deadLetter) {
        assertThatThrownBy(() -> refusing.convert(deadLetter))
                .hasMessageContainingAll("reapply SINK --record orders:3:4711", "CreateTime")
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL));
    }

    private static SinkRecord restamped() {
        ConnectHeaders headers = headers("orders", "3", "4711");
        return new SinkRecord(
                "dead-letters", 0, null, "key", null, "value", 5, 17L, TimestampType.LOG_APPEND_TIME, headers);
    }

    private static ConnectHeaders headers(String topic, Object partition, Object offset) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.add("__connect.errors.topic", topic, null);
        headers.add("__connect.errors.partition", partition, null);
        headers.add("__connect.errors.offset", offset, null);
        return headers;
    }

    /** @param topic the topic after transforms */
    private static SinkRecord deadLetter(String topic, ConnectHeaders headers) {
        return new SinkRecord(
                topic, 0, null, "key", null, "value", 5, 17L, TimestampType.CREATE_TIME, headers, "dead-letters", 0, 5);
    }
}
