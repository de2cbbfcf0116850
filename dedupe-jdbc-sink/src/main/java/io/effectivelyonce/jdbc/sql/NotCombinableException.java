package io.effectivelyonce.jdbc.sql;

/** Executions of a statement can't be combined in some way. The message is the reason, as the part of a sentence after "because". */
public final class NotCombinableException extends Exception {
    private static final long serialVersionUID = 1L;

    public NotCombinableException(String reason) {
        super(reason, null, false, false);
    }

    /** Throws if the obstacle exists. */
    public static void refuseIf(boolean obstacle, String reason) throws NotCombinableException {
        if (obstacle) {
            throw new NotCombinableException(reason);
        }
    }
}
