package io.effectivelyonce.source.table;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Produces advice about an outbox, for validation, the log and the CLI. The source works even if the advice is ignored,
 * except when it takes over a table.
 */
public final class Advice {
    /** A count stops after this many rows. */
    private static final long COUNTED = 1_000_000;

    /** The time for each of up to six counts. A table that is too large to count must not make validation time out. */
    private static final Duration COUNTING = Duration.ofSeconds(1);

    private final Outbox outbox;
    private final OutboxTable<?> table;
    private final Retention retention;
    private final Dialect dialect;
    private final SourceConfig config;

    public Advice(Outbox outbox, Dialect dialect, SourceConfig config) {
        this.outbox = outbox;
        this.table = outbox.table();
        this.retention = new Retention(table, config);
        this.dialect = dialect;
        this.config = config;
    }

    /** What could publish the wrong rows, lose events, disturb their order or slow the polls, each with its fix. */
    public List<String> warnings(Connection connection) throws SQLException {
        List<String> warnings = new ArrayList<>();
        FrameworkOutboxWarning.of(table, config)
                .map(FrameworkOutboxWarning::warning)
                .ifPresent(warnings::add);
        warnings.addAll(new RouterCheck(table, config).warnings());
        if (!config.acceptsExistingTable()) {
            warnings.addAll(doubtfulColumns());
        }
        retention.obstacle().ifPresent(warnings::add);
        if (!acceptsSerialIds()) {
            onEventId().ifPresent(warnings::add);
        }
        if (!config.acceptsExistingTable()) {
            outbox.advice().onCachedNumbers(connection).ifPresent(warnings::add);
        }
        warnings.replaceAll(PrintedSql::of);
        warnings.addAll(outbox.advice().onSpeed(connection));
        return warnings;
    }

    /** The warnings for validation and a task's start. They include those that a correct configuration can't end. */
    public List<String> firstWarnings(Connection connection) throws SQLException {
        List<String> warnings = new ArrayList<>();
        leftAlone(connection).map(LeftAlone::text).ifPresent(warnings::add);
        unproven(connection).ifPresent(warnings::add);
        warnings.replaceAll(PrintedSql::of);
        warnings.addAll(warnings(connection));
        return warnings;
    }

    /** Notes on what the user has chosen explicitly. Only validation shows them. */
    public List<String> onChoices(Connection connection) throws SQLException {
        List<String> notes = new ArrayList<>();
        table.columns().stream()
                .filter(this::isComparedWithUtc)
                .map(Advice::onTimeZone)
                .forEach(notes::add);
        if (acceptsSerialIds()) {
            onEventId().ifPresent(notes::add);
        }
        if (config.acceptsExistingTable()) {
            outbox.advice().onCachedNumbers(connection).ifPresent(notes::add);
        }
        notes.replaceAll(PrintedSql::of);
        onOrder().ifPresent(notes::add);
        return notes;
    }

    /**
     * Why the source must not take over an outbox whose owner it isn't yet. A connector that runs already isn't
     * refused, so that it can still be changed, and because the deletes may then be its own.
     */
    public Optional<String> takeoverRefusal(Connection connection) throws SQLException {
        Optional<String> ofFramework = FrameworkOutboxWarning.of(table, config)
                .filter(FrameworkOutboxWarning::losesEvents)
                .map(FrameworkOutboxWarning::warning);
        if (ofFramework.isPresent() || config.acceptsExistingTable()) {
            return ofFramework;
        }
        List<String> findings = doubtfulColumns();
        if (keepsNoRows(connection)) {
            findings.add("The table has had about as many deletes as inserts. If the application deletes each row in"
                    + " the transaction that inserts it, as is usual with Debezium, turn that off first: this source"
                    + " never sees such a row, and its event is lost");
        }
        if (findings.isEmpty()) {
            return numberingRefusal(connection);
        }
        return Optional.of(table.name() + " may be meant for another way of publishing. " + String.join(". ", findings)
                + ". If the remaining findings don't apply to your table, " + Risk.EXISTING_OUTBOX_TABLE.howToAccept());
    }

