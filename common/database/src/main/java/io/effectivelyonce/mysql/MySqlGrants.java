package io.effectivelyonce.mysql;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses SHOW GRANTS to find out whether the user has the TRIGGER privilege, which can't be tested by preparing a
 * statement.
 */
public final class MySqlGrants {
    private static final String NAME = "(\\*|`(?:[^`]|``)+`|\"(?:[^\"]|\"\")+\"|[^ .]+)";
    private static final Pattern LINE =
            Pattern.compile("(GRANT|REVOKE) (.+?) ON " + NAME + "\\." + NAME + " (?:TO|FROM) .*");
    private static final Pattern WILDCARD = Pattern.compile("\\\\?.");

    private final List<String> lines;
    private final String database;

    public MySqlGrants(Connection connection) throws SQLException {
        this.lines = Sql.texts(connection, "SHOW GRANTS");
        this.database = MySqlSessions.value(connection, "database()");
    }

    /**
     * Returns whether the user certainly sees the table's triggers. Otherwise the catalog may show no trigger although
     * the table has some.
     */
    public boolean showsTriggers(TableName table) {
        String schema = table.schema().orElse(database);
        boolean granted = false;
        // If several database patterns match, the server applies only one of them, so each must include the privilege.
        Map<String, Boolean> byPattern = new HashMap<>();
        for (String line : lines) {
            Matcher grant = LINE.matcher(line);
            if (grant.matches() && covers(grant.group(3), grant.group(4), schema, table.simpleName())) {
                boolean names = grant.group(2).matches("ALL PRIVILEGES|(.*, )?TRIGGER(,.*)?");
                if (grant.group(1).equals("REVOKE")) {
                    // SHOW GRANTS lists a partial revoke after the global grant that it limits.
                    granted &= !names;
                } else if (grant.group(4).equals("*") && !grant.group(3).equals("*")) {
                    byPattern.merge(grant.group(3), names, Boolean::logicalOr);
                } else {
                    granted |= names;
                }
            }
        }
        return granted || (!byPattern.isEmpty() && !byPattern.containsValue(false));
    }

    /** Returns whether a grant applies to the table. Only a grant on a whole database may contain wildcards. */
    private static boolean covers(String grantedSchema, String grantedTable, String schema, String table) {
        if (!grantedTable.equals("*")) {
            return unquoted(grantedSchema).equals(schema)
                    && unquoted(grantedTable).equals(table);
        }
        return grantedSchema.equals("*")
                || schema.matches(WILDCARD.matcher(unquoted(grantedSchema))
                        .replaceAll(sign -> Matcher.quoteReplacement(regexOf(sign.group()))));
    }

    private static String regexOf(String sign) {
        return switch (sign) {
            case "%" -> ".*";
            case "_" -> ".";
            default -> Pattern.quote(sign.length() > 1 && sign.startsWith("\\") ? sign.substring(1) : sign);
        };
    }

    private static String unquoted(String name) {
        String quote = name.substring(0, 1);
        return quote.matches("[`\"]") ? name.substring(1, name.length() - 1).replace(quote + quote, quote) : name;
    }
}
