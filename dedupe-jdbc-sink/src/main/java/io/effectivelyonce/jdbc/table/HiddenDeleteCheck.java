package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fails the task if a row still exists after it was deleted. With row security, the server silently skips a row unless
 * a policy allows the command for it.
 */
final class HiddenDeleteCheck {
    private final TableModeContext context;

    HiddenDeleteCheck(TableModeContext context) {
        this.context = context;
    }

    /**
     * Looks for the deleted rows after the changes were written. If a later change of the batch has inserted such a row
     * again, the error only makes the writer split the batch.
     */
    void check(List<EncodedChange> rows, List<Outcome> outcomes) throws SQLException {
        Map<String, Optional<String>> roles = new HashMap<>();
        for (EncodedChange row : rows) {
            Optional<String> role = restrictedRole(row, roles);
            if (role.isPresent() && outcomes.get(row.index()) == Outcome.APPLIED && context.hasLivingRow(row)) {
                boolean soft = context.config().softDeleteColumn().isPresent();
                String table = row.definition().sql();
                throw new RecordException(
                        RecordException.Reaction.FAIL,
                        PrintedSql.of("the row stays after its deletion, because table " + table
                                + " has row security. The role "
                                + role.get() + " needs policies that let it UPDATE" + (soft ? "" : " and DELETE")
                                + " the row, such as: CREATE POLICY sink_deletes ON " + table
                                + (soft ? " FOR UPDATE TO " : " FOR DELETE TO ")
                                + role.get() + " USING (true)"));
            }
        }
    }

    /** Returns the changes before the first one that needs {@link #check}, which the server's commit loop can't do. */
    List<EncodedChange> untilFirstToCheck(List<EncodedChange> rows) throws SQLException {
        Map<String, Optional<String>> roles = new HashMap<>();
        for (EncodedChange row : rows) {
            if (restrictedRole(row, roles).isPresent()) {
                return rows.subList(0, row.index());
            }
        }
        return rows;
    }

    /** @param roles the answers for the tables that were already asked about */
    private Optional<String> restrictedRole(EncodedChange row, Map<String, Optional<String>> roles)
            throws SQLException {
        TableDefinition table = row.definition();
        // A table that counts its rows reliably has no row security.
        if (!row.deletion() || table.countsRows()) {
            return Optional.empty();
        }
        if (!roles.containsKey(table.sql())) {
            roles.put(table.sql(), context.catalog().roleUnderRowSecurity(table));
        }
        return roles.get(table.sql());
    }
}
