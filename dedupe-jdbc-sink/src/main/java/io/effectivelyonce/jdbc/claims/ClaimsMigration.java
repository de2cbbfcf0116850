package io.effectivelyonce.jdbc.claims;

import static io.effectivelyonce.jdbc.claims.ClaimsLayout.CONSUMER;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.DAY;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.EVENT_ID;
import static io.effectivelyonce.jdbc.claims.ClaimsLayout.TIME;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.event.EventIdType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the migration advice for a claims table that the sink has rejected, so that an operator can keep its event
 * IDs. The table is altered if that is enough. Otherwise this consumer's IDs are copied to a new table, and the old
 * table stays as it is, because other consumers may still need it.
 *
 * <p>The old table is often an application's own, and a {@link ClaimsLayout} lists its columns and unique keys. A
 * column is <em>convertible</em> if its values can be turned into text IDs, and <em>numbered</em> if the database
 * generates them.
 */
public abstract class ClaimsMigration {
    protected final ClaimsConfig config;

    protected ClaimsMigration(ClaimsConfig config) {
        this.config = config;
    }

    /** Returns the clause of ALTER TABLE that makes a column a {@code varchar} which compares its values exactly. */
    protected abstract String toExactText(ClaimsColumn column, int length);

    protected abstract String allowNull(ClaimsColumn column);

    /** Returns the clause that adds the column {@code consumer}, with this consumer's name as its default. */
    protected abstract String addConsumer(int length);

    /** Returns the clause that adds the column {@code processed_at}, which is null in the existing rows. */
    protected abstract String addTime();

    /** Returns the SQL for today's date in UTC. */
    protected abstract String today();

    /** Returns the SQL that converts the column to a text ID. A UUID is written in lower case with dashes. */
    protected abstract String asText(ClaimsColumn id);

    /** Returns the SQL that converts a column of UUIDs to the type that the sink's own table has for them. */
    protected abstract String asUuid(ClaimsColumn id);

    /** Returns the statements that create the sink's tables for another configuration. */
    protected abstract String definition(ClaimsConfig other);

    /** Claims without a day get today's, so that they are kept for the whole retention. */
    String addDay() {
        return "ADD event_day date NOT NULL DEFAULT (" + today() + ")";
    }

    protected String consumerLiteral() {
        return PrintedSql.literal(config.table().syntax(), config.consumer());
    }

    protected String quoted(ClaimsColumn column) {
        return config.table().syntax().quoted(column.name());
    }

    /** Returns the advice to alter the table. */
    String alteration(ClaimsLayout layout, List<String> clauses) {
        return (layout.column(CONSUMER).isPresent() ? "" : whoseIdsWarning()) + "To keep its event IDs, run: ALTER"
                + " TABLE "
                + config.table().sql() + " " + String.join(", ", clauses);
    }

    /** The IDs of another consumer would make the sink skip events. */
    private String whoseIdsWarning() {
        return "Its IDs will count as applied by consumer '" + config.consumer() + "', so " + DedupeOptions.TABLE
                + " must be the table of the consumer that this connector replaces. ";
    }

    /**
     * Returns the advice for IDs of several parts that are to be text, although the table has UUIDs. Those UUIDs are
     * hashes, which no migration can turn back into the parts.
     */
    Optional<String> adviceForHashedIds(ClaimsLayout layout) {
        return idColumn(layout)
                .filter(id -> id.kind() == Kind.UUID && config.composite() && config.type() == EventIdType.TEXT)
                .map(id -> "IDs from several selectors are hashed to UUIDs, so migrated IDs would never match them as"
                        + " text, and their events would be applied again. If consumer '" + config.consumer()
                        + "' has event IDs in this table, keep " + EventIdOptions.TYPE
                        + "=uuid. Only for a new consumer, set "
                        + DedupeOptions.TABLE + "=" + config.table().with("_text"));
    }

    /**
     * Returns the advice to copy the IDs, with a script if the table shows which IDs are this consumer's.
     *
     * @param hasCutoff whether the old table has a table of retention cutoffs, which holds the day before which claims
     *     may be gone
     */
    String migrationToNewTable(ClaimsLayout layout, boolean hasCutoff) {
        Optional<ClaimsColumn> id = idColumn(layout);
        if (id.isEmpty() || !id.get().isConvertible()) {
            return migrationByHand();
        }
        Optional<ClaimsColumn> consumer = consumerColumn(layout, id.get());
        // If an ID can occur twice, the table may serve several consumers, and no column distinguishes them.
        if (consumer.isEmpty() && !isUnique(layout, id.get())) {
            return migrationByHand();
        }
        // Only a column of UUIDs can fill a table of UUIDs. Any other IDs become text.
        EventIdType type = id.get().kind() == Kind.UUID ? config.type() : EventIdType.TEXT;
        TableName newTable = config.table().with("_" + type.columnType());
        return explanation(id.get(), consumer, newTable, type)
                + script(layout, id.get(), consumer, newTable, type, hasCutoff);
    }

    /**
     * Says which IDs are copied, and where to.
     *
     * @param id the old table's column with the event IDs
     * @param consumer the old table's column with the consumer; empty if all its IDs count as this consumer's
     * @param type the type of the IDs in the new table
     */
    private String explanation(ClaimsColumn id, Optional<ClaimsColumn> consumer, TableName newTable, EventIdType type) {
        String whose = consumer.isEmpty()
                ? whoseIdsWarning()
                : "The following SQL copies the IDs whose " + consumer.get().name() + " is '" + config.consumer()
                        + "', as in " + DedupeOptions.CONSUMER + ". ";
        boolean uuidsBecomeText = id.kind() == Kind.UUID && type == EventIdType.TEXT;
        return whose + (uuidsBecomeText ? "The migrated IDs match only UUIDs in lower case with dashes. " : "")
                + "Stop the application that writes the IDs to column " + id.name() + ", copy them, and only then set "
                + (type == config.type() ? "" : EventIdOptions.TYPE + "=text and ") + DedupeOptions.TABLE + "="
                + newTable
                + ". As the connector's user, run: ";
    }

