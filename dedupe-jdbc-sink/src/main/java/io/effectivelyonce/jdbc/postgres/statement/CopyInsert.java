package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/**
 * Inserts many rows with one COPY. That costs the server about half as much as an INSERT from arrays, but needs one
 * more round trip.
 *
 * <p>Each value is read by the input function of its column's type, like a bound parameter. COPY is not used in the two
 * cases in which it differs from an INSERT. In an interval column that is declared with fields, it reads a bare number
 * in the unit of the smallest field. And it doesn't check the null in an omitted column against its domain.
 */
public final class CopyInsert {
    /** Fewer rows than this aren't worth the additional round trip. */
    public static final int FEW = 50;

    /**
     * Selects whether neither of those two cases applies. The parameters are the table's name and the copied columns.
     */
    private static final String SAME_AS_INSERT = """
            WITH RECURSIVE columns AS (SELECT * FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0),
            types (type, modifier) AS (
                SELECT atttypid, atttypmod FROM columns
                UNION SELECT typbasetype, typtypmod FROM types JOIN pg_type ON oid = type)
            SELECT NOT EXISTS (SELECT FROM types WHERE type = ANY ('{interval,_interval}'::regtype[]) AND modifier <> -1)
                AND NOT EXISTS (SELECT FROM columns JOIN pg_type ON oid = atttypid
                                WHERE typtype = 'd' AND attname <> ALL (?::text[]) AND NOT atthasdef AND typdefaultbin IS NULL)""";

    private static final int CHARACTERS_IN_CHUNK = 1 << 16;

    private final CopyManager manager;
    private final String sql;

    /** Is empty if the rows must keep their order. */
    private final Optional<InsertKeyOrder> order;

    private CopyInsert(CopyManager manager, String sql, Optional<InsertKeyOrder> order) {
        this.manager = manager;
        this.sql = sql;
        this.order = order;
    }

    /**
     * Creates a COPY that keeps the order of the rows, or returns empty if it could differ from an INSERT.
     *
     * @param table the SQL name of a table for which the caller has proved that one COPY has the same result as single
     *     inserts
     */
    public static Optional<CopyInsert> of(Connection connection, String table, List<String> columns)
            throws SQLException {
        return of(new CatalogCache(connection), table, columns, Optional.empty());
    }

    static Optional<CopyInsert> of(
            CatalogCache catalog, String table, List<String> columns, Optional<InsertKeyOrder> order)
            throws SQLException {
        if (!catalog.isTrue(SAME_AS_INSERT, table, columns)) {
            return Optional.empty();
        }
        String names = SqlFragments.listed(columns.size(), i -> POSTGRES.quoted(columns.get(i)));
        return Optional.of(new CopyInsert(
                catalog.connection().unwrap(PGConnection.class).getCopyAPI(),
                "COPY " + table + " (" + names + ") FROM STDIN",
                order));
    }

    /**
     * Inserts the rows. They are sorted by key first, unless their original order matters. They are sent in chunks, so
     * that the server works while the next chunk is encoded.
     */
    public void run(List<? extends RowToInsert> given) throws SQLException {
        List<? extends RowToInsert> rows = order.isPresent() ? order.get().sorted(given) : given;
        CopyIn copy = manager.copyIn(sql);
        try {
            StringBuilder text = new StringBuilder();
            for (RowToInsert row : rows) {
                ValueEncoder.line(row.textValues(), text);
                if (text.length() >= CHARACTERS_IN_CHUNK) {
                    send(text, copy);
                }
            }
            send(text, copy);
            copy.endCopy();
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private static void send(StringBuilder text, CopyIn copy) throws SQLException {
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        text.setLength(0);
        copy.writeToCopy(bytes, 0, bytes.length);
    }
}
