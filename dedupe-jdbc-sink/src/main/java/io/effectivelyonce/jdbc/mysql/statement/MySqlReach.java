package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.sharing.Reach;
import io.effectivelyonce.jdbc.sharing.ReachedTable;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.sharing.SqlText;
import io.effectivelyonce.jdbc.sharing.SqlText.Kind;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows statements through the catalog, as far as the user may see: triggers need the grant TRIGGER, and routines their definer. */
public final class MySqlReach {

    private static final String COLUMNS =
            "SELECT lower(COLUMN_NAME), DATA_TYPE = 'date', coalesce(COLUMN_DEFAULT, ''), EXTRA FROM information_schema.COLUMNS"
                    + MySqlCatalog.OF_TABLE + " ORDER BY ORDINAL_POSITION";

    private static final String KEYS =
            "SELECT INDEX_NAME, lower(coalesce(COLUMN_NAME, '')) FROM information_schema.STATISTICS"
                    + MySqlCatalog.OF_TABLE + " AND NON_UNIQUE = 0";

    private static final String VERSIONED = "SELECT TABLE_NAME FROM information_schema.TABLES" + MySqlCatalog.OF_TABLE
            + " AND TABLE_TYPE = 'SYSTEM VERSIONED'";

    private static final String TRIGGERS =
            "SELECT TRIGGER_NAME, coalesce(ACTION_STATEMENT, '') FROM information_schema.TRIGGERS"
                    + " WHERE EVENT_OBJECT_SCHEMA = coalesce(?, database()) AND EVENT_OBJECT_TABLE = ?";

    private static final String ROUTINES =
            "SELECT ROUTINE_NAME, coalesce(ROUTINE_DEFINITION, ''), ROUTINE_SCHEMA, ROUTINE_SCHEMA = database()"
                    + " FROM information_schema.ROUTINES WHERE ROUTINE_NAME IN (%s)";

    private static final String PARAMETERS = "SELECT PARAMETER_NAME FROM information_schema.PARAMETERS"
            + " WHERE SPECIFIC_SCHEMA = ? AND SPECIFIC_NAME = ? AND ORDINAL_POSITION > 0 ORDER BY ORDINAL_POSITION";

    private record Routine(String name, String body, String schema, boolean inOwnSchema) {}

    private final Connection connection;
    private final List<SqlText> texts;
    private final List<ReachedTable> tables = new ArrayList<>();
    private final List<SharedState> found = new ArrayList<>();
    private final Set<List<String>> knownTables = new HashSet<>();
    private final Set<String> knownRoutines = new HashSet<>();

    private MySqlReach(Connection connection, List<SqlText> statements) {
        this.connection = connection;
        this.texts = new ArrayList<>(statements);
    }

    /** The statement as a beginning. */
    public static SqlText statement(String place, String sql) {
        return text(Kind.STATEMENT, place, "", sql);
    }

    /** The statements, and what they lead to. */
    public static Reach of(Connection connection, List<SqlText> statements) throws SQLException {
        MySqlReach reach = new MySqlReach(connection, statements);
        for (int i = 0; i < reach.texts.size(); i++) {
            reach.follow(reach.texts.get(i));
        }
        return new Reach(IdentifierSyntax.MYSQL, reach.texts, reach.tables, reach.found);
    }

    private static SqlText text(Kind kind, String place, String owner, String sql) {
        return SqlText.of(kind, place, owner, sql, IdentifierSyntax.MYSQL);
    }

    private void follow(SqlText text) throws SQLException {
        for (List<String> name : text.written()) {
            if (knownTables.add(name)) {
                readTable(new TableName(name, IdentifierSyntax.MYSQL), name.get(name.size() - 1));
            }
        }
        Object[] calls = text.calls().stream().filter(knownRoutines::add).toArray();
        if (calls.length == 0) {
            return;
        }
        for (Routine routine : Sql.query(
                connection,
                ROUTINES.formatted(Sql.repeated(calls.length, "?")),
                row -> new Routine(row.getString(1), row.getString(2), row.getString(3), row.getBoolean(4)),
                calls)) {
            if (routine.inOwnSchema() || text.spelt().contains(routine.schema())) {
                String parameters =
                        String.join(",", Sql.texts(connection, PARAMETERS, routine.schema(), routine.name()));
                texts.add(text(
                        Kind.FUNCTION,
                        "routine " + routine.name(),
                        routine.name(),
                        "(" + parameters + "); " + routine.body()));
            }
        }
    }

    private void readTable(TableName table, String name) throws SQLException {
        List<ReachedTable.Column> columns = MySqlCatalog.about(connection, table, COLUMNS, row -> column(name, row));
        if (columns.isEmpty()) {
            return;
        }
        Map<String, Set<String>> keys = new HashMap<>();
        MySqlCatalog.about(connection, table, KEYS, row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(part -> keys.computeIfAbsent(part.getKey(), key -> new HashSet<>())
                        .add(part.getValue()));
        tables.add(new ReachedTable(name.toLowerCase(Locale.ROOT), columns, Set.copyOf(keys.values())));
        texts.addAll(MySqlCatalog.about(
                connection,
                table,
                TRIGGERS,
                row -> text(Kind.TABLE, "trigger " + row.getString(1), name, row.getString(2))));
        // MariaDB keeps one version of a row for each statement or transaction
        if (!MySqlCatalog.about(connection, table, VERSIONED).isEmpty()) {
            found.add(new SharedState(SharedState.Need.OWN_TRANSACTION, "table " + name + " is system-versioned"));
        }
    }

    private ReachedTable.Column column(String table, ResultSet row) throws SQLException {
        String name = row.getString(1);
        String place = "the default of " + table + "." + name;
        String extra = row.getString(4).toLowerCase(Locale.ROOT);
        if (extra.contains("on update ")) {
            texts.add(text(Kind.TABLE, place, table, "`" + name + "` = " + extra.replaceFirst(".*on update ", "")));
        }
        return new ReachedTable.Column(
                name, row.getBoolean(2), Optional.of(text(Kind.DEFAULT, place, table, row.getString(3))));
    }
}
