package io.effectivelyonce.source.table;

import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the user should know about an outbox, for validation, the log and the command. The source works without following it. */
public final class Advice {
    private static final long COUNTED = 1_000_000;

    private final Outbox outbox;
    private final OutboxTable<?> table;
    private final SourceConfig config;

    public Advice(Outbox outbox, SourceConfig config) {
        this.outbox = outbox;
        this.table = outbox.table();
        this.config = config;
    }

    /** What could publish the wrong rows, lose events, disturb their order or slow the polls, each with its remedy. */
    public List<String> warnings(Connection connection) throws SQLException {
        List<String> warnings = new ArrayList<>(UnconfiguredColumns.warnings(table, config));
        config.router().flatMap(this::onEventId).ifPresent(warnings::add);
        onOrder().ifPresent(warnings::add);
        warnings.addAll(outbox.advice().onSpeedAndOrder(connection));
        return warnings;
    }

    private Optional<String> onEventId(RouterOptions router) {
        String added = table.freeName("event_id");
        return table.column(router.column(RouterOptions.ID))
                .filter(Column::isSerial)
                .map(id -> "The event id is the serial number " + id.name()
                        + ". After a failover or a restore such numbers"
                        + " are given out again, and sinks drop the new events as duplicates. "
                        + change(outbox.advice().addUuid(added), router.prefix() + RouterOptions.ID + "=" + added));
    }

    private Optional<String> onOrder() {
        if (table.order().isSerial()) {
            return Optional.empty();
        }
        String added = table.freeName("seq");
        return Optional.of("The database doesn't number column " + table.order().name()
                + ", so events of one aggregate may be published out of order. "
                + table.serial()
                        .map(serial -> "Set " + SourceOptions.ORDER + "=" + serial.name())
                        .orElseGet(() -> change(outbox.advice().addSerial(added), SourceOptions.ORDER + "=" + added)));
    }

    private static String change(String statements, String option) {
        return "Add a column with the following SQL, then set " + option
                + ". Adding it locks the table; if the connector" + " runs already, stop it first. Run: " + statements;
    }

    /** How many rows will be published, and what will become of them. Empty for a table without rows. */
    public Optional<String> plan(Connection connection) throws SQLException {
        if (Sql.text(connection, "SELECT 1 FROM " + table.name().sql() + " LIMIT 1")
                .isEmpty()) {
            return Optional.empty();
        }
        PendingRows<?> rows = table.rows();
        String plan = count(connection, rows.waiting()) + " of " + table.name() + " will be published now, and then "
                + (config.deletesAtOnce() ? "deleted" : "marked with " + rows.marking()) + ". That is every row"
                + (rows.waiting().equals("true") ? "" : " with " + rows.waiting());
        if (rows.due().isPresent()) {
            plan += ". "
                    + count(
                            connection,
                            rows.pending() + " AND NOT " + rows.due().get().isDue()) + " will follow when due";
        }
        if (config.deletesLater()) {
            plan += ". " + count(connection, outbox.expired()) + " with a mark older than " + SourceOptions.RETENTION
                    + " will be deleted now";
        }
        return Optional.of(plan);
    }

    /** A table that is too large to count must not keep the connector from starting. */
    private String count(Connection connection, String condition) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            long rows = Long.parseLong(Sql.text(
                            connection,
                            "SELECT count(*) FROM (SELECT 1 FROM "
                                    + table.name().sql() + " WHERE " + condition + " LIMIT " + (COUNTED + 1)
                                    + ") counted")
                    .orElseThrow());
            return rows > COUNTED ? "More than " + COUNTED + " rows" : rows + (rows == 1 ? " row" : " rows");
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(config.connection().kind(), e) != FailureCause.STATEMENT_TIMEOUT) {
                throw e;
            }
            connection.rollback(before);
            return "Rows that could not be counted in time";
        }
    }
}
