package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.PrintedSql;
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
 * Logs one warning for each table whose triggers the catalog may hide, because the sink's user lacks the TRIGGER
 * privilege. The class is thread-safe.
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
                    "The sink can't tell whether there are triggers on {}, because its user lacks the privilege TRIGGER."
                            + " So it doesn't sum updates, which makes it slower. It still combines the inserts of several"
                            + " events, which a trigger could notice, and in a CDC replica a trigger could change its own row."
                            + " Unless Debezium or another reader of the binary log needs one change for each event,"
                            + " run this and restart the task: {}",
                    PrintedSql.of(hidden.toString()),
                    hidden.stream()
                            .map(table -> PrintedSql.of("GRANT TRIGGER ON " + table.sql() + " TO " + user))
                            .collect(Collectors.joining("; ")));
        }
    }
}
