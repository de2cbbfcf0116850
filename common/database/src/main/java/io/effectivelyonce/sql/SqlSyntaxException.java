package io.effectivelyonce.sql;

/** Thrown if configured SQL can't be parsed. The message includes the position of the problem. */
public final class SqlSyntaxException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public SqlSyntaxException(int position, String problem) {
        super("position " + (position + 1) + ": " + problem);
    }
}
