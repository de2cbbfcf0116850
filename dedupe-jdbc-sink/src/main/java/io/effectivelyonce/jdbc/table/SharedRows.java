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
    private final Map<TableName, Optional<SharedState>> found = new HashMap<>();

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
                    .forStatements(access.catalog().sharedState(table, writes.formatted(table.sql()), config));
            if (!shared.equals(found.put(table, shared))) {
                LOG.info("Table {}: {}", table, config.transactionPerEvent().explain(shared));
            }
            return shared;
        } finally {
            access.connection().rollback();
        }
    }

    Optional<SharedState> of(TableName table) {
        return found.getOrDefault(table, Optional.empty());
    }
}
