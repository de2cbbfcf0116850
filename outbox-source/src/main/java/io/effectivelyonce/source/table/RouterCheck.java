package io.effectivelyonce.source.table;

import io.effectivelyonce.source.config.Converters;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.Routing;
import io.effectivelyonce.source.config.SourceConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;

/**
 * Checks that the connector's transforms and converters deliver a table's events to Kafka. Connect confirms any record
 * that it has sent, so the source would otherwise update or delete rows whose events no consumer can read.
 */
public final class RouterCheck {
    /** The fields of the source block in the source's change events. */
    private static final List<String> SOURCE_FIELDS = List.of("connector", "name", "db", "schema", "table");

    /** The consequences of a finding, the gravest first. Each finding is also a warning. */
    private enum Severity {
        /** No row can become a usable event, so validation rejects and the task fails. */
        FAILS_TASK,
        /** Validation rejects, but the router may never get a row, so a connector that runs may be of use. */
        FAILS_VALIDATION,
        /** The source can't tell whether anything is wrong. */
        WARNING
    }

    private record Finding(Severity severity, String text) {}

    private final List<Finding> findings = new ArrayList<>();
    private final OutboxTable<?> table;
    private final SourceConfig config;
    private final Routing routing;

    public RouterCheck(OutboxTable<?> table, SourceConfig config) {
        this.table = table;
        this.config = config;
        this.routing = new Routing(config.transforms(), table.topic(), table.schema() + "." + table.simpleName());
        routing.router().ifPresentOrElse(this::check, this::reportNoRouter);
        findings.sort(Comparator.comparing(Finding::severity));
    }

    /** Why the task must not publish. */
    public Optional<String> taskFailure() {
        return atLeast(Severity.FAILS_TASK).findFirst();
    }

    /** Why validation rejects the configuration. */
    public Optional<String> validationFailure() {
        return atLeast(Severity.FAILS_VALIDATION).findFirst();
    }

    List<String> warnings() {
        return atLeast(Severity.WARNING).distinct().toList();
    }

