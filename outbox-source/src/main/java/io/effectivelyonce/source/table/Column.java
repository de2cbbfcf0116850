package io.effectivelyonce.source.table;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** A column of the outbox, read with the schema and value that Debezium produces for it by default. */
public interface Column {
    String name();

    /** The quoted name. */
    String sql();

    boolean nullable();

    /** Whether it is part of the primary key. */
    boolean inKey();

    boolean isTimestamp();

    /** Whether it is a timestamp that means the same in every time zone. */
    boolean isInstant();

    boolean isBoolean();

    /** Whether it has only the number of a value that is stored elsewhere. */
    default boolean isLargeObject() {
        return false;
    }

    /** Whether the database fills it with increasing numbers. */
    boolean isSerial();

    /**
     * Whether a default or a trigger may give it a value other than null or false, in a statement that doesn't name it.
     */
    boolean isSetByDatabase();

    Schema schema();

    /** The expression whose result {@link #read} takes. */
    String selected();

    /** The expression whose result {@link #keyText} takes. */
    String selectedAsKey();

    /** A string by which the value can be looked up again. */
    String keyText(ResultSet row, int index) throws SQLException;

    /** The parameter in SQL that takes a {@link #keyArgument}. */
    String keyParameter();

    Object keyArgument(String text);

    /** The text of a key for a value as an event shows it; empty if the column can't have that value. */
    Optional<String> keyTextOf(String shown);

    /** For the published column: the condition that it isn't set, as an index would have it. */
    String isUnpublished();

    /** For the published column: the assignment that sets it. */
    String publishingAssignment();

    /** For a timestamp: the condition that it is null or has come. It is never null itself. */
    String isDue();

    /** For a timestamp without time zone: an example of the condition that its local time has come. */
    String isDueInLocalTime();

    /** For a timestamp: an expression for the milliseconds since then, by the server's clock. */
    String ageMs();

    Object read(ResultSet row, int index) throws SQLException;

    /** The hexadecimal digits of a binary ID that is shown as a UUID or as such digits. */
    static Optional<String> digitsOf(String shown) {
        return Optional.of(shown.replace("-", "").toLowerCase(Locale.ROOT))
                .filter(digits -> digits.length() % 2 == 0 && digits.matches("\\p{XDigit}+"));
    }

    /** Makes a schema one of Debezium's logical types. */
    static SchemaBuilder named(SchemaBuilder schema, String name) {
        return schema.name("io.debezium." + name).version(1);
    }
}
