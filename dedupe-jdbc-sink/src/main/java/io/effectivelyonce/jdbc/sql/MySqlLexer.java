package io.effectivelyonce.jdbc.sql;

import java.util.List;

/** Finds the named parameters of a MySQL statement. The sink's sessions never have NO_BACKSLASH_ESCAPES, and what is in double quotes is skipped, be it text or a name. */
final class MySqlLexer extends SqlLexer {
    MySqlLexer(String sql) {
        super(sql, List.of("INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "WITH", "CALL"));
    }

    @Override
    boolean comment() {
        int start = at;
        if (sql.startsWith("--", at) && at + 2 < sql.length() && sql.charAt(at + 2) > ' ') {
            // the server reads two signs, and a driver may read a comment
            throw new SqlSyntaxException(at, "write a space after -- for a comment, or between two minus signs");
        }
        if (sql.startsWith("--", at) || sql.startsWith("#", at)) {
            lineComment("\n");
        } else if (sql.startsWith("/*", at)) {
            blockComment();
        }
        return at > start;
    }

    private void blockComment() {
        if (sql.startsWith("/*!", at) || sql.startsWith("/*M!", at)) {
            throw new SqlSyntaxException(at, "the server would execute this comment; write it as plain SQL");
        }
        int end = sql.indexOf("*/", at + 2);
        if (end < 0) {
            throw new SqlSyntaxException(at, "the comment is not closed");
        }
        at = end + 2;
    }

    @Override
    void sign(char c) {
        switch (c) {
            case '\'', '"' -> quoted(c, true);
            case '`' -> quoted(c, false);
            case '?' -> throw new SqlSyntaxException(at, "name the parameter, as in :quantity");
            case ':' -> colon(true);
            default -> numberOrSign();
        }
    }
}
