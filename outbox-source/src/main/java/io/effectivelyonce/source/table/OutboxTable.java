package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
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
 * @param cascade a foreign key by which the deletion of a row would delete others of this table; empty without a
 *     retention period
 * @param order the column in whose order rows are published
 * @param rows which rows are pending, and how they are marked as published
 */
public record OutboxTable<C extends Column>(
        TableName name, List<C> columns, C order, PendingRows<C> rows, Optional<String> cascade) {
    /** Throws {@link OptionException} if the table doesn't fit the configuration. */
    public static <C extends Column> OutboxTable<C> of(
            TableName name, List<C> columns, Optional<String> cascade, SourceConfig config) {
        if (columns.stream().noneMatch(Column::inKey)) {
            throw new OptionException(
                    SourceOptions.TABLE,
                    name + " has no primary key, by which its rows could be marked as published; add one");
        }
        PendingRows<C> rows = PendingRows.of(columns, config);
        if (config.deletesAtOnce()
                && cascade.isPresent()
                && rows.publishedColumn().isEmpty()) {
            throw new OptionException(
                    SourceOptions.RETENTION,
                    "foreign key " + cascade.get()
                            + " would also delete pending rows when a published row is deleted. Remove its ON DELETE"
                            + " CASCADE, or specify a timestamp or a boolean column in " + SourceOptions.PUBLISHED);
        }
        return new OutboxTable<>(
                name, columns, find(columns, SourceOptions.ORDER, config.orderColumn()), rows, cascade);
    }

    /** Whether a published row is deleted instead of updated. */
    public boolean deletesAtOnce(SourceConfig config) {
        return config.deletesAtOnce() && cascade.isEmpty();
    }

    /** The column that an option names. */
    public static <C extends Column> C find(List<C> columns, String option, String name) {
        return named(columns, name).orElseThrow(() -> new OptionException(option, noSuchColumn(columns, name)));
    }

    static <C extends Column> Optional<C> named(List<C> columns, String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    static String noSuchColumn(List<? extends Column> columns, String name) {
        return "the table has no column " + name + "; specify one of "
                + columns.stream().map(Column::name).collect(joining(", "));
    }

    public PublishedRows published() {
        return new PublishedRows(rows, columns);
    }

    /**
     * The columns by which a row is recognised when it is marked as published: its key and those that reach its record.
     * Others may change meanwhile, as a number of attempts does. Unknown transforms may read any column, except those
     * that the options name as the relay's own.
     */
    public List<C> compared(Optional<RouterOptions> router) {
        return columns.stream()
                .filter(column -> column.inKey()
                        || router.map(known -> known.mayRead(column.name())).orElseGet(() -> !rows.uses(column)))
                .toList();
    }

    public Optional<C> column(String name) {
        return named(columns, name);
    }

    /** The columns with these names; empty if one of them is gone. */
    public Optional<List<C>> columns(List<String> names) {
        return Optional.of(names.stream().flatMap(name -> column(name).stream()).toList())
                .filter(found -> found.size() == names.size());
    }

    public List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /** This name, or with a number if a column has it. */
    public String freeName(String wanted) {
        return Stream.concat(Stream.of(wanted), Stream.iterate(2, n -> n + 1).map(n -> wanted + n))
                .filter(name -> names().stream().noneMatch(name::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
    }

    public String schema() {
        return name.parts().get(0);
    }

    /** The topic of the change events, before any transform. */
    public String topic() {
        return name.toString().replaceAll("[^\\w.]", "_");
    }

    public List<C> key() {
        return columns.stream().filter(Column::inKey).toList();
    }

    public String keySql() {
        return key().stream().map(Column::sql).collect(joining(", "));
    }

    /** The expressions whose results {@link #readKey} takes. */
    public String keySelected() {
        return key().stream().map(Column::selectedAsKey).collect(joining(", "));
    }

    /** Reads a result that begins with {@link #keySelected}. */
    public List<String> readKey(ResultSet row) throws SQLException {
        List<String> key = new ArrayList<>();
        for (C column : columns) {
            if (column.inKey()) {
                key.add(column.keyText(row, key.size() + 1));
            }
        }
        return key;
    }

    public String simpleName() {
        return name.parts().get(1);
    }

    /** A column that the database numbers in the order of insertion. */
    public Optional<C> serial() {
        return Stream.concat(Stream.of(order), columns.stream())
                .filter(Column::isSerial)
                .findFirst();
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

    /**
     * An expression for how long a row has waited, in milliseconds by the server's clock; null if no column tells it.
     */
    public String ageMs() {
        String created = Stream.concat(
                        Stream.of(order),
                        columns.stream().filter(column -> column.name().matches("(?i)created_?at")))
                .filter(Column::isInstant)
                .findFirst()
                .map(Column::ageMs)
                .orElse("nullif(0, 0)");
        // A row has waited since it was created or since it became due, whichever is later. Either may be null.
        return rows.due()
                .map(due -> "least(coalesce(%1$s, %2$s), coalesce(%2$s, %1$s))".formatted(created, due.ageMs()))
                .orElse(created);
    }
}
