package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Builds the SQL script with which an operator converts an unsuitable table into a claims table and keeps its event
 * ids. The table is either the dedupe table of a hand-written consumer, or a claims table of UUIDs whose connector now
 * has text ids.
 */
public abstract class ClaimsMigration {

    /**
     * A column of the table that is to be converted.
     *
     * @param identifies whether the column is a unique key by itself, and not a serial number
     */
    public record Column(String name, String type, boolean identifies) {}

    protected final ClaimsConfig config;

    protected ClaimsMigration(ClaimsConfig config) {
        this.config = config;
    }

    protected abstract List<Column> columns(Connection connection) throws SQLException;

    /** Returns the script. If the script stops after any statement, it must not leave an empty claims table behind. */
    protected abstract String sql(Column id, String definition);

    /**
     * Returns the SQL that turns this UUID column into text in lower case with dashes, or nothing if the column has
     * another type.
     */
    protected abstract Optional<String> uuidAsText(Column id);

    protected abstract String consumerLiteral();

    /**
     * Returns the advice with the script if the table can be converted. A hand-written table with several consumers is
     * not converted, because the ids of the other consumers would make the sink skip events.
     *
     * @param definition the statements that create the sink's tables
     */
    Optional<String> remedy(Connection connection, String definition) throws SQLException {
        List<Column> columns = columns(connection);
        // No script is offered for daily partitions, because they would need the time of each old event.
        if (config.daily()) {
            return Optional.empty();
        }
        if (columns.stream().anyMatch(column -> column.name().equals("consumer"))) {
            return columns.stream()
                    .filter(column -> column.name().equals("event_id") && config.type() == EventIdType.TEXT)
                    .findFirst()
                    .flatMap(this::uuidAsText)
                    .map(ids -> forTextIds(ids, definition));
        }
        List<Column> keys = columns.stream().filter(Column::identifies).toList();
        return keys.stream()
                .filter(column -> keys.size() == 1 || column.name().equalsIgnoreCase("event_id"))
                .findFirst()
                .map(id -> "If its " + id.name()
                        + " holds the events that this connector must not apply again, stop the program"
                        + " that fills it, and check that " + EventIdOptions.TYPE
                        + " fits those ids. Otherwise name another table with "
                        + DedupeOptions.TABLE + ". To keep them as claims, and the table as " + old() + ", run: "
                        + sql(id, definition));
    }

    /**
     * The claims are copied to a new table, because other connectors may still need the table of UUIDs. Claims keep
     * their times, because operators' decisions refer to a claim by its time.
     */
    private String forTextIds(String ids, String definition) {
        TableName from = config.table();
        TableName to = from.with("_text");
        String times = config.retention().isPresent() ? "event_day, processed_at" : "processed_at";
        String sql = definition.replace(from.sql() + " (", to.sql() + " (") + "; INSERT INTO " + to.sql()
                + " (consumer, event_id, " + times + ") SELECT consumer, " + ids + ", " + times + " FROM " + from.sql()
                + " WHERE consumer = " + consumerLiteral();
        if (config.retention().isPresent()) {
            String oldCutoff = ClaimsTable.cutoffTableOf(from).sql();
            String newCutoff = ClaimsTable.cutoffTableOf(to).sql();
            sql = sql.replace(oldCutoff + " (", newCutoff + " (") + "; INSERT INTO " + newCutoff + " SELECT "
                    + consumerLiteral() + ", max(forgotten_before) FROM " + oldCutoff + " WHERE consumer IN ('', "
                    + consumerLiteral() + ") HAVING count(*) > 0";
        }
        return "For text ids set " + DedupeOptions.TABLE + "=" + to
                + ". If this connector has run before, first stop it"
                + " and copy its claims, which then match only UUIDs in lower case with dashes. As its user, run: "
                + sql;
    }

    protected TableName old() {
        return config.table().with("_old");
    }

    /**
     * Returns the statement that copies the ids. With a retention the claims get today's date, so that they are kept
     * for the whole retention period.
     */
    protected String copy(TableName from, TableName to, String ids) {
        boolean hasDay = config.retention().isPresent();
        return "INSERT INTO " + to.sql() + " (consumer, event_id" + (hasDay ? ", event_day" : "")
                + ") SELECT DISTINCT " + consumerLiteral() + ", " + ids + (hasDay ? ", current_date" : "")
                + " FROM " + from.sql();
    }
}
