package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorSyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the options of a sink mean, whichever way they are spelt. This needs neither a server nor a secret. */
final class SinkOptions {
    private static final Pattern CURRENT_SCHEMA = Pattern.compile("[?&]currentSchema=([^&]*)");

    private final Sink sink;
    private final ConnectorKind kind;
    private final OptionValues defaults;

    /** A sink that has replaced another vendor's can set an option under that vendor's name for it. */
    private final Map<String, String> withAliases;

    SinkOptions(Sink sink) {
        this.sink = sink;
        this.kind = sink.connector().kind();
        this.defaults = new OptionValues(Map.of(), kind.options().defaultValues());
        this.withAliases =
                kind.sink().orElseThrow().options().normalize(sink.connector().config());
    }

    Sink sink() {
        return sink;
    }

    ConnectorKind kind() {
        return kind;
    }

    /** Returns the value as it is written, or its default. References are not resolved, so it can be printed. */
    String written(String option) {
        String own = sink.connector().written(option);
        String written = own.isEmpty() ? RawOptions.text(withAliases, option) : own;
        if (!written.isEmpty()) {
            return written;
        }
        return switch (option) {
            case "dedupe.consumer", "delivery.consumer" -> sink.name();
            case "consumer.override.group.id" -> sink.connector().group();
            case "version.from" -> isIndex() ? implicitVersionOfIndex() : "";
            default -> defaults.text(option);
        };
    }

    private String implicitVersionOfIndex() {
        String header = written("external.version.header");
        return header.isEmpty() ? "offset" : "header." + (header.contains(".") ? "`" + header + "`" : header);
    }

    /** A reference that has no value on this machine stays as it is written. The result must not be printed. */
    String resolved(String option) {
        String written = written(option);
        return CommandException.valueOr(() -> sink.worker().resolve(option, written), written)
                .strip();
    }

    List<String> list(String option) {
        return RawOptions.list(Map.of(option, resolved(option)), option);
    }

    /** Returns a text that is equal for all spellings of the option's value. It must not be printed. */
    String meaning(String option) {
        String value = resolved(option);
        return switch (option) {
            case "event.id.from", "event.time.from", "version.from", "document.id.from", "routing.from" ->
                list(option).stream().map(SinkOptions::canonical).collect(Collectors.joining(","));
            case "pk.fields", "when.in" -> list(option).stream().sorted().collect(Collectors.joining(","));
            case "dedupe.table.name", "guard.table.name", "delivery.table" -> ownTable(value);
            // One server can have several names, so only the name of the database proves a difference.
            case "connection.url", "delivery.connection.url" -> isIndex() ? "" : database();
            case "version.column", "soft.delete.column" ->
                isMySql() || is("quote.sql.identifiers", "never") ? lowerCase(value) : value;
            case "write.method" -> String.valueOf(writesOnce());
            // A new secret is harmless, but without any the requests lose the id that comes with their signature.
            case "webhook.secrets" -> String.valueOf(value.isEmpty());
            case "dedupe.mode",
                    "event.id.type",
                    "pk.mode",
                    "delete.mode",
                    "key.ignore",
                    "request.method",
                    "idempotency.key.header",
                    "idempotency.key.format" -> lowerCase(value);
            default -> value;
        };
    }

    private static String lowerCase(String value) {
        return value.toLowerCase(Locale.ROOT);
    }

    private static String canonical(String selector) {
        try {
            return Selector.parse(selector).canonical();
        } catch (SelectorSyntaxException e) {
            return selector;
        }
    }

    private String ownTable(String name) {
        try {
            IdentifierSyntax syntax = isMySql() ? IdentifierSyntax.MYSQL : IdentifierSyntax.POSTGRES;
            return withoutDefaultSchema(TableName.parse(name, syntax).parts());
        } catch (IllegalArgumentException e) {
            return name;
        }
    }

    /** Joins the parts of a table's name, and leaves out the schema that the connection uses anyway. */
    String withoutDefaultSchema(List<String> parts) {
        String schema = isMySql() ? database() : currentSchema();
        return String.join(".", parts.size() == 2 && parts.get(0).equals(schema) ? parts.subList(1, 2) : parts);
    }

    /** Returns the option with the address of the server on which the sink stores something. */
    String urlOption() {
        return isDatabase() || isIndex() ? "connection.url" : "delivery.connection.url";
    }

    private boolean isMySql() {
        return resolved(urlOption()).matches("(?is)(jdbc:)?(mysql|mariadb):.*");
    }

    private String database() {
        return resolved(urlOption()).replaceAll("^[^?]*/|\\?.*", "");
    }

    String currentSchema() {
        Matcher inUrl = CURRENT_SCHEMA.matcher(resolved(urlOption()));
        String schema = inUrl.find() ? inUrl.group(1) : resolved("connection.currentSchema");
        return schema.isEmpty() ? "public" : schema;
    }

    /** Returns the hosts and ports of that server. They must not be printed. */
    List<String> hosts() {
        return Stream.of(resolved(urlOption()).replaceFirst("\\?.*", "").split(",", -1))
                .map(address -> lowerCase(address.strip().replaceAll("^.*//|/.*", "")))
                .sorted()
                .toList();
    }

    boolean has(String option) {
        return !resolved(option).isEmpty();
    }

    boolean is(String option, String word) {
        return resolved(option).equalsIgnoreCase(word);
    }

    boolean isDatabase() {
        return kind == ConnectorKind.JDBC_SINK;
    }

    boolean isIndex() {
        return kind == ConnectorKind.ELASTICSEARCH_SINK;
    }

    boolean isTableMode() {
        return isDatabase() && !has("statements");
    }

    boolean hasClaims() {
        return isDatabase() && !is("dedupe.mode", "none");
    }

    boolean hasDeliveryTable() {
        return !isDatabase() && !isIndex() && has("delivery.table");
    }

    boolean sendsIdempotencyKeys() {
        return kind == ConnectorKind.HTTP_SINK
                && (has("idempotency.key.header") || has("idempotency.key.body.field") || has("webhook.secrets"));
    }

    boolean reliesOnIds() {
        return hasClaims() || hasDeliveryTable() || sendsIdempotencyKeys();
    }

    /** Returns whether the time of an event decides where its claim is, or when the claim is deleted. */
    boolean storesEventTimes() {
        return hasClaims() && (is("dedupe.table.layout", "daily") || !is("dedupe.retention.ms", "-1"));
    }

    boolean writesOnce() {
        return isIndex() && is("write.method", "create");
    }

    boolean hasVersions() {
        return isIndex() ? !writesOnce() : isTableMode() && has("version.from");
    }

    /** An event that is published again gets a new offset and timestamp, but keeps a version from its producer. */
    boolean hasVersionsOfProducer() {
        return hasVersions() && !meaning("version.from").matches("offset|timestamp");
    }

    boolean deletes() {
        return isIndex()
                ? is("behavior.on.null.values", "delete") || has("delete.when.in")
                : isTableMode() && is("delete.enabled", "true");
    }

    boolean deletesSoftly() {
        return deletes() && is("delete.mode", "soft");
    }
}
