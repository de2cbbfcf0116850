package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** A copy that dedupe-jdbc-sink writes. */
final class TableCopy implements Copy {
    private final Sink sink;
    private final OnDemandConnection database;
    private final SqlTable table;
    private final List<SqlTable.Column> key;
    private final Optional<SqlTable.Column> version;

    TableCopy(FollowedTable followed, List<SqlTable.Column> sourceKey) {
        this.sink = followed.sink();
        Set<String> fields = Set.copyOf(OptionText.list(sink.connector().config(), "pk.fields"));
        if (fields.isEmpty()
                ? !sink.option("pk.mode").equalsIgnoreCase("record_key")
                : !fields.equals(sourceKey.stream().map(SqlTable.Column::name).collect(Collectors.toSet()))) {
            throw FollowedTable.refusal("pk.mode and pk.fields don't name the source's primary key");
        }
        ConnectionConfig login = login(sink);
        List<String> name = sink.inspector().tableOf(followed.routed()).orElseThrow();
        this.database = new OnDemandConnection(login);
        this.table = new SqlTable(database, new TableName(name, login.database().identifiers()));
        this.key = sourceKey.stream()
                .map(column -> table.column(column.name())
                        .orElseThrow(() -> new CommandException(table + " lacks the key's column " + column.name())))
                .toList();
        for (int i = 0; i < key.size(); i++) {
            SqlTable.Column own = key.get(i);
            SqlTable.Column theirs = sourceKey.get(i);
            boolean asText = own.kind().isSentAsItsText() && theirs.kind().isSentAsItsText();
            if (!asText
                    && (own.kind() != theirs.kind() || comparison(theirs).isEmpty() || own.kind() == ValueKind.FLOAT)) {
                throw FollowedTable.refusal(
                        "a key of the type " + theirs.type() + " can't be looked up as " + own.type());
            }
        }
        this.version = table.column(sink.option("version.column"));
    }

    private static ConnectionConfig login(Sink sink) {
        Map<String, String> config = sink.worker().resolve(sink.connector().config());
        ConfigDef options = new ConfigDef();
        DatabaseOptions.define(new OptionGroup(options, "Connection"), "", "");
        return DatabaseOptions.connection(
                new AbstractConfig(options, config, false),
                DatabaseOptions.driverProperties(config, sink::isOption),
                "effectively-once");
    }

    @Override
    public Optional<ValueKind> comparison(SqlTable.Column column) {
        Optional<SqlTable.Column> own = table.column(column.name());
        ValueKind kind = own.map(SqlTable.Column::kind).orElse(column.kind());
        if (column.kind() == ValueKind.OTHER) {
            return own.filter(same -> same.type().equals(column.type())).map(same -> ValueKind.OTHER);
        }
        if ((column.kind().isTemporal() && kind == ValueKind.NUMBER)
                || (column.kind() == ValueKind.BYTES) != (kind == ValueKind.BYTES)) {
            return Optional.empty();
        }
        return Optional.of(
                kind == ValueKind.JSON
                                || kind == ValueKind.FLOAT
                                || (kind == ValueKind.PADDED && column.kind() == ValueKind.TEXT)
                        ? kind
                        : column.kind());
    }

    @Override
    public boolean lacks(String column) {
        return table.column(column).isEmpty();
    }

    @Override
    public Map<List<String>, CopiedRow> find(List<SqlTable.Column> columns, Collection<List<String>> keys) {
        Map<String, SqlTable.Column> own = new LinkedHashMap<>();
        columns.forEach(column -> table.column(column.name()).ifPresent(found -> own.put(column.name(), found)));
        Map<List<String>, CopiedRow> rows = new HashMap<>();
        table.find(key, Stream.concat(own.values().stream(), version.stream()).toList(), keys)
                .forEach((found, row) -> {
                    Map<String, String> values = new HashMap<>();
                    own.forEach((name, column) -> values.put(name, row.values().get(column.name())));
                    rows.put(
                            found,
                            new CopiedRow(
                                    values,
                                    version.map(column -> row.values().get(column.name()))
                                            .orElse("")));
                });
        return rows;
    }

    @Override
    public void keys(Consumer<List<List<String>>> action) {
        table.pages(
                key,
                List.of(),
                Optional.empty(),
                SqlTable.PAGE,
                page -> action.accept(page.stream()
                        .map(row -> SqlTable.unpadded(key, row.key()))
                        .toList()));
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
