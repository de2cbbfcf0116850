package io.effectivelyonce.benchmarks.values;

import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkTask;
import io.effectivelyonce.http.IdempotentHttpSinkTask;
import io.effectivelyonce.jdbc.DedupeJdbcSinkTask;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.smtp.SmtpSinkTask;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Starts the task of each sink, with options that use the fields of the {@link Examples}. */
final class Sinks {
    private Sinks() {}

    static DetachedTask jdbc(DatabaseServer server) throws SQLException {
        Database database = server.database("shop");
        database.run(
                "CREATE TABLE orders (id bigint PRIMARY KEY, version bigint, amount int, paid timestamp, note json)");
        Map<String, String> config = withDatabase(server, database);
        config.put("insert.mode", "upsert");
        config.put("pk.mode", "record_value");
        config.put("behavior.on.unmatched", "reject");
        config.put("pk.fields", "id");
        config.put("version.from", "value.version");
        config.put("version.column", "version");
        config.put("auto.evolve", "true");
        return new DetachedTask(new DedupeJdbcSinkTask(), config);
    }

    /** Starts a task whose statement binds the record's text once for each of its lines. */
    static DetachedTask jdbcForEachLine(DatabaseServer server, String textType) throws SQLException {
        Database database = server.database("stock");
        database.run("CREATE TABLE sizes (size int)");
        Map<String, String> config = withDatabase(server, database);
        config.put("statements", "line");
        config.put("statements.line.for.each", "value.lines");
        config.put(
                "statements.line.sql",
                "insert into sizes (size) values (length(cast(:value.text as " + textType + ")))");
        return new DetachedTask(new DedupeJdbcSinkTask(), config);
    }

    private static Map<String, String> withDatabase(DatabaseServer server, Database database) {
        Map<String, String> config = common();
        config.put("connection.url", database.jdbcUrl());
        config.put("connection.user", server.user());
        config.put("connection.password", server.password());
        config.put("offsets.mode", "none");
        config.put("dedupe.consumer", "values");
        return config;
    }

    static DetachedTask search(String url) {
        Map<String, String> config = common();
        config.put("connection.url", url);
        config.put("document.id.from", "value.id");
        config.put("version.from", "value.version");
        return new DetachedTask(new VersionedElasticsearchSinkTask(), config);
    }

    /** @param further options that replace the usual ones; null removes an option */
    static DetachedTask http(String url, Map<String, String> further) {
        Map<String, String> config = withTemplate();
        config.put("http.api.url", url);
        config.put("idempotency.key.header", "Idempotency-Key");
        config.put("key.window.ms", "86400000");
        config.put("request.body", "{\"text\": \"${template.text}\"}");
        config.putAll(further);
        config.values().removeIf(Objects::isNull);
        return new DetachedTask(new IdempotentHttpSinkTask(), config);
    }

    static DetachedTask smtp(String host, int port, DatabaseServer server) {
        Map<String, String> config = withTemplate();
        config.put("smtp.host", host);
        config.put("smtp.port", Integer.toString(port));
        config.put("smtp.security", "none");
        config.put("mail.from", "shop@example.com");
        config.put("mail.to", "ann@example.com");
        config.put("mail.subject", "Your order");
        config.put("behavior.on.unknown", "fail");
        config.putAll(deliveryTable(server));
        return new DetachedTask(new SmtpSinkTask(), config);
    }

    static Map<String, String> deliveryTable(DatabaseServer server) {
        Map<String, String> config = new HashMap<>();
        config.put("delivery.table", "deliveries");
        config.put("delivery.consumer", "values");
        config.put("delivery.connection.url", server.database("mails").jdbcUrl());
        config.put("delivery.connection.user", server.user());
        config.put("delivery.connection.password", server.password());
        return config;
    }

    private static Map<String, String> withTemplate() {
        Map<String, String> config = common();
        config.put("event.id.from", "value.id");
        config.put("event.id.type", "text");
        config.put("behavior.on.too.old", "apply");
        config.put("template.text", "Version {{version}}: {{amount?}} {{paid?}} {{note?}}");
        return config;
    }

    private static Map<String, String> common() {
        return new HashMap<>(Map.of("name", "values", "topics", Examples.TOPIC));
    }
}
