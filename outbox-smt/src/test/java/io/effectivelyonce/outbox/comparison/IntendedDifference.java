package io.effectivelyonce.outbox.comparison;

import io.effectivelyonce.outbox.config.TopicNameValidator;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.testing.TransformResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The cases in which this transform deliberately differs from EventRouter, each with a predicate for the two results.
 * The transform accepts what it can convert exactly. It refuses a row that would fail in the converter or the producer,
 * because only here can the row be named or quarantined.
 */
public record IntendedDifference(String name, BiPredicate<TransformResult, TransformResult> shape) {
    public static final List<IntendedDifference> ALL = List.of(
            new IntendedDifference(
                    "a constant topic needs no column",
                    (theirs, ours) -> theirs instanceof TransformResult.Failed failed
                            && String.valueOf(failed.cause().getMessage())
                                    .matches("(?i)(aggregate)?type is not a valid field name")
                            && ours instanceof TransformResult.Event event
                            && event.record().topic().equals("fixed")),
            new IntendedDifference(
                    "an array as the payload",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && payload(event.record().value()) instanceof String
                            && ours instanceof TransformResult.Event expanded
                            && payload(expanded.record().value()) instanceof List),
            new IntendedDifference(
                    "invalid topic",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && TopicNameValidator.flawOf(event.record().topic()).isPresent()
                            && failsWith(ours, "valid topic name")),
            new IntendedDifference(
                    "unusable event ID",
                    (theirs, ours) -> theirs instanceof TransformResult.Event && failsWith(ours, "event ID")),
            new IntendedDifference(
                    "unusable partition",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && event.record().kafkaPartition() != null
                            && event.record().kafkaPartition() < 0
                            && failsWith(ours, "a whole number from 0 to 2147483647")),
            new IntendedDifference(
                    "unusable timestamp",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && event.record().timestamp() != null
                            && event.record().timestamp() < 0
                            && failsWith(ours, "a time since 1970")),
            new IntendedDifference(
                    "more types of numbers and times",
                    (theirs, ours) -> theirs instanceof TransformResult.Failed failed
                            && ours instanceof TransformResult.Event
                            && (failed.cause().getClass() == ClassCastException.class
                                    || failed.cause().getMessage().contains("is not of type")
                                    || failed.cause().getMessage().contains("Unsupported field type"))),
            new IntendedDifference(
                    "a placed null stays null",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && ours instanceof TransformResult.Event withNull
                            && !withNull.differencesTo(event).isEmpty()
                            && withDefaults(withNull.record())
                                    .differencesTo(event)
                                    .isEmpty()),
            new IntendedDifference(
                    "no bytes are an empty payload",
                    (theirs, ours) -> theirs instanceof TransformResult.Event event
                            && isEmpty(event.record().value())
                            && ours instanceof TransformResult.Event tombstone
                            && tombstone.record().value() == null));

    public boolean explains(TransformResult theirs, TransformResult ours) {
        return shape.test(theirs, ours);
    }

    /** The event with the defaults in place of the nulls in its headers and its envelope. */
    private static TransformResult.Event withDefaults(SourceRecord event) {
        Headers headers = new ConnectHeaders();
        for (Header header : event.headers()) {
            Object value = header.value() == null ? header.schema().defaultValue() : header.value();
            headers.add(header.key(), value, header.schema());
        }
        Object value = event.value();
        if (value instanceof Struct envelope) {
            Struct filled = new Struct(envelope.schema());
            envelope.schema().fields().forEach(field -> filled.put(field, envelope.get(field)));
            value = filled;
        }
        return new TransformResult.Event(event.newRecord(
                event.topic(),
                event.kafkaPartition(),
                event.keySchema(),
                event.key(),
                event.valueSchema(),
                value,
                event.timestamp(),
                headers));
    }

    private static boolean failsWith(TransformResult outcome, String expected) {
        return outcome instanceof TransformResult.Failed failed
                && failed.cause() instanceof InvalidRowException error
                && error.expected().contains(expected);
    }

    private static Object payload(Object value) {
        return value instanceof Struct struct && struct.schema().field(ColumnPlacement.PAYLOAD) != null
                ? struct.get(ColumnPlacement.PAYLOAD)
                : value;
    }

    private static boolean isEmpty(Object value) {
        Object payload = payload(value);
        return (payload instanceof byte[] bytes && bytes.length == 0)
                || (payload instanceof ByteBuffer buffer && !buffer.hasRemaining());
    }
}