    /**
     * Returns the statements that create and fill the new table. On PostgreSQL, with a retention period and a cutoff,
     * they are:
     *
     * <pre>{@code
     * CREATE TABLE IF NOT EXISTS claims_text (...); CREATE TABLE IF NOT EXISTS claims_text_horizon (...);
     * INSERT INTO claims_text (consumer, event_id, processed_at, event_day)
     *     SELECT 'shop', event_id::text, coalesce(max(processed_at), now()), coalesce(max(event_day), TODAY)
     *     FROM claims WHERE event_id IS NOT NULL AND consumer = 'shop' GROUP BY 2;
     * INSERT INTO claims_text_horizon SELECT 'shop', max(forgotten_before)
     *     FROM claims_horizon WHERE consumer IN ('', 'shop') HAVING count(*) > 0
     * }</pre>
     */
    private String script(
            ClaimsLayout layout,
            ClaimsColumn id,
            Optional<ClaimsColumn> consumer,
            TableName newTable,
            EventIdType type,
            boolean hasCutoff) {
        Optional<RetentionConfig> unpartitioned =
                config.retention().map(how -> new RetentionConfig(/* daily= */ false, how.keep()));
        return definition(config.in(newTable, type, unpartitioned)) + "; "
                + insertOfIds(layout, id, consumer, newTable, type)
                + (hasCutoff && unpartitioned.isPresent() ? "; " + insertOfCutoff(newTable) : "");
    }

    /** Returns the advice for a table whose IDs only the operator can find or convert. */
    String migrationByHand() {
        TableName newTable = config.table().with("_new");
        return "Without its IDs, their events would be applied again. Insert each ID of this consumer into a new"
                + " table, with the consumer '" + config.consumer() + "'"
                + (config.retention().isPresent() ? " and the day of its event" : "") + ", and only then specify it"
                + " in "
                + DedupeOptions.TABLE + ". The new table is: "
                + definition(config.in(newTable, config.type(), config.retention()));
    }

    /**
     * Returns the column that is named for the event's ID, or else the only unique column, if no other column could
     * hold an ID.
     */
    private static Optional<ClaimsColumn> idColumn(ClaimsLayout layout) {
        for (String name : List.of(EVENT_ID, "eventid", "message_id", "messageid")) {
            if (layout.column(name).isPresent()) {
                return layout.column(name);
            }
        }
        List<ClaimsColumn> keys = layout.columns().stream()
                .filter(column -> !column.numbered() && isUnique(layout, column))
                .toList();
        // Beside another column that could hold an ID, the key may be one that the application has generated.
        long candidates =
                layout.columns().stream().filter(ClaimsColumn::isConvertible).count();
        return keys.size() == 1 && candidates == 1 ? Optional.of(keys.get(0)) : Optional.empty();
    }

    private static boolean isUnique(ClaimsLayout layout, ClaimsColumn column) {
        return layout.keys().contains(Set.of(column.name()));
    }

    /** Returns the column that is named for the consumer, such as {@code consumer_group} or {@code handler}. */
    private static Optional<ClaimsColumn> consumerColumn(ClaimsLayout layout, ClaimsColumn id) {
        if (layout.column(CONSUMER).isPresent()) {
            return layout.column(CONSUMER);
        }
        return layout.columns().stream()
                .filter(column -> column.name().matches("(?i).*(consumer|handler|listener|subscriber|group).*"))
                .filter(column -> !column.equals(id) && layout.keys().contains(Set.of(id.name(), column.name())))
                .findFirst();
    }

    /**
     * Claims keep their times, because the CLI recognises the claim of a dismissed event by its time. GROUP BY 2 groups
     * by the converted ID, so that an ID with several rows gets one claim.
     */
    private String insertOfIds(
            ClaimsLayout layout,
            ClaimsColumn id,
            Optional<ClaimsColumn> consumer,
            TableName newTable,
            EventIdType type) {
        String ids = type == EventIdType.UUID ? asUuid(id) : asText(id);
        String time = layout.has(TIME, Kind.TIMESTAMP) ? "coalesce(max(processed_at), now())" : "now()";
        String day = layout.has(DAY, Kind.DATE) ? "coalesce(max(event_day), " + today() + ")" : today();
        boolean dated = config.retention().isPresent();
        return "INSERT INTO " + newTable.sql() + " (consumer, event_id, processed_at" + (dated ? ", event_day" : "")
                + ") SELECT " + consumerLiteral() + ", " + ids + ", " + time + (dated ? ", " + day : "") + " FROM "
                + config.table().sql() + " WHERE " + quoted(id) + " IS NOT NULL"
                + (consumer.isEmpty() ? "" : " AND " + quoted(consumer.get()) + " = " + consumerLiteral())
                + " GROUP BY 2";
    }

    /**
     * In PostgreSQL, the cutoff of the empty consumer applies to all consumers. HAVING keeps the statement from
     * inserting a null if there is no cutoff.
     */
    private String insertOfCutoff(TableName newTable) {
        return "INSERT INTO " + ClaimsTable.cutoffTableOf(newTable).sql() + " SELECT " + consumerLiteral()
                + ", max(forgotten_before) FROM "
                + ClaimsTable.cutoffTableOf(config.table()).sql() + " WHERE consumer IN ('', " + consumerLiteral()
                + ") HAVING count(*) > 0";
    }
}