    private Stream<String> atLeast(Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity().compareTo(severity) <= 0)
                .map(Finding::text);
    }

    private void reportNoRouter() {
        String obstacles = String.join(". ", routing.obstacles());
        if (!routing.hasUnknownEarlier() && obstacles.isEmpty()) {
            checkChangeEvents();
        } else if (!routing.hasUnknownEarlier()) {
            report(
                    Severity.FAILS_TASK,
                    "No transform turns the rows of " + table.name() + " into events: " + obstacles);
        } else if (!obstacles.isEmpty()) {
            report(
                    Severity.WARNING,
                    "The rows of " + table.name() + " are lost unless another transform turns them into events: "
                            + obstacles);
        }
    }

    /** A connector that has no router may be meant to publish whole change events, whose consumers take the rows. */
    private void checkChangeEvents() {
        config.converters()
                .loss(Converters.VALUE)
                .ifPresent(loss -> report(
                        Severity.FAILS_TASK,
                        "No transform turns the rows of " + table.name() + " into events, and " + loss
                                + ", which loses whole change events. Add io.effectivelyonce.outbox.OutboxEventRouter to"
                                + " transforms, or specify a value.converter that writes structs"));
    }

    private void check(RouterOptions router) {
        if (routing.isPredicateUnknown()) {
            report(
                    Severity.WARNING,
                    "The source can't evaluate " + router.prefix()
                            + "predicate, and also marks rows as published if Connect skips that transform for them."
                            + " Remove that option, unless another transform handles them");
        }
        if (!routing.hasUnknownEarlier()) {
            checkKey(router);
            router.requiredColumns().forEach(column -> checkColumn(router, column));
            checkSourceFields(router);
            checkBinaryIds(router);
        }
        checkPayload(router);
        for (String column : router.placed("header")) {
            checkBytes(column, Converters.HEADER, "org.apache.kafka.connect.storage.SimpleHeaderConverter");
        }
    }

    private void checkKey(RouterOptions router) {
        String key = router.column(RouterOptions.KEY);
        if (!key.isEmpty()
                && table.column(key).isEmpty()
                && table.column(router.columnOfKeyField()).isEmpty()) {
            report(
                    Severity.FAILS_TASK,
                    router.prefix() + RouterOptions.KEY + ": " + OutboxTable.noSuchColumn(table.columns(), key)
                            + ", or a field of a JSON column, such as " + router.column(RouterOptions.PAYLOAD)
                            + ".orderId. If the option is empty, records have no key and lose their order");
        }
    }

    private void checkColumn(RouterOptions router, RouterOptions.NamedColumn named) {
        String option = router.prefix() + named.option() + ": ";
        Optional<? extends Column> column = table.column(named.name());
        if (column.isEmpty()) {
            // A router that lacks only a further column may be left over from another table, and get no row.
            boolean mayBeUnused = routing.isPredicateUnknown() && !router.reads(named.name());
            report(
                    mayBeUnused ? Severity.WARNING : Severity.FAILS_TASK,
                    option + OutboxTable.noSuchColumn(table.columns(), named.name()));
        } else if (List.of(RouterOptions.ROUTE, RouterOptions.TYPE).contains(named.option())
                && column.get().schema().type() != Schema.Type.STRING) {
            report(
                    Severity.FAILS_TASK,
                    option + "column " + named.name() + " is not text, so every row is invalid; specify a text column");
        }
    }

    private void checkSourceFields(RouterOptions router) {
        for (String field : router.requiredSourceFields()) {
            if (!SOURCE_FIELDS.contains(field)) {
                report(
                        Severity.FAILS_TASK,
                        router.prefix() + RouterOptions.SOURCE_HEADERS + ": this source has no field " + field
                                + "; specify only " + String.join(", ", SOURCE_FIELDS));
            }
        }
    }

    /**
     * The usual converters make bytes unreadable, and that shows only when the rows are marked as published already.
     */
    private void checkBinaryIds(RouterOptions router) {
        String mode = "binary.id.handling.mode";
        for (String column : List.of(router.column(RouterOptions.ID), router.column(RouterOptions.KEY))) {
            if (isBinary(column) && !router.options().containsKey(mode)) {
                report(
                        Severity.FAILS_TASK,
                        router.prefix() + mode + ": column " + column
                                + " is binary; choose text, which converts 16 bytes to a UUID, or bytes if your converters"
                                + " support them");
            }
        }
    }

    private void checkPayload(RouterOptions router) {
        String payload = router.column(RouterOptions.PAYLOAD);
        if (table.column(payload).filter(Column::isLargeObject).isPresent()) {
            report(
                    Severity.FAILS_TASK,
                    "column " + payload
                            + " has only the number of a large object; remove @Lob and make the column text or jsonb");
        }
        // The options' own rules check the converter of an envelope.
        if (router.placed("envelope").isEmpty()) {
            checkBytes(payload, Converters.VALUE, "org.apache.kafka.connect.converters.ByteArrayConverter");
        }
    }

    private void checkBytes(String column, String option, String converterForBytes) {
        Optional<String> loss = config.converters().loss(option);
        if (!isBinary(column) || loss.isEmpty()) {
            return;
        }
        String finding = "Column " + column + " is binary, and " + loss.get() + ", which loses its bytes";
        String fix = ". Set " + option + "=" + converterForBytes + ", or use a text column";
        if (routing.hasUnknownEarlier() || routing.hasUnknownLater()) {
            report(Severity.WARNING, finding + ", unless another transform decodes them" + fix);
        } else {
            report(Severity.FAILS_TASK, finding + fix);
        }
    }

    private boolean isBinary(String column) {
        return table.column(column)
                .filter(found -> found.schema().type() == Schema.Type.BYTES)
                .isPresent();
    }

    /** A router that may never get a row is no reason to fail a task. */
    private void report(Severity severity, String text) {
        boolean unproven = severity == Severity.FAILS_TASK && routing.isPredicateUnknown();
        findings.add(new Finding(unproven ? Severity.FAILS_VALIDATION : severity, text));
    }
}
