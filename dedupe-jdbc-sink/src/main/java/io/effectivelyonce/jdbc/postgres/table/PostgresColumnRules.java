package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.table.ColumnRules;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.postgres.SqlIdentifier;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;

/** The columns of PostgreSQL. */
final class PostgresColumnRules implements ColumnRules {
    private static final int LONGEST_NAME = 63;
    private static final Set<String> SYSTEM_COLUMNS = Set.of("ctid", "xmin", "xmax", "cmin", "cmax", "tableoid");

    @Override
    public String typeOf(Schema field) {
        return ColumnTypeMapper.of(field);
    }

    @Override
    public Optional<String> neededType(SelectedValue value, ColumnShape column) {
        return ColumnFit.neededType(value, column);
    }

    @Override
    public boolean converts(Schema field, ColumnShape column) {
        return ColumnFit.converts(field, column);
    }

    @Override
    public boolean holdsVersions(ColumnType type) {
        return type.name().equals("int4") || type.name().equals("int8");
    }

    @Override
    public boolean holdsBooleans(ColumnType type) {
        return type.name().equals("bool");
    }

    /** The server silently truncates a longer name, so the column would be missing again for the next record. */
    @Override
    public Optional<String> nameProblem(String column) {
        return column.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME || SYSTEM_COLUMNS.contains(column)
                ? Optional.of("PostgreSQL can't have a column named " + SqlIdentifier.quoted(column)
                        + ": names have up to " + LONGEST_NAME + " bytes, and some are reserved")
                : Optional.empty();
    }
}
