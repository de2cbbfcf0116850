package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers and logs how the changes of each table may be batched. That is decided again when the table has been
 * altered, and when a change has other columns than the earlier ones.
 */
final class TableRestrictions {

    private static final Logger LOG = LoggerFactory.getLogger(TableRestrictions.class);

    private final TableModeContext context;
    private final TableDefinitions definitions;

    /** The key is the table's name with its schema, because records may name one table in several ways. */
    private final Map<String, Decision> decisions = new HashMap<>();

    private final class Decision {
        final WrittenColumns columns = new WrittenColumns(context.config());
        Optional<BatchRestriction> restriction = Optional.empty();
        String logged = "";

        /** False until the decision is made, and again when it is outdated. */
        boolean current;
    }

    TableRestrictions(TableModeContext context, TableDefinitions definitions) {
        this.context = context;
        this.definitions = definitions;
    }

    private Decision decision(TableName table) {
        TableDefinition definition = definitions.of(table);
        return definition == null
                ? new Decision()
                : decisions.computeIfAbsent(definition.sql(), first -> new Decision());
    }

    /** Returns the last decision for the table. It holds only for changes for which {@link #areKnown} is true. */
    Optional<BatchRestriction> of(TableName table) {
        return decision(table).restriction;
    }

    boolean areKnown(List<RowChange> changes) {
        for (RowChange change : changes) {
            Decision decision = decision(change.table());
            if (!decision.current || !decision.columns.covers(change)) {
                return false;
            }
        }
        return true;
    }

    /** Marks the decision for a table as outdated. */
    void forget(TableName table) {
        decision(table).current = false;
    }

    /** Makes the decisions that are missing or outdated for these changes. Must be called between transactions. */
    void read(List<RowChange> changes) throws SQLException {
        for (RowChange change : changes) {
            if (decision(change.table()).columns.add(change)) {
                forget(change.table());
            }
        }
        for (TableName table : changes.stream().map(RowChange::table).distinct().toList()) {
            Decision decision = decision(table);
            if (!decision.current) {
                if (context.config().defaultsMissingFields()) {
                    TableDefinition definition = definitions.of(table);
                    decision.columns.addDefaulted(definition.columns().keySet().stream()
                            .filter(column -> !definition.primaryKey().contains(column))
                            .toList());
                }
                decision.restriction = context.batchRestriction(table, decision.columns);
                decision.current = true;
                String explanation = context.explain(decision.restriction);
                if (!explanation.equals(decision.logged)) {
                    decision.logged = explanation;
                    LOG.info("Table {}: {}", table, PrintedSql.of(explanation));
                }
            }
        }
    }
}
