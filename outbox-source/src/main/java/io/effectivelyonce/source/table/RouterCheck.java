package io.effectivelyonce.source.table;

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
 * Checks that the connector's transforms and converters bring the events of a table to Kafka. Connect confirms any
 * record that it has sent, so the source would otherwise update or delete rows whose events nobody can get.
 */
public final class RouterCheck {
    /** The fields of the source block in the source's change events. */
    private static final List<String> SOURCE_FIELDS = List.of("connector", "name", "db", "schema", "table");

    private static final String STRING_CONVERTER =
            "(org\\.apache\\.kafka\\.connect\\.storage\\.)?StringConverter|String";

    /** The consequences of a finding, the gravest first. Each finding is also a warning. */
    private enum Severity {
        /** No row can become a usable event, so validation refuses and the task fails. */
        FAILS_TASK,
        /** Validation refuses, but a connector that runs may be of use as it is. */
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

    /** Why validation refuses the configuration. */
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
        if (!routing.hasUnknownEarlier() && obstacles.isEmpty() && publishesChangeEvents()) {
            warnIfConverterIsUnknown();
        } else if (!routing.hasUnknownEarlier()) {
            report(
                    Severity.FAILS_TASK,
                    "No transform turns the rows of " + table.name() + " into events: "
                            + (obstacles.isEmpty()
                                    ? "add io.effectivelyonce.outbox.OutboxEventRouter to transforms"
                                    : obstacles));
        } else if (!obstacles.isEmpty()) {
            report(
                    Severity.WARNING,
                    "The rows of " + table.name() + " are lost unless another transform turns them into events: "
                            + obstacles);
        }
    }

    /**
     * Whether a connector that has transforms but no router may be meant to publish whole change events, from which its
     * consumers take the rows. StringConverter would write only a description of them.
     */
    private boolean publishesChangeEvents() {
        return !config.transforms().isEmpty()
                && !config.converters().get("value.converter").matches(STRING_CONVERTER);
    }

    private void warnIfConverterIsUnknown() {
        if (config.converters().get("value.converter").isEmpty()) {
            report(
                    Severity.WARNING,
                    "The source publishes whole change events, which are lost if the worker's value.converter is"
                            + " StringConverter. Add io.effectivelyonce.outbox.OutboxEventRouter to transforms, or"
                            + " name a value.converter that writes structs");
        }
    }

    private void check(RouterOptions router) {
        if (routing.isPredicateUnknown()) {
            report(
                    Severity.WARNING,
                    "The source can't evaluate " + router.prefix()
                            + "predicate, and also sets the rows as published for which"
                            + " Connect skips that transform. Remove that option, unless another transform takes them");
        }
        if (!routing.hasUnknownEarlier()) {
            checkKey(router);
            router.requiredColumns().forEach(column -> checkColumn(router, column));
            checkSourceFields(router);
            checkBinaryIds(router);
        }
        checkPayload(router);
        for (String column : router.placed("header")) {
            checkBytes(column, Severity.FAILS_VALIDATION, Converter.HEADER);
        }
        for (String column : router.placed("envelope")) {
            checkBytes(column, Severity.FAILS_VALIDATION, Converter.ENVELOPE);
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
                    Severity.FAILS_VALIDATION,
                    option + "column " + named.name() + " is not text, so every row is invalid; name a text column");
        }
    }

    private void checkSourceFields(RouterOptions router) {
        for (String field : router.requiredSourceFields()) {
            if (!SOURCE_FIELDS.contains(field)) {
                report(
                        Severity.FAILS_TASK,
                        router.prefix() + RouterOptions.SOURCE_HEADERS + ": this source has no field " + field
                                + "; name only " + String.join(", ", SOURCE_FIELDS));
            }
        }
    }

    /** The usual converters make bytes unreadable, and that shows only when the rows are set as published already. */
    private void checkBinaryIds(RouterOptions router) {
        String mode = "binary.id.handling.mode";
        for (String column : List.of(router.column(RouterOptions.ID), router.column(RouterOptions.KEY))) {
            if (isBinary(column) && !router.options().containsKey(mode)) {
                report(
                        Severity.FAILS_VALIDATION,
                        router.prefix() + mode + ": column " + column + " is binary; choose text, which makes 16 bytes"
                                + " a UUID, or bytes if your converters take them");
            }
        }
    }

    private void checkPayload(RouterOptions router) {
        String payload = router.column(RouterOptions.PAYLOAD);
        if (table.column(payload).filter(Column::isLargeObject).isPresent()) {
            report(
                    Severity.FAILS_VALIDATION,
                    "column " + payload
                            + " has only the number of a large object; remove @Lob and make the column text or jsonb");
        }
        checkBytes(
                payload,
                Severity.FAILS_TASK,
                router.placed("envelope").isEmpty() ? Converter.PAYLOAD : Converter.ENVELOPE);
    }

    /** The option for the converter of a part of the event, and a class that keeps bytes there. */
    private enum Converter {
        PAYLOAD("value.converter", "org.apache.kafka.connect.converters.ByteArrayConverter"),
        ENVELOPE("value.converter", "org.apache.kafka.connect.json.JsonConverter"),
        HEADER("header.converter", "org.apache.kafka.connect.storage.SimpleHeaderConverter");

        private final String option;
        private final String forBytes;

        Converter(String option, String forBytes) {
            this.option = option;
            this.forBytes = forBytes;
        }
    }

    /** StringConverter writes the description of a buffer, and none of its bytes. */
    private void checkBytes(String column, Severity severity, Converter converter) {
        if (!isBinary(column)) {
            return;
        }
        String named = config.converters().getOrDefault(converter.option, "");
        String binary = "Column " + column + " is binary, and ";
        String remedy = ". Set " + converter.option + "=" + converter.forBytes + ", or use a text column";
        if (named.isEmpty()) {
            report(
                    Severity.WARNING,
                    binary + "the connector names no " + converter.option
                            + ". If the worker's is StringConverter, the bytes are lost" + remedy);
        } else if (named.matches(STRING_CONVERTER)) {
            String loss = binary + "the StringConverter in " + converter.option + " loses its bytes";
            if (routing.hasUnknownEarlier() || routing.hasUnknownLater()) {
                report(Severity.WARNING, loss + ", unless another transform decodes them" + remedy);
            } else {
                report(severity, loss + remedy);
            }
        }
    }

    private boolean isBinary(String column) {
        return table.column(column)
                .filter(found -> found.schema().type() == Schema.Type.BYTES)
                .isPresent();
    }

    /** A router that may never get a row is no reason to stop a task. */
    private void report(Severity severity, String text) {
        boolean unproven = severity == Severity.FAILS_TASK && routing.isPredicateUnknown();
        findings.add(new Finding(unproven ? Severity.FAILS_VALIDATION : severity, text));
    }
}
