package io.effectivelyonce.sink;

import io.effectivelyonce.core.PrintableText;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * An error that concerns a single record. The record goes to the dead letter queue, or fails the task if the user has
 * configured that. The message says what was found and what to do, and never contains a value of the record.
 *
 * <p>The exception has no cause, because messages of drivers and servers may quote the row.
 */
public final class RecordException extends ConnectException {
    private static final long serialVersionUID = 1L;

    /** What happens to the record. */
    public enum Reaction {
        /** Handle the record according to Connect's {@code errors.tolerance} and dead letter queue. */
        REJECT,
        /** Fail the task at this record, whatever {@code errors.tolerance} says. */
        FAIL
    }

    /** In the message of a dead letter, only what follows these words may contain values. */
    public static final String BEFORE_DETAIL = ". The response: ";

    /**
     * These words in the message of a dead letter mean that the record has probably been applied, so sending it again
     * may repeat the effect.
     */
    public static final String PROBABLY_DELIVERED = "probably delivered: ";

    /**
     * These words in the message of a dead letter mean that an attempt ended without a clear response, so the record
     * may have been applied.
     */
    public static final String MAY_BE_PROCESSED = "the receiver may have processed it anyway";

    /**
     * These words in the message of a dead letter mean that the claim or the version in the target is that of another
     * record.
     */
    public static final String CONFLICT = "it conflicts with a record that was applied: ";

    /**
     * These words in the message of a dead letter mean that the record was never tried, because its key is blocked. The
     * coordinates of the key's first held record follow them.
     */
    public static final String FOLLOWS = "it waits behind an earlier dead letter of its key, ";

    /** The reason code of errors that no server has reported. */
    private static final String RECORD = "record";

    private final Reaction reaction;
    private final String reason;
    private final String detail;

    /** Creates an error for which the record is rejected if the error handling of Connect allows that. */
    public RecordException(String problemAndFix) {
        this(Reaction.REJECT, problemAndFix);
    }

    public RecordException(Reaction reaction, String problemAndFix) {
        this(reaction, problemAndFix, RECORD, "");
    }

    private RecordException(Reaction reaction, String problemAndFix, String reason, String detail) {
        super(problemAndFix);
        this.reaction = reaction;
        this.reason = reason;
        this.detail = detail;
    }

    /** Returns the same error with a short code by which it is counted, such as a SQLSTATE. */
    public RecordException withReason(String code) {
        return new RecordException(reaction, getMessage(), code, detail);
    }

    /** Returns the same error with the record's coordinates before its message. */
    public RecordException withContext(String where) {
        return new RecordException(reaction, where + ": " + getMessage(), reason, detail);
    }

    /**
     * Returns the same error with text that the user wants in the dead letter. That text may contain values, so it is
     * not part of the message.
     */
    public RecordException withDetail(String text) {
        return new RecordException(reaction, getMessage(), reason, text);
    }

    /** Returns the same error with at most this many characters of a server's response as its detail. */
    public RecordException withResponseUpTo(int length) {
        String response = detail.substring(Math.min(detail.length(), BEFORE_DETAIL.length()));
        int end = response.offsetByCodePoints(0, Math.min(length, response.codePointCount(0, response.length())));
        return withDetail(end == 0 ? "" : BEFORE_DETAIL + response.substring(0, end));
    }

    /** Returns the same error with the detail at the end of its message, which must not be logged. */
    RecordException showingDetail() {
        return new RecordException(reaction, getMessage() + detail, reason, "");
    }

    /**
     * Returns the message for logs, which is also the one in a stack trace. The message itself keeps every character,
     * because the CLI reads the event ID from it in a dead letter.
     */
    @Override
    public String getLocalizedMessage() {
        return PrintableText.of(getMessage());
    }

    /** Returns the number of characters in the message and the detail. */
    int length() {
        return getMessage().length() + detail.length();
    }

    /** Returns the code by which the error is counted. */
    public String reason() {
        return reason;
    }

    public Reaction reaction() {
        return reaction;
    }

    /**
     * Returns whether the message of a dead letter says that its record may have been applied. A server's response that
     * is quoted in the message is not searched.
     */
    public static boolean saysProbablyDelivered(String message) {
        return saysKeyIsKnown(message) || withoutDetail(message).contains(MAY_BE_PROCESSED);
    }

    /** Returns whether the message of a dead letter says that the endpoint seems to know its idempotency key. */
    public static boolean saysKeyIsKnown(String message) {
        return withoutDetail(message).contains(PROBABLY_DELIVERED);
    }

    /** Returns whether the message of a dead letter says that another record has its ID or its version. */
    public static boolean saysConflict(String message) {
        return withoutDetail(message).contains(CONFLICT);
    }

    private static String withoutDetail(String message) {
        int detail = message.indexOf(BEFORE_DETAIL);
        return detail < 0 ? message : message.substring(0, detail);
    }
}
