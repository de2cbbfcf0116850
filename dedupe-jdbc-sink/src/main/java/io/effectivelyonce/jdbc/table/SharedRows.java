package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.sharing.SharedState;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows the tables whose rows would notice that they share a transaction. */
final class SharedRows {

    private static final Logger LOG = LoggerFactory.getLogger(SharedRows.class);

    private final TableAccess access;
    private final Map<TableName, SharedState> found = new HashMap<>();

    SharedRows(TableAccess access) {
        this.access = access;
    }

    /** Looks at a table again. Must be called between transactions. */
    Optional<SharedState> read(TableName table) throws SQLException {
        TableConfig config = access.config();
        String writes = "INSERT INTO %1$s DEFAULT VALUES"
                + (config.mode() == TableConfig.InsertMode.INSERT ? "" : "; UPDATE %1$s")
                + (config.deletes().isPresent() ? "; DELETE FROM %1$s" : "");
        try {
            Optional<SharedState> shared = config.transactionPerEvent()
                    .forRows(access.catalog().sharedState(table, writes.formatted(table.sql()), config));
            if (shared.isEmpty()) {
                found.remove(table);
            } else if (!shared.get().equals(found.put(table, shared.get()))) {
                LOG.info("Table {}: {}", table, shared.get());
            }
            return shared;
        } finally {
            access.connection().rollback();
        }
    }

    boolean needsOwnTransaction(TableName table) {
        return !found.isEmpty() && found.containsKey(table);
    }
}
