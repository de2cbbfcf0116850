package io.effectivelyonce.source.table;

import io.effectivelyonce.core.PrintableText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.connect.data.Struct;

/**
 * A waiting row.
 *
 * @param ageMs its age; empty if the table doesn't record it
 * @param values empty if the row doesn't fit into the batch
 */
public record Row(ReadRows.Id id, long bytes, OptionalLong ageMs, Optional<Struct> values) {
    public List<String> key() {
        return id.key();
    }

    /** Returns the key for a message or a line of the log. */
    public String printedKey() {
        return PrintableText.of(key());
    }

    /** Reads an age in milliseconds, which may be null, or negative where clocks differ. */
    public static OptionalLong readAge(ResultSet row, int index) throws SQLException {
        long age = (long) Math.max(0, row.getDouble(index));
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(age);
    }
}
