package io.effectivelyonce.jdbc.sql;

/**
 * Thrown if several executions of a statement can't be combined into one. The message gives the reason, worded to
 * follow "because".
 */
public final class NotCombinableException extends Exception {
    private static final long serialVersionUID = 1L;

    public NotCombinableException(String reason) {
        super(reason, null, false, false);
    }

    /** Throws this exception with the reason if the condition is true. */
    public static void refuseIf(boolean obstacle, String reason) throws NotCombinableException {
        if (obstacle) {
            throw new NotCombinableException(reason);
        }
    }
}
