package io.effectivelyonce.cli.connect;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The reason for which a source's producer could not write a record.
 *
 * @param reason Kafka's exception with its message, which names sizes, times and topics, but no key or value
 */
public record SendFailure(Kind kind, String reason) {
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
        UNCONFIRMED("TimeoutException: (?:Expiring \\d+ record|Timeout expired .*awaiting EndTxn)");

        private final Pattern cause;

        Kind(String beginning) {
            // A cause follows a frame, which a value in another exception's message doesn't.
            cause = Pattern.compile("(?m)(?:\\A|^\t.*\\RCaused by: )org\\.apache\\.kafka\\.common\\.(?:errors\\.)?("
                    + beginning + ".*)");
        }
    }

    static Optional<SendFailure> in(String trace) {
        return Stream.of(Kind.values())
                .flatMap(kind -> kind.cause.matcher(trace).results().map(found -> new SendFailure(kind, found.group(1))))
                .findFirst();
    }
}
