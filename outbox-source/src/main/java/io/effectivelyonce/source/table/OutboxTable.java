package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * The definition of the outbox.
 *
 * @param name its name with the schema
 * @param mark the column that marks published rows
 */
public record OutboxTable<C extends Column>(TableName name, List<C> columns, C order, Optional<C> mark) {
    /** Throws {@link OptionException} if the table doesn't fit the configuration. */
    public static <C extends Column> OutboxTable<C> of(TableName name, List<C> columns, SourceConfig config) {
        if (columns.stream().noneMatch(Column::inKey)) {
            throw new OptionException(
                    SourceOptions.TABLE, name + " has no primary key, by which its rows could be marked; add one");
        }
        Optional<C> mark = config.publishedColumn().map(column -> find(columns, SourceOptions.PUBLISHED, column));
        mark.ifPresent(column -> checkMark(column, config));
        return new OutboxTable<>(name, columns, find(columns, SourceOptions.ORDER, config.orderColumn()), mark);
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
    public static <C extends Column> C find(List<C> columns, String option, String name) {
        return columns.stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new OptionException(
                        option,
                        "the table has no column " + name + "; name one of "
                                + columns.stream().map(Column::name).collect(joining(", "))));
    }

    public String schema() {
        return name.parts().get(0);
    }

    public List<C> key() {
        return columns.stream().filter(Column::inKey).toList();
    }

    public String keySql() {
        return key().stream().map(Column::sql).collect(joining(", "));
    }

    public String simpleName() {
        return name.parts().get(1);
    }

    /** Reads a result that has all columns from the index {@code first} on. */
    public Struct values(Schema rowSchema, ResultSet row, int first) throws SQLException {
        Struct values = new Struct(rowSchema);
        for (Field field : rowSchema.fields()) {
            Object value = columns.get(field.index()).read(row, first + field.index());
            if (value == null && !field.schema().isOptional()) {
                // the retry reads the definition again
                throw new SQLException("a column allows null now", "40001");
            }
            values.put(field, value);
        }
        return values;
    }

    /** The column that tells the age of a row. */
    public Optional<C> created() {
        return Stream.concat(
                        Stream.of(order),
                        columns.stream().filter(column -> column.name().equals("created_at")))
                .filter(Column::isInstant)
                .findFirst();
    }
}
