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
 * The SQL that keeps the ids of a table that the sink can't use as it is. That is the table of a consumer that a team has written itself,
 * usually just a key of event ids; or a claims table of UUIDs, once a connector's ids are texts.
 */
public abstract class ClaimsMigration {

    /**
     * A column of the team's table.
     *
     * @param identifies whether it is a unique key by itself, and no serial number
     */
    public record Column(String name, String type, boolean identifies) {}

    protected final ClaimsConfig config;

    protected ClaimsMigration(ClaimsConfig config) {
        this.config = config;
    }

    protected abstract List<Column> columns(Connection connection) throws SQLException;

    /** The statements, of which no prefix may leave an empty claims table behind. */
    protected abstract String sql(Column id, String definition);

    /** The text of the UUID in this column, in lower case with dashes; empty if the column has another type. */
    protected abstract Optional<String> uuidAsText(Column id);

    protected abstract String consumerLiteral();

    /**
     * The remedy for such a table; empty for any other. A team's table with several consumers isn't taken, because the ids of the
     * others would make the sink skip events.
     *
     * @param definition the statements that create the sink's tables
     */
    Optional<String> remedy(Connection connection, String definition) throws SQLException {
        List<Column> columns = columns(connection);
        // the partitions of days would need the time of each event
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

    /** Other connectors may need the UUIDs, so their table stays. Claims keep their times, by which decisions refer to them. */
    private String forTextIds(String ids, String definition) {
        TableName from = config.table();
        TableName to = from.with("_text");
        String times = config.retention().isPresent() ? "event_day, processed_at" : "processed_at";
        String sql = definition.replace(from.sql() + " (", to.sql() + " (") + "; INSERT INTO " + to.sql()
                + " (consumer, event_id, " + times + ") SELECT consumer, " + ids + ", " + times + " FROM " + from.sql()
                + " WHERE consumer = " + consumerLiteral();
        if (config.retention().isPresent()) {
            String oldCutoff = ClaimsTable.horizonOf(from).sql();
            String newCutoff = ClaimsTable.horizonOf(to).sql();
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

    /** With a retention the claims get today's date, so that they are kept for all of it. */
    protected String copy(TableName from, TableName to, String ids) {
        boolean hasDay = config.retention().isPresent();
        return "INSERT INTO " + to.sql() + " (consumer, event_id" + (hasDay ? ", event_day" : "")
                + ") SELECT DISTINCT " + consumerLiteral() + ", " + ids + (hasDay ? ", current_date" : "")
                + " FROM " + from.sql();
    }
}
