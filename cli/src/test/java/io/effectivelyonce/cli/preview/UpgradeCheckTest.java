package io.effectivelyonce.cli.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.ClusterOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses made-up changes, because a release may have none. */
class UpgradeCheckTest {
    /** This also initialises the list before a test touches one of the constants in it. */
    private static final ChangedDefault[] ALL_CHANGES =
            ChangedDefault.SINCE_LAST_RELEASE.toArray(ChangedDefault[]::new);

    private final StringWriter printed = new StringWriter();
    private Optional<Path> workerConfig = Optional.empty();

    private final Map<String, String> outbox = new HashMap<>(Map.of(
            "name", "outbox",
            "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
            "transforms", "route",
            "transforms.route.type", "io.effectivelyonce.outbox.OutboxEventRouter"));

    @Test
    void printsLinesUntilConnectorHasThem() {
        ChangedDefault change = adding("errors.tolerance", "none");

        UpgradeCheck check = check(outbox, change);

        assertThat(printed.toString())
                .containsSubsequence(
                        "outbox: not ready",
                        "Changed:",
                        change.description(),
                        "Add:",
                        "\"errors.tolerance\": \"none\",");
        outbox.putAll(check.add());
        assertThat(check(outbox, change).isReady()).isTrue();
    }

    @Test
    void needsNoStepForChangeWithoutLines() {
        UpgradeCheck check = check(outbox, new ChangedDefault(source -> true, "it is safer", source -> Map.of()));

        assertThat(check.changed()).containsExactly("it is safer");
        assertThat(check.isReady()).isTrue();
    }

    @Test
    void listsOutboxThatDropsRowsAsRemaining() {
        outbox.put("errors.tolerance", "all");

        assertThat(check(outbox).remaining()).singleElement().asString().contains("set errors.tolerance=none");
    }

    @Test
    void buildsOnLinesOfEarlierChange() {
        ChangedDefault extension = new ChangedDefault(
                source -> true, "a second tag", source -> Map.of("tags", source.value("tags") + ",second"));

        assertThat(check(outbox, adding("tags", "first"), extension).add()).isEqualTo(Map.of("tags", "first,second"));
    }

    @Test
    void separatesResolvedErrorsFromRemainingOnes() {
        Map<String, String> sink = Map.of(
                "name", "orders",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "topics", "orders",
                "http.api.url", "http://localhost/orders/${key}",
                "request.method", "PUT",
                "key.converter", "StringConverter",
                "value.converter", "ExactJsonConverter",
                "errors.tolerance", "all");

        UpgradeCheck check = check(sink, adding("consumer.override.isolation.level", "read_committed"));

        assertThat(check.refused()).singleElement().asString().contains("isolation.level is required");
        assertThat(check.remaining()).singleElement().asString().contains("without a dead letter queue");
        assertThat(check.json()).containsOnlyKeys("refused", "changed", "add", "remaining");
    }

    @Test
    void addsRowsOnlyToStatementThatIgnoresConflictsOfEventId() {
        Map<String, String> sink = Map.of(
                "name", "orders",
                "connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                "topics", "orders",
                "connection.url", "jdbc:postgresql://localhost/shop",
                "statements", "email,audit,debit",
                "statements.email.sql", "insert into outbox values (:event.id) on conflict do nothing",
                "statements.audit.sql", "insert into audit values (:event.id)",
                "statements.debit.sql", "update wallets set balance = 0");

        UpgradeCheck check = check(sink, IgnoredConflicts.CHANGE);

        assertThat(check.add()).isEqualTo(Map.of("statements.email.rows", "any"));
        assertThat(check.refused()).singleElement().asString().contains("ignores conflicts");
        assertThat(check(outbox, IgnoredConflicts.CHANGE).changed()).isEmpty();
    }

