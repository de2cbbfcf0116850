package io.effectivelyonce.source;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The definition of the outbox.
 *
 * @param name its name with the schema
 * @param mark the column that marks published rows
 */
record OutboxTable(TableName name, List<Column> columns, Column order, Optional<Column> mark) {
    private static final String NAME = """
            SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE c.oid = ?::text::regclass""";
    private static final String COLUMNS = """
            SELECT attname, coalesce(base.typname, t.typname), format_type(atttypid, atttypmod),
              greatest(atttypmod, t.typtypmod), NOT attnotnull,
              EXISTS (SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'p' AND attnum = ANY (conkey))
            FROM pg_attribute JOIN pg_type t ON t.oid = atttypid LEFT JOIN pg_type base ON base.oid = t.typbasetype
            WHERE attrelid = ?::text::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";

    /** Reads the catalog, and throws {@link OptionException} if the table doesn't fit the configuration. */
    static OutboxTable read(Connection connection, SourceConfig config) throws SQLException {
        TableName name = Sql.query(
                        connection,
                        NAME,
                        row -> new TableName(List.of(row.getString(1), row.getString(2))),
                        config.table().sql())
                .get(0);
        List<Column> columns = Sql.query(
                connection,
                COLUMNS,
                row -> new Column(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getInt(4),
                        row.getBoolean(5),
                        row.getBoolean(6)),
                name.sql());
        if (columns.stream().noneMatch(Column::inKey)) {
            throw new OptionException(
                    SourceOptions.TABLE, name + " has no primary key, by which its rows could be marked; add one");
        }
        Optional<Column> mark = config.publishedColumn().map(column -> find(columns, SourceOptions.PUBLISHED, column));
        mark.ifPresent(column -> checkMark(column, config));
        return new OutboxTable(name, columns, find(columns, SourceOptions.ORDER, config.orderColumn()), mark);
    }

    private static void checkMark(Column mark, SourceConfig config) {
        if (!mark.isBoolean() && !(mark.isTimestamp() && mark.nullable())) {
            throw new OptionException(
                    SourceOptions.PUBLISHED,
                    "column " + mark.name() + " must be a boolean or a timestamp that allows null");
        }
        if (mark.isBoolean() && config.deletesLater()) {
            throw new OptionException(
                    SourceOptions.RETENTION,
                    "the boolean " + mark.name()
                            + " doesn't say when a row was published; use a timestamp, or set -1 or 0");
        }
    }

    /** The column that an option names. */
    static Column find(List<Column> columns, String option, String name) {
        return columns.stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new OptionException(
                        option,
                        "the table has no column " + name + "; name one of "
                                + columns.stream().map(Column::name).collect(joining(", "))));
    }

    String schema() {
        return name.parts().get(0);
    }

    List<Column> key() {
        return columns.stream().filter(Column::inKey).toList();
    }

    String keySql() {
        return key().stream().map(Column::sql).collect(joining(", "));
    }

    /** The condition for unpublished rows, as a partial index would have it. */
    String unpublished() {
        return mark.map(column -> {
                    if (column.isBoolean()) {
                        return column.nullable() ? column.sql() + " IS NOT TRUE" : "NOT " + column.sql();
                    }
                    return column.sql() + " IS NULL";
                })
                .orElse("true");
    }

    /** An expression for the age of a row in milliseconds, by the server's clock; null if no column tells it. */
    String ageMs() {
        return Stream.concat(
                        Stream.of(order),
                        columns.stream().filter(column -> column.name().equals("created_at")))
                .filter(Column::isInstant)
                .findFirst()
                .map(column -> "1000 * (date_part('epoch', now()) - date_part('epoch', " + column.sql() + "))")
                .orElse("NULL::float8");
    }
}
