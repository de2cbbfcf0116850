package io.effectivelyonce.endtoend.verify;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A schema with a table for each kind of key, and Debezium's sample for it. */
final class SourceTables {
    /** The CLI reads 1,000 rows at a time. */
    static final int ROWS = 2_050;

    final Database database;
    final boolean isMySql;
    final Format format;
    final String schema;
    final Map<String, KeyKind> tables = new LinkedHashMap<>();

    /** Leaves out the keys that the format can't carry. */
    SourceTables(DatabaseServer server, Format format, List<KeyKind> keys) throws SQLException {
        this.database = server.database("shop");
        this.isMySql = server instanceof MySqlServer;
        this.format = format;
        this.schema = (isMySql ? "mysql_" : "postgres_") + format.name().toLowerCase(Locale.ROOT);
        database.run("create schema " + schema, (isMySql ? "use " : "set search_path = ") + schema);
        String numbers =
                IntStream.rangeClosed(1, ROWS).mapToObj(n -> "(" + n + ")").collect(Collectors.joining(", "));
        database.run("create table numbers (n int)", "insert into numbers values " + numbers);
        if (!isMySql) {
            database.run("create type kind as enum ('user', 'group')");
        }
        for (KeyKind key : keys) {
            if (format.hasSchemas || key.support() == KeyKind.Support.PLAIN) {
                create("t" + tables.size(), key);
            }
        }
    }

    private void create(String table, KeyKind key) throws SQLException {
        tables.put(table, key);
        String tags = isMySql ? "set('a', 'b')" : "text";
        database.run(
                "create table %s (%s, n int, note text, tags %s, primary key (%s))"
                        .formatted(table, key.columns(), tags, key.order()),
                "insert into %s select %s, n, 'right', case n %% 3 when 0 then '' when 1 then 'a,b' end from numbers"
                        .formatted(table, key.values()));
    }

    String topicOf(String table) {
        return schema + "." + schema + "." + table;
    }

    /** The rows are unwrapped here and not in the sinks, because whole change events would take much longer. */
    Map<String, String> debezium() {
        Map<String, String> source = Checkout.find().config(isMySql ? "mysql/source-tables" : "source-tables");
        source.put("table.include.list", schema + ".t[0-9]+");
        source.put("topic.prefix", schema);
        source.put("heartbeat.interval.ms", "200");
        source.put("poll.interval.ms", "50");
        source.put("transforms", "unwrap");
        source.put("transforms.unwrap.type", "io.debezium.transforms.ExtractNewRecordState");
        source.put("transforms.unwrap.delete.tombstone.handling.mode", "tombstone");
        if (isMySql) {
            source.put("database.include.list", schema);
            source.put("schema.history.internal.kafka.topic", "history." + schema);
        } else {
            source.put("slot.name", schema);
            source.put("publication.name", schema);
            source.put("status.update.interval.ms", "200");
        }
        return source;
    }
}
