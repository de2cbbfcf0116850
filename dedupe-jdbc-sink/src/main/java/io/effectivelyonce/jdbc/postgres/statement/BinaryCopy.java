package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.encoding.GrowableBuffer;
import io.effectivelyonce.jdbc.postgres.encoding.BinaryFormat;
import io.effectivelyonce.jdbc.statement.BinaryRow;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.postgres.Catalog;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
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

    private static final int CHUNK = 1 << 16;

    /** How many bytes of rows are sorted together. */
    private static final int BLOCK = 1 << 21;

    private final CopyManager manager;
    private final String sql;
    private final BinaryRowFormat format;

    private BinaryCopy(CopyManager manager, String sql, BinaryRowFormat format) {
        this.manager = manager;
        this.sql = sql;
        this.format = format;
    }

    /**
     * Creates the binary COPY for an insert, if there is one.
     *
     * @param order the order in which rows are inserted; empty to keep theirs
     */
    static Optional<BinaryCopy> of(Connection connection, String table, List<String> names, Optional<KeyOrder> order)
            throws SQLException {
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
                new BinaryRowFormat(formats, order)));
    }

    /**
     * Inserts the rows before the first one that has to be sent as text.
     *
     * @return how many rows were inserted
     */
    int run(List<? extends RowToInsert> rows) throws SQLException {
        List<BinaryRow> block = block(rows);
        if (block.isEmpty()) {
            return 0;
        }
        CopyIn copy = manager.copyIn(sql);
        try {
            GrowableBuffer buffer =
                    new GrowableBuffer(2 * CHUNK).put(SIGNATURE).putInt(0).putInt(0);
            int done = 0;
            while (!block.isEmpty()) {
                send(block, buffer, copy);
                done += block.size();
                block = block(rows.subList(done, rows.size()));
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

    /** The next rows, up to the size of a block, in the order in which they are inserted. */
    private List<BinaryRow> block(List<? extends RowToInsert> rows) {
        List<BinaryRow> block = new ArrayList<>();
        // rows that keep their order are sent at once, so that the server works while the next ones are encoded
        int limit = format.order().isPresent() ? BLOCK : CHUNK;
        int size = 0;
        for (RowToInsert row : rows) {
            Optional<BinaryRow> encoded = size < limit ? format.row(row.textValues()) : Optional.empty();
            if (encoded.isEmpty()) {
                break;
            }
            block.add(encoded.get());
            size += encoded.get().size();
        }
        return format.sorted(block);
    }

    private static void send(List<BinaryRow> block, GrowableBuffer buffer, CopyIn copy) throws SQLException {
        for (BinaryRow row : block) {
            row.copy(buffer);
            if (buffer.size() >= CHUNK) {
                send(buffer, copy);
            }
        }
    }

    private static void send(GrowableBuffer buffer, CopyIn copy) throws SQLException {
        copy.writeToCopy(buffer.array(), 0, buffer.size());
        buffer.cut(0);
    }
}