    @Test
    void reportsSinkWhoseDeletesAreTreatedDifferently() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "orders",
                "connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                "delete.enabled", "true",
                "delete.when.in", "Erased"));
        ChangedDefault[] changes = {FilteredDeletes.CHANGE, MisdirectedDeletes.CHANGE};
        assertThat(check(sink, changes).changed()).isEmpty();

        sink.put("transforms.day.type", "org.apache.kafka.connect.transforms.TimestampRouter");
        assertThat(check(sink, changes).changed()).containsExactly(MisdirectedDeletes.CHANGE.description());

        sink.remove("transforms.day.type");
        sink.put("transforms.unwrap.delete.tombstone.handling.mode", "rewrite");
        assertThat(check(sink, changes).changed()).containsExactly(MisdirectedDeletes.CHANGE.description());

        sink.putAll(Map.of("accept.risks", "misdirected-deletes", "when.in", "Placed"));
        assertThat(check(sink, changes).changed()).containsExactly(FilteredDeletes.CHANGE.description());
    }

    @Test
    void reportsRequestThatMayAddressAnotherResource() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "parts",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "behavior.on.null.values", "delete",
                "http.api.url", "http://127.0.0.1/parts/${key}"));
        assertThat(check(sink, MisdirectedDeletes.CHANGE).changed()).isEmpty();

        for (String path : List.of("${value.before.number}", "${before.number}", "${timestamp}/${key}")) {
            sink.put("http.api.url", "http://127.0.0.1/parts/" + path);
            assertThat(check(sink, MisdirectedDeletes.CHANGE).changed())
                    .containsExactly(MisdirectedDeletes.CHANGE.description());
        }
    }

    @Test
    void keepsBodyWithForeignPlaceholder() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "hooks",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "topics", "orders",
                "http.api.url", "http://127.0.0.1/hooks",
                "accept.risks", "repeated-requests",
                "request.body", "[\"{value.id}\"]"));

        UpgradeCheck check = check(sink, RefusedMistakes.PLACEHOLDERS);

        assertThat(check.add()).isEqualTo(Map.of("accept.risks", "repeated-requests,literal-placeholders"));
        sink.putAll(check.add());
        assertThat(check(sink, RefusedMistakes.PLACEHOLDERS).changed()).isEmpty();
    }

    @Test
    void reportsRedriveConnectorThatRenamesTopics() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "hooks-redrive",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "topics", "dead-letters.hooks",
                "http.api.url", "http://127.0.0.1/hooks",
                "event.id.from", "topic,partition,offset",
                "idempotency.key.header", "Idempotency-Key",
                "redrive.dead.letters", "true"));
        assertThat(check(sink, RefusedMistakes.REDRIVE).changed()).isEmpty();

        sink.putAll(Map.of(
                "transforms", "rename",
                "transforms.rename.type", "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.rename.regex", "shop-(.*)",
                "transforms.rename.replacement", "$1"));
        assertThat(check(sink, RefusedMistakes.REDRIVE).changed()).hasSize(1);
    }

    @Test
    void reportsListedTopicsThatShareIndex() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "search",
                "connector.class", "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
                "topics", "a,b",
                "connection.url", "http://127.0.0.1",
                "version.from", "offset"));
        assertThat(check(sink, RefusedMistakes.SHARED_INDEX).changed()).isEmpty();

        sink.put("index.name.format", "all");
        assertThat(check(sink, RefusedMistakes.SHARED_INDEX).changed()).hasSize(1);
    }

    @Test
    void addsChoicesOnlyToHttpSinkThatLacksThem() {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "hooks",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "topics", "orders",
                "http.api.url", "http://127.0.0.1/hooks",
                "delivery.table", "deliveries",
                "delivery.consumer", "hooks",
                "delivery.connection.url", "jdbc:postgresql://127.0.0.1/shop",
                "webhook.secrets", "whsec_" + "A".repeat(32)));

        assertThat(check(sink, ALL_CHANGES).add()).containsEntry("behavior.on.unknown", "fail");

        sink.put("key.window.ms", "300000");
        assertThat(check(sink, ALL_CHANGES).add()).doesNotContainKeys("behavior.on.unknown", "template.timezone");

        sink.put("template.text", "{{#format.date}}{{due}}{{/format.date}}");
        assertThat(check(sink, ALL_CHANGES).add()).containsEntry("template.timezone", "UTC");
    }

    @Test
    void copiesConvertersOfWorkerWithoutItsSecrets(@TempDir Path folder) throws IOException {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "orders",
                "connector.class", "io.effectivelyonce.http.IdempotentHttpSinkConnector",
                "http.api.url", "http://localhost/orders/${header.order}",
                "key.converter", "StringConverter"));
        assertThat(check(sink, WorkerConverters.change()).remaining())
                .singleElement()
                .asString()
                .contains("--worker-config");

        workerConfig = Optional.of(Files.writeString(folder.resolve("worker.properties"), """
                key.converter=JsonConverter
                value.converter=AvroConverter
                value.converter.schema.registry.url=http://localhost
                value.converter.basic.auth.user.info=connect:hunter2
                """));
        UpgradeCheck check = check(sink, WorkerConverters.change());

        assertThat(check.add())
                .isEqualTo(Map.of(
                        "header.converter", "org.apache.kafka.connect.storage.SimpleHeaderConverter",
                        "value.converter", "AvroConverter",
                        "value.converter.schema.registry.url", "http://localhost",
                        "value.converter.basic.auth.user.info", "connect:hunter2"));
        assertThat(check.refused()).hasSize(2);
        assertThat(printed.toString() + check.json()).contains("user.info").doesNotContain("hunter2");

        sink.put("value.converter.schemas.enable", "true");
        assertThat(check(sink, WorkerConverters.change()).remaining())
                .singleElement()
                .asString()
                .contains("remove value.converter.schemas.enable");
        sink.putAll(check.add());
        assertThat(check(sink, WorkerConverters.change()).changed()).isEmpty();
    }

    @Test
    void addsStringConverterToStatementThatBindsHeader(@TempDir Path folder) throws IOException {
        Map<String, String> sink = new HashMap<>(Map.of(
                "name", "orders",
                "connector.class", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                "connection.url", "jdbc:postgresql://localhost/shop",
                "statements", "ship",
                "statements.ship.sql", "insert into parcels values (:header.zip)",
                "key.converter", "StringConverter",
                "value.converter", "ExactJsonConverter"));
        workerConfig = Optional.of(Files.writeString(folder.resolve("worker.properties"), "group.id=connect"));

        assertThat(check(sink, WorkerConverters.change()).add())
                .isEqualTo(Map.of("header.converter", "org.apache.kafka.connect.storage.StringConverter"));

        sink.put("event.time.from", "header.at");
        assertThat(check(sink, WorkerConverters.change()).remaining())
                .singleElement()
                .asString()
                .contains("choose header.converter yourself");
    }

    private static ChangedDefault adding(String option, String value) {
        return new ChangedDefault(
                connector -> !connector.has(option), option + " has no default", connector -> Map.of(option, value));
    }

    private UpgradeCheck check(Map<String, String> config, ChangedDefault... changes) {
        Connector connector = new Connector(config, Optional.empty());
        PrintWriter out = new PrintWriter(printed);
        try (Report report = new Report(out, out, false);
                Cluster cluster = new Cluster(ClusterOptions.withoutServers(workerConfig, List.of()), report)) {
            UpgradeCheck check =
                    UpgradeCheck.of(connector, cluster, List.of(changes)).orElseThrow();
            check.print(connector, report);
            return check;
        }
    }
}
