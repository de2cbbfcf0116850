package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one warning for each table whose triggers the catalog may hide, because the sink's user lacks the grant TRIGGER.
 * The class is thread-safe.
 */
public final class HiddenTriggerWarning {
    private static final Logger LOG = LoggerFactory.getLogger(HiddenTriggerWarning.class);

    private final Set<TableName> warned = ConcurrentHashMap.newKeySet();

    public void warn(Connection connection, Collection<TableCatalogEntry> tables) throws SQLException {
        List<TableName> hidden = tables.stream()
                .filter(table -> !table.showsTriggers()
                        && table.batchRestrictions().findAny().isEmpty())
                .map(TableCatalogEntry::name)
                .filter(warned::add)
                .toList();
        if (!hidden.isEmpty()) {
            String user = DatabaseKind.MYSQL.database().grantee(connection);
            LOG.warn(
                    "The catalog shows no triggers of {}, but it may hide them from a user without the grant TRIGGER."
                            + " The sink sends the inserts of several events in one statement, which a hidden trigger"
                            + " could notice, and it sums no updates. In a copy, a trigger would also fire a second time."
                            + " Give the grant, and restart the task: {}",
                    hidden,
                    hidden.stream()
                            .map(table -> "GRANT TRIGGER ON " + table.sql() + " TO " + user)
                            .collect(Collectors.joining("; ")));
        }
    }
}