    /** Each message ends with its SQL, so the way to keep the present numbers comes first. */
    private Optional<String> numberingRefusal(Connection connection) throws SQLException {
        Optional<String> serialIds = onEventId()
                .filter(advice -> !acceptsSerialIds())
                .map(advice -> "The event IDs of " + table.name()
                        + " can repeat. To keep them anyway, specify their column in "
                        + config.router().orElseThrow().prefix() + RouterOptions.ID + ". " + advice);
        Optional<String> cachedNumbers = onCachedNumbersIfReadable(connection)
                .map(advice -> "The sequence of " + table.name()
                        + " caches numbers. If only one session writes the table, or" + " the order doesn't matter, "
                        + Risk.EXISTING_OUTBOX_TABLE.howToAccept()
                        + ", which also disables the other checks of an existing table. " + advice);
        return serialIds.or(() -> cachedNumbers).map(PrintedSql::of);
    }

    /** The catalog of sequences may be forbidden, which is no reason to refuse. */
    private Optional<String> onCachedNumbersIfReadable(Connection connection) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            return outbox.advice().onCachedNumbers(connection);
        } catch (SQLException e) {
            connection.rollback(before);
            return Optional.empty();
        }
    }

    private boolean acceptsSerialIds() {
        return config.acceptsExistingTable()
                || config.router()
                        .filter(router -> router.options().containsKey(RouterOptions.ID))
                        .isPresent();
    }

    /** The columns because of which the source may publish the wrong rows, or none. */
    private List<String> doubtfulColumns() {
        List<String> findings = new ArrayList<>(UnconfiguredColumns.warnings(table, config));
        table.rows()
                .publishedColumn()
                .filter(Column::isSetByDatabase)
                .map(Advice::onDefaultOfPublishedColumn)
                .ifPresent(findings::add);
        return findings;
    }

    /**
     * The statistics may be forbidden, and dead rows may make the table slow to read. Neither is a reason to refuse.
     */
    private boolean keepsNoRows(Connection connection) throws SQLException {
        Savepoint before = connection.setSavepoint();
        dialect.limitStatements(connection, COUNTING);
        try {
            return outbox.advice().keepsNoRows(connection);
        } catch (SQLException e) {
            connection.rollback(before);
            return false;
        } finally {
            dialect.limitStatements(connection, Dialect.STATEMENT);
        }
    }

    private boolean isComparedWithUtc(Column column) {
        return column.isTimestamp()
                && !column.isInstant()
                && (table.rows().due().filter(column::equals).isPresent()
                        || table.rows().conjuncts().stream()
                                .anyMatch(part -> part.mentions(column.name())
                                        && !part.dependsOnlyOn(table.names())
                                        && Stream.of("zone", "timezone", "convert_tz")
                                                .noneMatch(part::mentions)));
    }

    private static String onTimeZone(Column column) {
        return "Column " + column.name()
                + " has no time zone, and is read as UTC. If the application writes local times"
                + " into it, rows are published hours early or late. In that case leave " + SourceOptions.DUE
                + " out, and compare it in " + SourceOptions.CONDITION + ", with your own zone: "
                + column.isDueInLocalTime();
    }

    private static String onDefaultOfPublishedColumn(Column published) {
        return "A default or a trigger may set the published column " + published.name()
                + ", and such a row is never published. Make sure that the column is unset in new rows:"
                + " remove the column's default, any ON UPDATE, and what a trigger writes into it";
    }

    /** The rows that look published, but that the retention keeps. */
    private Optional<String> unproven(Connection connection) throws SQLException {
        if (!config.deletesLater() || retention.obstacle().isPresent()) {
            return Optional.empty();
        }
        String condition = retention.unproven(connection, outbox.state());
        OptionalLong rows = number(connection, condition);
        if (rows.equals(OptionalLong.of(0))) {
            return Optional.empty();
        }
        return Optional.of(inWords(rows) + " of " + table.name() + " that are marked as published will stay despite "
                + SourceOptions.RETENTION + ", because nothing proves that they were published"
                + (retention.needsTakeover()
                        ? ": they were marked as published before this connector took over the table, and a relay"
                                + " may have recorded a failure in " + String.join(", ", retention.otherColumns())
                        : "")
                + ". Take a backup and delete only those that were sent, or set a constant status in "
                + SourceOptions.ASSIGNMENTS
                + ", such as status = 'sent'. This lists them: SELECT * FROM "
                + table.name().sql() + " WHERE " + condition + ";");
    }

    private Optional<String> onEventId() {
        return config.router().flatMap(this::onEventId);
    }

    private Optional<String> onEventId(RouterOptions router) {
        String added = table.freeName("event_id");
        return table.column(router.column(RouterOptions.ID))
                .filter(Column::isSerial)
                .map(id -> "The event ID is the serial number " + id.name()
                        + ". After a failover or a restore such numbers are reused, and sinks drop the new events"
                        + " as duplicates. "
                        + change(outbox.advice().addUuid(added), router.prefix() + RouterOptions.ID + "=" + added));
    }

    /** How to get a better order column. */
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
                + ". If the connector is already running, stop it first. " + TableAdvice.REPEAT + " Run: " + statements
                + ";";
    }

    /** How many rows will be published, and what will become of them. Empty for a table without rows. */
    public Optional<String> plan(Connection connection) throws SQLException {
        if (Sql.text(connection, "SELECT 1 FROM " + table.name().sql() + " LIMIT 1")
                .isEmpty()) {
            return Optional.empty();
        }
        PendingRows<?> rows = table.rows();
        String plan = count(connection, rows.waiting()) + " of " + table.name() + " will be published now, and then "
                + (table.deletesAtOnce(config) ? "deleted" : "updated with " + rows.publishingAssignments())
                + ". That is every row"
                + (rows.waiting().equals("true") ? "" : " with " + rows.waiting());
        if (rows.due().isPresent()) {
            plan += ". "
                    + count(
                            connection,
                            rows.pending() + " AND NOT " + rows.due().get().isDue()) + " will follow when due";
        }
        if (config.deletesLater()) {
            plan += ". " + count(connection, outbox.expired(connection)) + " published longer ago than "
                    + SourceOptions.RETENTION + " will be deleted now";
        }
        return Optional.of(plan);
    }

    /** The rows that neither wait nor are published; empty if there is none. */
    public Optional<LeftAlone> leftAlone(Connection connection) throws SQLException {
        PublishedRows published = table.published();
        OptionalLong rows = number(connection, published.leftAlone());
        if (rows.equals(OptionalLong.of(0))) {
            return Optional.empty();
        }
        long held = rows.isEmpty()
                ? 0
                : number(connection, published.heldByPublishedColumn() + " AND " + published.leftAlone())
                        .orElse(0);
        String text = "Neither waiting nor published in " + table.name() + ": "
                + (rows.isEmpty() ? "the rows could not be counted" : inWords(rows))
                + (held == 0 ? "" : ", " + held + " of them pending but with the published column set")
                + ". The source doesn't send or delete such rows. To send one, make it meet "
                + table.rows().pending() + ". This lists them: SELECT * FROM "
                + table.name().sql() + " WHERE " + published.leftAlone() + ";";
        return Optional.of(new LeftAlone(rows, held, text));
    }

    private String count(Connection connection, String condition) throws SQLException {
        return inWords(number(connection, condition));
    }

    private static String inWords(OptionalLong number) {
        if (number.isEmpty()) {
            return "Rows that could not be counted";
        }
        long rows = number.getAsLong();
        return rows > COUNTED ? "More than " + COUNTED + " rows" : rows + (rows == 1 ? " row" : " rows");
    }

    /** Empty if the count takes too long, or if the user's condition fails for a row that no poll reads. */
    private OptionalLong number(Connection connection, String condition) throws SQLException {
        String query = "SELECT count(*) FROM (SELECT 1 FROM " + table.name().sql() + " WHERE " + condition + " LIMIT "
                + (COUNTED + 1) + ") counted";
        Savepoint before = connection.setSavepoint();
        dialect.limitStatements(connection, COUNTING);
        try {
            return OptionalLong.of(Long.parseLong(Sql.text(connection, query).orElseThrow()));
        } catch (SQLException e) {
            connection.rollback(before);
            FailureCause cause = SqlStateClassifier.causeOf(config.connection().kind(), e);
            if (cause != FailureCause.STATEMENT_TIMEOUT && cause.kind() != DatabaseException.Kind.RECORD) {
                throw e;
            }
            return OptionalLong.empty();
        } finally {
            dialect.limitStatements(connection, Dialect.STATEMENT);
        }
    }
}
