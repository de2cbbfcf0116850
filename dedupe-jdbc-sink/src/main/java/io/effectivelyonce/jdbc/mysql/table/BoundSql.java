package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.MySqlLiterals;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Builds an SQL statement and collects the values of its parameters. */
final class BoundSql {
    private final StringBuilder text = new StringBuilder();
    private final List<Object> values = new ArrayList<>();

    BoundSql(String beginning) {
        text.append(beginning);
    }

    static String quoted(String name) {
        return IdentifierSyntax.MYSQL.quoted(name);
    }

    BoundSql add(String sql) {
        text.append(sql);
        return this;
    }

    BoundSql bind(Object value) {
        return bind("?", value);
    }

    /** Adds SQL that has one parameter. */
    BoundSql bind(String sql, Object value) {
        values.add(value);
        return add(sql);
    }

    /** Calls {@code item} for each index below {@code count}, and adds the separator between the calls. */
    BoundSql list(int count, String separator, IntConsumer item) {
        for (int i = 0; i < count; i++) {
            add(i == 0 ? "" : separator);
            item.accept(i);
        }
        return this;
    }

    String text() {
        return text.toString();
    }

    String withValues() {
        return MySqlLiterals.inline(text(), values.toArray());
    }

    List<Object> values() {
        return values;
    }
}
