package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.sharing.Reach;
import io.effectivelyonce.jdbc.sharing.ReachedTable;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.sharing.SqlText;
import io.effectivelyonce.jdbc.sharing.SqlText.Kind;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows statements through the catalog, to all tables that they may write and all SQL that runs then. */
public final class PostgresReach {

    /**
     * One step. A partition counts for the table through which it was reached. A name without a schema is also looked for in every schema that
     * is mentioned, since a function may have its own search path. Compiling the query would take longer than running it.
     */
    private static final String STEP = """
            SELECT set_config('jit', 'off', true);
            WITH RECURSIVE given AS (SELECT ?::text[]::name[] AS words, ?::text[]::name[] AS calls),
            written (id, top) AS (
                SELECT c.oid, c.oid FROM given, unnest(?::text[], ?::text[]) AS named (space, name)
                    JOIN pg_class c ON relname = name::name JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relkind IN ('r', 'p', 'v', 'f')
                    AND (nspname = space OR space = '' AND (pg_table_is_visible(c.oid) OR nspname = ANY (words)))
                UNION SELECT more.* FROM given, written, LATERAL (
                    SELECT inhrelid, top FROM pg_inherits WHERE inhparent = id
                    UNION ALL SELECT conrelid, conrelid FROM pg_constraint WHERE confrelid = id AND conparentid = 0
                        AND ('delete' = ANY (words) AND confdeltype IN ('c', 'n', 'd')
                             OR 'update' = ANY (words) AND confupdtype IN ('c', 'n', 'd'))
                    UNION ALL SELECT refobjid, refobjid FROM pg_rewrite r
                        JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid AND refclassid = 'pg_class'::regclass
                    WHERE ev_class = id AND rulename = '_RETURN') AS more),
            tables AS (SELECT ARRAY(SELECT id FROM written) AS ids, ARRAY(SELECT top FROM written) AS tops),
            owners AS (SELECT id, (SELECT relname::text FROM pg_class WHERE oid = top) AS owner FROM written),
            triggers AS (SELECT t.* FROM pg_trigger t WHERE NOT tgisinternal AND tgenabled::text IN (
                'A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END)),
            functions AS NOT MATERIALIZED (
                SELECT p.oid, proname, pronamespace, concat('(', array_to_string(proargnames, ','), '); ', array_to_string(proconfig, ' '), '; ',
                    CASE WHEN pronargdefaults > 0 THEN 'declare ' || replace(pg_get_function_arguments(p.oid), 'IN ', '') || '; ' END,
                    CASE WHEN lanname IN ('c', 'internal') THEN '' WHEN prosrc = '' THEN pg_get_functiondef(p.oid) ELSE prosrc END) AS body,
                    lanname NOT IN ('c', 'internal') AS readable
                FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE p.oid >= 16384)
            SELECT 'table' AS kind, '' AS owner, 0 AS place, top::regclass::text AS name, '' AS sql
                FROM written JOIN pg_class c ON c.oid = top WHERE has_schema_privilege(relnamespace, 'USAGE')
            UNION SELECT CASE WHEN atttypid = 'date'::regtype THEN 'date' ELSE 'column' END, relname, attnum, attname,
                    coalesce(pg_get_expr(adbin, adrelid), typdefault, '')
                FROM tables, pg_class c JOIN pg_attribute ON attrelid = c.oid JOIN pg_type t ON t.oid = atttypid
                    LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
                WHERE c.oid = ANY (tops) AND attnum > 0 AND NOT attisdropped
            UNION SELECT 'key', owner, 0, '', concat(substring(pg_get_indexdef(indexrelid) FROM ' USING [^ ]+ (.*)'))
                FROM owners JOIN pg_index ON indrelid = id AND (indisunique OR indisexclusion)
            UNION SELECT 'trigger', owner, 0, proname,
                    concat('if ', substring(pg_get_triggerdef(t.oid) FROM ' WHEN (.*) EXECUTE '), ' then ', body)
                FROM owners JOIN triggers t ON tgrelid = id JOIN functions f ON f.oid = tgfoid
            UNION SELECT 'deferred', tgrelid::regclass::text, 0, tgname, '' FROM given, tables, triggers
                WHERE tginitdeferred AND (tgrelid = ANY (ids) OR 'execute' = ANY (words))
            UNION SELECT 'late', owner, 0, conname, '' FROM owners JOIN pg_constraint ON id IN (conrelid, confrelid) AND condeferred
            UNION SELECT 'check', owner, 0, conname, pg_get_constraintdef(k.oid)
                FROM owners JOIN pg_constraint k ON conrelid = id AND contype = 'c' WHERE conislocal
            UNION SELECT 'rule', owner, 0, rulename, substring(pg_get_ruledef(r.oid) FROM ' TO (.*)')
                FROM owners JOIN pg_rewrite r ON ev_class = id AND rulename <> '_RETURN'
            UNION SELECT 'policy', owner, 0, polname,
                    concat('if ', pg_get_expr(polqual, polrelid), ' and ', pg_get_expr(polwithcheck, polrelid))
                FROM owners JOIN pg_policy ON polrelid = id
            UNION SELECT 'view', relname, 0, relname, pg_get_viewdef(c.oid)
                FROM given, pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relname = ANY (words) AND relkind = 'v' AND c.oid >= 16384 AND (pg_table_is_visible(c.oid) OR nspname = ANY (words))
            UNION SELECT 'function', proname, 0, proname, body FROM given, functions f JOIN pg_namespace n ON n.oid = pronamespace
                WHERE proname = ANY (calls) AND readable AND (pg_function_is_visible(f.oid) OR nspname = ANY (words))
            ORDER BY 1, 2, 3, 4, 5""";

