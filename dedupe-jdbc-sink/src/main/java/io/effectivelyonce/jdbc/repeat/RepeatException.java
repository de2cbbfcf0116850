package io.effectivelyonce.jdbc.repeat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;

/** Asks the writer to roll its transaction back, and to write the same records again at once. */
public final class RepeatException extends DatabaseException {
    private static final long serialVersionUID = 1L;

    private final RepeatReason repeatReason;
    private final String subject;

    public RepeatException(RepeatReason reason) {
        this(reason, "");
    }

    /** @param subject what the reason is about, such as a table */
    public RepeatException(RepeatReason reason, String subject) {
        super(FailureCause.CONFLICT, SERIALIZATION_FAILURE, reason.describe(subject));
        this.repeatReason = reason;
        this.subject = subject;
    }

    public RepeatReason repeatReason() {
        return repeatReason;
    }

    public String subject() {
        return subject;
    }
}
