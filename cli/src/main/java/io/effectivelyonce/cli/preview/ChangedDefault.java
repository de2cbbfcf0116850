package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DriverSettingsValidator;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A default that differs from that of the last release. Each release replaces these.
 *
 * @param add the option without which the connector could stop or store other values; empty if the new default only
 *     prevents harm
 */
record ChangedDefault(String description, Map<String, String> add) {

    static List<ChangedDefault> concerning(Settings connector) {
        List<ChangedDefault> changes = new ArrayList<>();
        switch (connector.connector().kind()) {
            case JDBC_SINK -> addForJdbcSink(connector, changes);
            case ELASTICSEARCH_SINK -> addForSearchSink(connector, changes);
            case HTTP_SINK, SMTP_SINK -> addForDeliveries(connector, changes);
            case POLLING_SOURCE -> tls(connector, "connection.").ifPresent(changes::add);
            default -> {}
        }
        for (String transform : RawOptions.list(connector.connector().config(), "transforms")) {
            String prefix = "transforms." + transform + ".";
            if (connector.connector().written(prefix + "type").endsWith("OutboxEventRouter")) {
                changes.add(ofOutboxTransform(connector, prefix));
            }
        }
        return changes;
    }

    /** Connect would drop the rows that the transform now refuses, if the source tolerates errors. */
    private static ChangedDefault ofOutboxTransform(Settings source, String prefix) {
        String refuses = "the outbox's transform refuses binary columns, large objects and numbers that its expansion"
                + " would round, which only rows show; ";
        if (!source.is("errors.tolerance", "all")) {
            return withoutLine(refuses + "the changelog has the lines that keep them");
        }
        Map<String, String> add = new LinkedHashMap<>();
        if (isUnset(source, prefix + "binary.id.handling.mode")) {
            add.put(prefix + "binary.id.handling.mode", "bytes");
        }
        if (isUnset(source, prefix + Risk.OPTION)) {
            add.put(prefix + Risk.OPTION, Risk.RAW_COLUMNS.word() + "," + Risk.ROUNDED_NUMBERS.word());
        }
        return new ChangedDefault(refuses + "errors.tolerance=all would drop them, so better remove that option", add);
    }

    private static void addForJdbcSink(Settings sink, List<ChangedDefault> changes) {
        tls(sink, "connection.").ifPresent(changes::add);
        boolean lacksSchemas = sink.is("value.converter.schemas.enable", "false")
                || (sink.is("value.converter", ".*(ExactJson|String).*")
                        && !sink.is("value.converter.schemas.enable", "true"));
        if (!lacksSchemas && isUnset(sink, "json.decode.logical.types")) {
            changes.add(new ChangedDefault(
                    "json.decode.logical.types is true, so Debezium's dates inside a struct are stored as text",
                    Map.of("json.decode.logical.types", "false")));
        }
        boolean hasKeyedRows = !sink.has("statements") && sink.is("pk.mode", "record_key|record_header");
        boolean tombstonesDelete = sink.is("delete.enabled", "true") && !sink.is("version.from", "value.*");
        if (hasKeyedRows
                && !tombstonesDelete
                && !sink.connector().written("delete.enabled").equalsIgnoreCase("false")
                && isUnset(sink, "behavior.on.unmatched")) {
            changes.add(withoutLine(
                    "a tombstone that leaves its row in place is invalid; behavior.on.unmatched=ignore keeps the row"));
        }
    }

    private static void addForSearchSink(Settings sink, List<ChangedDefault> changes) {
        changes.add(withoutLine("a new field for a number without a schema is a double, and a record is invalid if its"
                + " field would round a number; accept.risks=rounded-numbers accepts such a record"));
        boolean deletes = sink.is("behavior.on.null.values", "delete") || sink.has("delete.when.in");
        if (deletes
                && !sink.is("delete.mode", "soft")
                && !Risk.RESTORED_DOCUMENTS.isAcceptedIn(sink.connector().config())) {
            changes.add(withoutLine("the sink stores its deletes in the index effectively-once-deletes, so an id that"
                    + " is used again must continue its versions; accept.risks=restored-documents turns that off"));
        }
    }

    private static void addForDeliveries(Settings sink, List<ChangedDefault> changes) {
        if (sink.has("delivery.table")) {
            tls(sink, "delivery.connection.").ifPresent(changes::add);
            if (isUnset(sink, "behavior.on.too.old")) {
                changes.add(withoutLine("behavior.on.too.old is fail, so the task stops at a record that is older than"
                        + " it remembers; apply sends such a record, perhaps again"));
            }
            if (isUnset(sink, "delivery.resend.rejected")) {
                changes.add(withoutLine(
                        "delivery.resend.rejected is false, so only a re-drive sends again what was rejected"));
            }
        }
        boolean formatsTimes =
                sink.connector().config().values().stream().anyMatch(text -> text.contains("format.date"));
        if (formatsTimes && isUnset(sink, "template.timezone")) {
            changes.add(new ChangedDefault(
                    "template.timezone has no default, so the task stops at a formatted time",
                    Map.of("template.timezone", "UTC")));
        }
        if (sink.connector().kind() == ConnectorKind.HTTP_SINK) {
            addForHttpSink(sink, changes);
        }
    }

    private static void addForHttpSink(Settings sink, List<ChangedDefault> changes) {
        changes.add(withoutLine("an HTML page is no success; if the service confirms with one, add success:200:TEXT to"
                + " response.rules"));
        if (!sink.is("request.method", "POST") && isUnset(sink, "behavior.on.null.values")) {
            changes.add(withoutLine("a tombstone stops the task; behavior.on.null.values=ignore skips it"));
        }
        if (!isUnset(sink, "webhook.secrets")
                && isUnset(sink, "key.window.ms")
                && isUnset(sink, "behavior.on.unknown")) {
            changes.add(new ChangedDefault(
                    "a signature counts as an idempotency key only with key.window.ms; keep that line only if the"
                            + " receiver remembers ids, and otherwise set behavior.on.unknown",
                    Map.of("key.window.ms", "86400000")));
        }
    }

    private static ChangedDefault withoutLine(String description) {
        return new ChangedDefault(description, Map.of());
    }

    private static boolean isUnset(Settings connector, String option) {
        return connector.connector().written(option).isEmpty();
    }

    private static Optional<ChangedDefault> tls(Settings connector, String prefix) {
        String option = prefix + "url";
        String url = DriverSettingsValidator.URL_SPELLINGS.normalize(connector.value(option));
        Database database = Database.of(url);
        Map<String, String> driver =
                ConfigFiles.under(prefix, connector.connector().config());
        driver.keySet().removeIf(name -> !name.matches("(?i).*(ssl|tls|certificate|store|socket|pipe).*"));
        try {
            if (!database.verifiesByDefault(
                    new ConnectionConfig(url, Optional.empty(), Optional.empty(), driver, ""))) {
                return Optional.empty();
            }
        } catch (SQLException e) {
            throw new CommandException(option + " can't be used: " + e.getMessage());
        }
        String optional = database.kind() == DatabaseKind.POSTGRES ? "sslmode=prefer" : "sslMode=PREFERRED";
        String written = connector.connector().written(option);
        return Optional.of(new ChangedDefault(
                "the database must now have a certificate that the workers trust. With " + optional
                        + " anybody can still pose as the database, so rather follow"
                        + " docs/reference/deployment.md#tls-to-the-database",
                Map.of(option, written + (url.contains("?") ? "&" : "?") + optional)));
    }
}
