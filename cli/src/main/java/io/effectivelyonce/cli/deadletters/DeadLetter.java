package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.connect.StackTraces;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;

/**
 * A record in a dead letter queue (DLQ).
 *
 * @param original the record as the connector read it, with its original topic, partition and offset
 * @param reason the error without any values, so that it is equal for all records that failed in the same way
 * @param message the whole error, which may contain values. A sink's error has the form {@code topic orders, partition
 *     0, offset 7: event 42: REASON. The response: DETAIL}, in which the event and the response are optional
 */
public record DeadLetter(
        String connector,
        RecordPosition queuedAt,
        ConsumerRecord<byte[], byte[]> original,
        String reason,
        String message) {
    /** In the reason for an error that isn't one of our sinks', these words follow Connect's name of the stage. */
    static final String FAILS_WITH = " fails with ";

    private static final String PREFIX = "__connect.errors.";

    /** Matches the beginning of a sink's error message that contains an event ID, which is group 1. */
    private static final Pattern EVENT =
            Pattern.compile("(?s)^" + MessageParts.EVENT + "(?!" + MessageParts.WITHOUT_ID + ": )(.*?): ");

    /**
     * Parses a record of the DLQ. Returns empty if the record lacks the headers in which Connect identifies the
     * original record.
     */
    static Optional<DeadLetter> of(ConsumerRecord<byte[], byte[]> queued) {
        return RecordPosition.parse(
                        header(queued, "topic") + ":" + header(queued, "partition") + ":" + header(queued, "offset"))
                .map(position -> new DeadLetter(
                        header(queued, "connector.name"),
                        RecordPosition.of(queued),
                        original(position, queued),
                        reasonOf(queued),
                        header(queued, "exception.message")));
    }

    private static ConsumerRecord<byte[], byte[]> original(
            RecordPosition position, ConsumerRecord<byte[], byte[]> queued) {
        ConsumerRecord<byte[], byte[]> original =
                position.record(queued.timestamp(), queued.key(), queued.value(), originalHeaders(queued));
        // A DLQ can replace a record's timestamp with the time at which the dead letter was written.
        boolean restamped = queued.timestampType() == TimestampType.LOG_APPEND_TIME
                || RestampedRecord.mayBeFromEarlierQueue(
                        headers(queued, "stage"), headers(queued, "exception.message"));
        return restamped ? RecordPosition.restamped(original) : original;
    }

    /**
     * Returns a record's position with a checksum, which distinguishes it from the record at the same offset of a
     * recreated topic.
     */
    public static String fingerprint(ConsumerRecord<byte[], byte[]> original) {
        return RecordPosition.of(original) + ":" + checksum(original);
    }

    public static String checksum(ConsumerRecord<byte[], byte[]> original) {
        CRC32 content = new CRC32();
        Stream.of(original.key(), original.value()).filter(Objects::nonNull).forEach(content::update);
        return Long.toHexString(content.getValue());
    }

    /** Returns about how much memory the dead letter takes. */
    int bytes() {
        return RecordPosition.bytesOf(original) + message.length();
    }

    /**
     * Returns the event ID that the sink's error message names. An ID that contains a colon and a space is cut off
     * there.
     */
    Optional<String> eventId() {
        return Optional.of(EVENT.matcher(RecordPosition.removedFrom(message)))
                .filter(Matcher::find)
                .map(found -> found.group(1));
    }

    /**
     * Returns the original record's headers. Connect appends its error headers after them, beginning with the one for
     * the topic.
     */
    private static List<Header> originalHeaders(ConsumerRecord<byte[], byte[]> queued) {
        List<Header> all = List.of(queued.headers().toArray());
        // A header whose value hasn't been read keeps the whole buffer of Kafka's response in memory.
        return all.subList(0, all.stream().map(Header::key).toList().lastIndexOf(PREFIX + "topic")).stream()
                .<Header>map(header -> new RecordHeader(header.key(), header.value()))
                .toList();
    }

    private static String reasonOf(ConsumerRecord<byte[], byte[]> queued) {
        String type = header(queued, "exception.class.name");
        if (!type.equals(RecordException.class.getName())) {
            String thrown = type.substring(type.lastIndexOf('.') + 1);
            String root = StackTraces.rootCause(header(queued, "exception.stacktrace"))
                    .orElse(thrown);
            String stage = header(queued, "stage").toLowerCase(Locale.ROOT).replace('_', '.');
            return stage
                    + FAILS_WITH
                    + thrown
                    + (root.equals(thrown) ? "" : ", caused by " + root)
                    + (stage.endsWith("converter") ? ", so the sink can't read the record" : "");
        }
        return reasonIn(header(queued, "exception.message"));
    }

    /** Returns a sink's error message without the record's position, event ID and values. */
    public static String reasonIn(String message) {
        String withoutValues = message.split(Pattern.quote(RecordException.BEFORE_DETAIL), 2)[0];
        return RecordPosition.removedFrom(withoutValues).replaceFirst("(?s)^" + MessageParts.EVENT + ".*?: ", "");
    }

    private static List<String> headers(ConsumerRecord<byte[], byte[]> queued, String name) {
        return Stream.of(queued.headers().toArray())
                .filter(header -> header.key().equals(PREFIX + name) && header.value() != null)
                .map(header -> new String(header.value(), StandardCharsets.UTF_8))
                .toList();
    }

    private static String header(ConsumerRecord<byte[], byte[]> queued, String name) {
        return Texts.header(queued, PREFIX + name).orElse("");
    }
}
