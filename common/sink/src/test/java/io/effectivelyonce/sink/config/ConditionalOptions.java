package io.effectivelyonce.sink.config;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The options that validation requires although their definitions have a default, with the condition for each. A
 * {@code ConfigDef} cannot express such a condition, so the reference pages take it from here.
 */
final class ConditionalOptions {
    static final String ALWAYS = "always";

    private static final Map<String, String> JDBC = Map.of(
            "dedupe.consumer", "unless `dedupe.mode=none`",
            "preserve.key.order", "with `statements`, `dedupe.mode=table` and a DLQ",
            "event.time.from", "with `dedupe.retention.ms` or `dedupe.table.layout=daily`",
            "statements", "except in table mode",
            "pk.mode", "for upserts, updates and deletes; otherwise defaults to `none`",
            "behavior.on.unmatched",
                    "with `pk.mode=record_value`, unless `delete.enabled=false`; otherwise defaults to `ignore`",
            "version.from", "with `version.column`",
            "version.column", "with `version.from`",
            "statements.NAME.rows",
                    "if the statement can miss its row or ignores ID conflicts; otherwise defaults to `any`");

    private static final Map<String, String> ELASTICSEARCH = Map.of(
            "version.from", "unless you set `external.version.header` or `key.ignore`, or documents are written once",
            "document.id.from", "with `write.method=create`, unless you set `key.ignore`; otherwise defaults to `key`",
            "connection.password", "with `connection.username`",
            "aws.region", "with AWS credentials");

    private static final Map<String, String> HTTP = Map.ofEntries(
            entry("key.window.ms", "with an idempotency key, except for PUT and DELETE without `delivery.table`"),
            entry("behavior.on.too.old", "for POST and PATCH without `delivery.table`"),
            entry("behavior.on.unknown", "with `delivery.table` and no idempotency key"),
            entry("delivery.table", "for POST and PATCH without an idempotency key, unless you accept the risk"),
            entry("delivery.consumer", "with `delivery.table`"),
            entry("delivery.connection.url", "with `delivery.table`"),
            entry("reconcile.url", "with `behavior.on.unknown=reconcile`"),
            entry("connection.user", "with `auth.type=BASIC`"),
            entry("connection.password", "with `auth.type=BASIC`"),
            entry("bearer.token", "with `auth.type=BEARER`"),
            entry("api.key.value", "with `auth.type=API_KEY`"),
            entry("oauth2.token.url", "with `auth.type=OAUTH2`"),
            entry("oauth2.client.id", "with `auth.type=OAUTH2`"),
            entry("oauth2.client.secret", "with `auth.type=OAUTH2`"),
            entry("template.timezone", "with `format.date` or `format.datetime`"),
            entry("template.currency", "with `format.money`"));

    private static final Map<String, String> SMTP = Map.ofEntries(
            entry("behavior.on.unknown", ALWAYS),
            entry("delivery.consumer", ALWAYS),
            entry("delivery.connection.url", ALWAYS),
            entry("template.text", "without `template.html`"),
            entry("template.html", "without `template.text`"),
            entry("smtp.user", "with `smtp.password` or `oauth2.token.url`"),
            entry("oauth2.client.id", "with `oauth2.token.url`"),
            entry("oauth2.client.secret", "with `oauth2.token.url`"),
            entry("mail.attachment.name", "with `mail.attachment.content`"),
            entry("mail.attachments.NAME.name", "without `mail.attachments.NAME.type`"),
            entry("template.timezone", "with `format.date` or `format.datetime`"),
            entry("template.currency", "with `format.money`"));

    private static final Map<String, String> OUTBOX_TRANSFORM = Map.of(
            "route.partition.count", "with `route.partition.by.field`",
            "quarantine.topic", "with `behavior.on.invalid.row=quarantine`");

    private ConditionalOptions() {}

    /** Returns the conditions by option name. */
    static Map<String, String> of(String plugin) {
        return switch (plugin) {
            case "dedupe-jdbc-sink" -> JDBC;
            case "es-versioned-sink" -> ELASTICSEARCH;
            case "idempotent-http-sink" -> HTTP;
            case "smtp-sink" -> SMTP;
            case "outbox-smt" -> OUTBOX_TRANSFORM;
            default -> Map.of();
        };
    }
}