    private static final Set<String> COLUMNS = Set.of("column", "date");
    private static final Set<String> WITH_SQL = Set.of("trigger", "check", "rule", "policy", "view", "function");

    private record Entry(String kind, String owner, int place, String name, String sql) {}

    private final List<SqlText> statements;
    private final List<Entry> entries;

    private PostgresReach(List<SqlText> statements, List<Entry> entries) {
        this.statements = statements;
        this.entries = entries;
    }

    /** The statement as a beginning. */
    public static SqlText statement(String place, String sql) {
        return SqlText.of(Kind.STATEMENT, place, "", sql, IdentifierSyntax.POSTGRES);
    }

    /** Reads the catalog until it shows nothing new. */
    public static PostgresReach read(Connection connection, List<SqlText> statements) throws SQLException {
        PostgresReach reach = new PostgresReach(statements, List.of());
        while (!statements.isEmpty()) {
            PostgresReach further = reach.step(connection);
            if (further.entries.equals(reach.entries)) {
                break;
            }
            reach = further;
        }
        return reach;
    }

    /** Whether the catalog still shows the same. */
    boolean isCurrent(Connection connection) throws SQLException {
        return statements.isEmpty() || step(connection).entries.equals(entries);
    }

    private PostgresReach step(Connection connection) throws SQLException {
        List<SqlText> texts = texts();
        List<List<String>> written = texts.stream()
                .flatMap(text -> text.written().stream())
                .distinct()
                .toList();
        List<Entry> found = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(STEP)) {
            query.setFetchSize(ConnectionFactory.ALL_ROWS);
            Sql.bind(
                    query,
                    array(
                            connection,
                            texts.stream()
                                    .flatMap(text -> text.spelt().stream())
                                    .distinct()),
                    array(
                            connection,
                            texts.stream()
                                    .flatMap(text -> text.calls().stream())
                                    .distinct()),
                    array(connection, written.stream().map(name -> name.size() == 1 ? "" : name.get(0))),
                    array(connection, written.stream().map(name -> name.get(name.size() - 1))));
            query.execute();
            query.getMoreResults();
            try (ResultSet row = query.getResultSet()) {
                while (row.next()) {
                    found.add(new Entry(
                            row.getString(1), row.getString(2), row.getInt(3), row.getString(4), row.getString(5)));
                }
            }
        }
        return new PostgresReach(statements, found);
    }

    private static Array array(Connection connection, Stream<String> texts) throws SQLException {
        return connection.createArrayOf("text", texts.toArray());
    }

    private Stream<Entry> entries(String... kinds) {
        return entries.stream().filter(entry -> List.of(kinds).contains(entry.kind()));
    }

    private List<SqlText> texts() {
        return Stream.concat(
                        statements.stream(),
                        entries.stream()
                                .filter(entry -> WITH_SQL.contains(entry.kind()) || COLUMNS.contains(entry.kind()))
                                .flatMap(entry -> text(entry).stream()))
                .toList();
    }

    private static Optional<SqlText> text(Entry entry) {
        String of = " of " + entry.owner();
        Map.Entry<Kind, String> place = switch (entry.kind()) {
            case "column", "date" -> Map.entry(Kind.DEFAULT, "the default of " + entry.owner() + "." + entry.name());
            case "function" -> Map.entry(Kind.FUNCTION, "function " + entry.name());
            case "view" -> Map.entry(Kind.TABLE, "view " + entry.name());
            case "trigger" -> Map.entry(Kind.TABLE, "trigger function " + entry.name() + of);
            default -> Map.entry(Kind.TABLE, entry.kind() + " " + entry.name() + of);
        };
        return Optional.ofNullable(entry.sql())
                .filter(sql -> !sql.isEmpty())
                .map(sql ->
                        SqlText.of(place.getKey(), place.getValue(), entry.owner(), sql, IdentifierSyntax.POSTGRES));
    }

    /** The names in SQL of the tables that may be written, without those that the role can't name. */
    public Set<String> tables() {
        return entries("table").map(Entry::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The names of the functions that may run, without those of the server. */
    public List<String> functions() {
        return entries("function", "trigger").map(Entry::name).distinct().toList();
    }

    /** The first place that uses one of these words, as a clause. */
    Optional<String> useOf(List<String> words) {
        return texts().stream()
                .flatMap(text -> words.stream().filter(text::has).map(word -> text.place() + " uses " + word))
                .findFirst();
    }

    /** What the events of a batch would notice. */
    public List<SharedState> sharedState() {
        List<SqlText> texts = texts();
        return SharedState.in(new Reach(IdentifierSyntax.POSTGRES, texts, reachedTables(), deferred(texts)));
    }

    /** A batch checks deferred constraints at once. If that fails it is divided, unless a function catches the error. */
    private List<SharedState> deferred(List<SqlText> texts) {
        Stream<String> triggers = entries("deferred")
                .map(trigger -> "trigger " + trigger.name() + " of " + trigger.owner() + " runs at commit");
        Stream<String> caught = entries("late")
                .flatMap(constraint -> texts.stream()
                        .filter(text -> text.has("exception when"))
                        .map(text ->
                                text.place() + " may catch the failure of deferred constraint " + constraint.name()));
        return Stream.concat(triggers, caught)
                .map(reason -> new SharedState(SharedState.Need.OWN_TRANSACTION, reason))
                .toList();
    }

    private List<ReachedTable> reachedTables() {
        Map<String, List<ReachedTable.Column>> columns = new LinkedHashMap<>();
        entries("column", "date")
                .sorted((one, other) -> Integer.compare(one.place(), other.place()))
                .forEach(column -> columns.computeIfAbsent(column.owner(), table -> new ArrayList<>())
                        .add(new ReachedTable.Column(
                                lower(column.name()), column.kind().equals("date"), text(column))));
        return columns.entrySet().stream()
                .map(table -> new ReachedTable(
                        lower(table.getKey()),
                        table.getValue(),
                        entries("key")
                                .filter(key -> key.owner().equals(table.getKey()))
                                .map(key -> Set.copyOf(statement("", key.sql()).words()))
                                .collect(Collectors.toSet())))
                .toList();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
