package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The SQL that takes over the table of a consumer that a team has written itself, which is usually just a key of event ids. The ids are
 * copied into a claims table, and the old table is kept under another name.
 */
public abstract class ClaimsMigration {
    protected static final Sql.RowReader<Column> COLUMN =
            row -> new Column(row.getString(1), row.getString(2), row.getBoolean(3));

    /**
     * A column of the team's table.
     *
     * @param identifies whether it is a unique key by itself, and no serial number
     */
    protected record Column(String name, String type, boolean identifies) {}

    protected final ClaimsConfig config;

    protected ClaimsMigration(ClaimsConfig config) {
        this.config = config;
    }

    protected abstract List<Column> columns(Connection connection) throws SQLException;

    /** The statements, of which no prefix may leave an empty claims table behind. */
    protected abstract String sql(Column id, String definition);

    /**
     * The remedy for a table of ids; empty for any other. One with several consumers isn't taken, because the ids of the others would make
     * the sink skip events.
     *
     * @param definition the statements that create the sink's tables
     */
    Optional<String> remedy(Connection connection, String definition) throws SQLException {
        List<Column> columns = columns(connection);
        // the partitions of days would need the time of each event
        if (config.daily() || columns.stream().anyMatch(column -> column.name().equals("consumer"))) {
            return Optional.empty();
        }
        List<Column> keys = columns.stream().filter(Column::identifies).toList();
        return keys.stream()
                .filter(column -> keys.size() == 1 || column.name().equalsIgnoreCase("event_id"))
                .findFirst()
                .map(id -> "If its " + id.name()
                        + " holds the events that this connector must not apply again, stop the program"
                        + " that fills it, and check that " + DedupeOptions.ID_TYPE
                        + " fits those ids. Otherwise name another table with "
                        + DedupeOptions.TABLE + ". To keep them as claims, and the table as " + old() + ", run: "
                        + sql(id, definition));
    }

    protected TableName old() {
        return config.table().with("_old");
    }

    /** With a retention the claims get today's date, so that they are kept for all of it. */
    protected String copy(TableName from, TableName to, String consumer, String ids) {
        boolean hasDay = config.retention().isPresent();
        return "INSERT INTO " + to.sql() + " (consumer, event_id" + (hasDay ? ", event_day" : "")
                + ") SELECT DISTINCT '" + consumer.replace("'", "''") + "', " + ids + (hasDay ? ", current_date" : "")
                + " FROM " + from.sql();
    }
}
