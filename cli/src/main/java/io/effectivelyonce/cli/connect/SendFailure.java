package io.effectivelyonce.cli.connect;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reason why a source's producer could not write a record.
 *
 * @param reason Kafka's exception with its message, which can contain sizes, times and topics, but no key or value
 */
public record SendFailure(Kind kind, String reason) {
    private static final String KAFKA = "org\\.apache\\.kafka\\.common\\.(?:errors\\.)?";

    /** Unlike a value in a message, a cause follows a frame, or one of Kafka's exceptions, which may have no frames. */
    private static final String BEFORE_CAUSE = "(?m)(?:\\A|^(?:\t|Caused by: " + KAFKA + ").*\\RCaused by: )";

    /** If Connect creates the topics, only its own exception identifies an illegal topic name. */
    private static final Pattern TOPIC = Pattern.compile("\\A\\S+: Error while attempting to \\S+ topic\\S* ('.*')");

    /** The known failures. If a stack trace matches several, the first one counts. */
    public enum Kind {
        TOO_LARGE_FOR_PRODUCER("RecordTooLargeException: The message is \\d+ bytes"),
        TOO_LARGE_FOR_TOPIC("RecordTooLargeException: "),
        NO_KEY("InvalidRecordException: .*Compacted topic"),
        /** Connect keeps only the first error of a batch, which can be that of a valid record. */
        INVALID_BATCH("KafkaException: Failed to append record because it was part of a batch"),
        INVALID_TIMESTAMP("InvalidTimestampException: "),
        ILLEGAL_TOPIC("InvalidTopicException: "),
        MISSING_PARTITION("TimeoutException: Partition \\d+ of topic "),
        MISSING_TOPIC("TimeoutException: Topic \\S+ not present in metadata"),
        UNCONFIRMED("TimeoutException: Timeout expired .*awaiting EndTxn");

        private final Pattern cause;

        Kind(String beginning) {
            cause = Pattern.compile(BEFORE_CAUSE + KAFKA + "(" + beginning + ".*)");
        }
    }

    static Optional<SendFailure> in(String trace) {
        Matcher named = TOPIC.matcher(trace);
        String topic = named.find() ? " (" + named.group(1) + ")" : "";
        return Stream.of(Kind.values())
                .flatMap(kind -> kind.cause
                        .matcher(trace)
                        .results()
                        .map(found -> found.group(1).replaceFirst("\\.$", ""))
                        .map(reason -> new SendFailure(kind, reason + topic)))
                .findFirst();
    }
}
