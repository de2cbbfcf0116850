package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.encoding.GrowableBuffer;
import io.effectivelyonce.jdbc.postgres.encoding.BinaryFormat;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.postgres.Catalog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/**
 * Inserts rows with COPY in binary format, which the server reads faster. It can be used only if all columns have built-in types with a
 * {@link BinaryFormat}.
 *
 * <p>The server reads the bytes as the current type of a column, so after an {@code ALTER TABLE} a number could become a time. So the
 * transaction has to compare the {@code CatalogVersion} before it commits.
 */
final class BinaryCopy {
    /** Returns the name of each column's type, if it may have a {@link BinaryFormat}. */
    private static final String COLUMNS = """
            SELECT CASE WHEN typtype = 'e' THEN 'text' WHEN typnamespace = 'pg_catalog'::regnamespace THEN typname END
            FROM unnest(?::text[]) WITH ORDINALITY AS named (name, place)
                 JOIN pg_attribute ON attname = name JOIN pg_type t ON t.oid = atttypid
            WHERE attrelid = to_regclass(?) ORDER BY place""";

    private static final byte[] SIGNATURE = "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);

    private static final int END = -1;

    private static final int ROW = 1 << 8;
    private static final int CHUNK = 1 << 16;

    private final CopyManager manager;
    private final String sql;
    private final List<BinaryFormat> columns;

    private BinaryCopy(CopyManager manager, String sql, List<BinaryFormat> columns) {
        this.manager = manager;
        this.sql = sql;
        this.columns = columns;
    }

    /** Creates the binary COPY for an insert, if there is one. */
    static Optional<BinaryCopy> of(Connection connection, String table, List<String> names) throws SQLException {
        List<BinaryFormat> formats = Sql.texts(connection, COLUMNS, Catalog.array(connection, names), table).stream()
                .filter(Objects::nonNull)
                .flatMap(type -> BinaryFormat.of(type).stream())
                .toList();
        if (formats.size() < names.size()) {
            return Optional.empty();
        }
        return Optional.of(new BinaryCopy(
                connection.unwrap(PGConnection.class).getCopyAPI(),
                TextCopy.sql(table, names) + " (FORMAT binary)",
                formats));
    }

    /**
     * Inserts the rows before the first one that has to be sent as text. They are sent in chunks, so that the server works while the next
     * ones are encoded.
     *
     * @return how many rows were inserted
     */
    int run(List<? extends RowToInsert> rows) throws SQLException {
        GrowableBuffer buffer =
                new GrowableBuffer(2 * CHUNK).put(SIGNATURE).putInt(0).putInt(0);
        int added = fill(buffer, rows);
        if (added == 0) {
            return 0;
        }
        CopyIn copy = manager.copyIn(sql);
        try {
            int done = 0;
            while (added > 0) {
                send(buffer, copy);
                done += added;
                added = fill(buffer, rows.subList(done, rows.size()));
            }
            send(buffer.putShort(END), copy);
            copy.endCopy();
            return done;
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    /** Appends rows up to the size of a chunk, and returns their number. */
    private int fill(GrowableBuffer buffer, List<? extends RowToInsert> rows) {
        int added = 0;
        while (added < rows.size() && buffer.size() < CHUNK && append(rows.get(added), buffer)) {
            added++;
        }
        return added;
    }

    /** Appends a row, or nothing if one of its values has to be sent as text. */
    private boolean append(RowToInsert row, GrowableBuffer buffer) {
        Optional<byte[]> bytes = row.preEncoded();
        bytes.ifPresent(buffer::put);
        return bytes.isPresent() || encode(row.textValues(), buffer);
    }

    /** The row as it is sent; empty if one of its values has to be sent as text. */
    Optional<ByteBuffer> encode(List<String> textValues) {
        GrowableBuffer buffer = new GrowableBuffer(ROW);
        return encode(textValues, buffer)
                ? Optional.of(ByteBuffer.wrap(Arrays.copyOf(buffer.array(), buffer.size())))
                : Optional.empty();
    }

    private boolean encode(List<String> textValues, GrowableBuffer buffer) {
        int start = buffer.size();
        buffer.putShort(textValues.size());
        for (int i = 0; i < textValues.size(); i++) {
            if (!columns.get(i).field(textValues.get(i), buffer)) {
                buffer.cut(start);
                return false;
            }
        }
        return true;
    }

    private static void send(GrowableBuffer buffer, CopyIn copy) throws SQLException {
        copy.writeToCopy(buffer.array(), 0, buffer.size());
        buffer.cut(0);
    }
}
