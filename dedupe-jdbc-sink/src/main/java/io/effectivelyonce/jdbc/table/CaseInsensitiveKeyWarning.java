package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the target table's key ignores case, accents or trailing spaces. When a key changes from {@code Ann} to
 * {@code ann}, the source sends a delete and an insert. Kafka puts them into different partitions and keeps no order
 * between them, so the delete may remove the new row.
 */
final class CaseInsensitiveKeyWarning {

    private static final Logger LOG = LoggerFactory.getLogger(CaseInsensitiveKeyWarning.class);

    private final TableModeContext context;
    private final Set<String> warned = new HashSet<>();

    CaseInsensitiveKeyWarning(TableModeContext context) {
        this.context = context;
    }

    /** Logs the warning about the table's key, at most once for each table. */
    void warn(TableDefinition table, RowChange change) throws SQLException {
        warning(table, change).filter(warned::add).ifPresent(LOG::warn);
    }

    Optional<String> warning(TableDefinition table, RowChange change) throws SQLException {
        if (!mayBeCopy(change)) {
            return Optional.empty();
        }
        List<String> remedies = new ArrayList<>();
        for (ColumnValue column : change.key()) {
            context.catalog().exactComparisonSql(table, column.name()).ifPresent(remedies::add);
        }
        return remedies.isEmpty()
                ? Optional.empty()
                : Optional.of("The key of table " + table.sql()
                        + " treats texts as equal that differ in case, accents or trailing spaces. If the source changes only"
                        + " the spelling of a key, the row can get lost, because Kafka keeps no order between the two spellings."
                        + " If the table is a copy, make its key exact, and the columns that refer to it: "
                        + String.join("; ", remedies));
    }

    private boolean mayBeCopy(RowChange change) {
        TableConfig config = context.config();
        return config.changesExistingRows()
                && (change.fromSourceTable() || config.deletes().isPresent() || config.offsetsAreVersions());
    }
}
