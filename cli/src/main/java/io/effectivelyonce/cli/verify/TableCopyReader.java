package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkDatabase;
import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.cli.verify.SqlTable.TableRow;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.json.NulBehavior;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the database table into which the JDBC sink replicates a source table. */
final class TableCopyReader implements CopyReader {
    private final Sink sink;
    private final OnDemandConnection database;
    private final SqlTable table;
    private final List<Column> sourceKey;
    /** The copy's columns for {@link #sourceKey}, in the same order. */
    private final List<Column> key;
    /** The copy's {@code version.column}, if the sink has one. */
    private final Optional<Column> version;
    /** What the sink does with the character NUL in a string before it writes the string. */
    private final NulBehavior onNul;

    TableCopyReader(FollowedTable followed, List<Column> sourceKey) {
        this.sink = followed.sink();
        Set<String> fields = Set.copyOf(RawOptions.split(sink.option("pk.fields")));
        boolean hasSourceKey = fields.isEmpty()
                ? sink.option("pk.mode").equalsIgnoreCase("record_key")
                : fields.equals(sourceKey.stream().map(Column::name).collect(Collectors.toSet()));
        FollowedTable.refuseIf(!hasSourceKey, "pk.mode and pk.fields don't match the source's primary key");
        ConnectionConfig login = SinkDatabase.login(sink);
        this.database = new OnDemandConnection(login);
        this.table = new SqlTable(database, nameOfCopy(followed, login));
        this.sourceKey = sourceKey;
        this.key = sourceKey.stream().map(this::keyColumn).toList();
        this.version = table.column(sink.option("version.column"));
        this.onNul = sink.settings().is(NulBehavior.OPTION, "replace") ? NulBehavior.REPLACE : NulBehavior.KEEP;
    }

    /** Returns whether the copy's server says that it has no such table, and throws if the server can't be asked. */
    static boolean lacksTable(FollowedTable followed) {
        ConnectionConfig login = SinkDatabase.login(followed.sink());
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            return SqlTable.isMissing(database, nameOfCopy(followed, login));
        }
    }

    private static TableName nameOfCopy(FollowedTable followed, ConnectionConfig login) {
        List<String> name = followed.sink().targetOf(followed.routed()).orElseThrow();
        return new TableName(name, login.database().identifiers());
    }

    private Column keyColumn(Column source) {
        return counterpart(source)
                .orElseThrow(() -> new CommandException(table + " lacks the key's column " + source.name()));
    }

    @Override
    public Optional<String> keyLimit() {
        for (Column source : sourceKey) {
            Column inCopy = keyColumn(source);
            boolean asText = inCopy.kind().isSentAsItsText() && source.kind().isSentAsItsText();
            boolean exact = inCopy.kind() == source.kind()
                    && inCopy.kind() != ValueKind.FLOAT
                    && comparison(source).isPresent();
            if (!asText && !exact) {
                return Optional.of("a key of the type " + source.type() + " can't be looked up as " + inCopy.type());
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Column> counterpart(Column source) {
        return table.column(source.name());
    }

    @Override
    public Optional<ValueKind> comparison(Column source) {
        Optional<Column> inCopy = counterpart(source);
        ValueKind kind = inCopy.orElse(source).kind();
        if (source.kind() == ValueKind.OTHER) {
            return inCopy.filter(same -> same.type().equals(source.type())).map(same -> ValueKind.OTHER);
        }
        if ((source.kind().isTemporal() && kind == ValueKind.NUMBER)
                || (source.kind() == ValueKind.BYTES) != (kind == ValueKind.BYTES)) {
            return Optional.empty();
        }
        // A column that reformats, rounds or pads the source's values decides how they are compared.
        boolean pads = kind == ValueKind.PADDED && source.kind() == ValueKind.TEXT;
        return Optional.of(kind == ValueKind.JSON || kind == ValueKind.FLOAT || pads ? kind : source.kind());
    }

    @Override
    public String sent(Column source, String value) {
        if (value == null) {
            return null;
        }
        if (isInSessionZone(source)) {
            return ValueKind.instant(value).map(this::fromSessionZone).orElse(value);
        }
        return source.kind() == ValueKind.JSON ? onNul.applyToJson(value) : onNul.apply(value);
    }

    /** The sink reads a timestamp without a zone in db.timezone if it goes into a timestamptz outside the key. */
    private boolean isInSessionZone(Column source) {
        // MySQL's TIMESTAMP, which its drivers name in capitals, has a zone.
        return (source.type().equals("timestamp") || source.type().equals("DATETIME"))
                && !sourceKey.contains(source)
                && counterpart(source)
                        .filter(column -> column.type().equals("timestamptz"))
                        .isPresent();
    }

    /** Like PostgreSQL, this takes the later of two instants when the clocks are turned back. */
    private String fromSessionZone(Instant asIfUtc) {
        return asIfUtc.atZone(ZoneOffset.UTC)
                .withZoneSameLocal(ZoneId.of(sink.option("db.timezone")))
                .withLaterOffsetAtOverlap()
                .toInstant()
                .toString();
    }

    @Override
    public void find(List<Column> columns, List<List<String>> keys, BiConsumer<List<String>, TableRow> action) {
        List<Column> wanted = Stream.concat(columns.stream(), version.stream()).toList();
        for (List<List<String>> part : table.inParts(key, columns, keys)) {
            Map<List<String>, TableRow> rows = table.find(key, wanted, part);
            part.forEach(each -> action.accept(each, rows.get(each)));
        }
    }

    @Override
    public void forEachKeyPage(Consumer<List<List<String>>> action) {
        Function<TableRow, List<String>> keyOf = row -> SqlTable.unpadded(key, row.key());
        table.forEachPage(
                key, List.of(), page -> action.accept(page.stream().map(keyOf).toList()));
    }

    @Override
    public String deletion(List<String> parts, TableRow row) {
        Map<Column, String> values = new LinkedHashMap<>();
        for (int i = 0; i < key.size(); i++) {
            values.put(key.get(i), parts.get(i));
        }
        version.ifPresent(column -> values.putIfAbsent(column, row.values().get(column.name())));
        return table.deletion(values);
    }

    @Override
    public boolean followsDeletes() {
        return Boolean.parseBoolean(sink.option("delete.enabled"));
    }

    @Override
    public void close() {
        database.close();
    }

    @Override
    public String toString() {
        return table.toString();
    }
}
