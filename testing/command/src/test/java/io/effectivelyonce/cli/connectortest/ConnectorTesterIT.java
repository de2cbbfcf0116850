package io.effectivelyonce.cli.connectortest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code effectively-once test} against real targets. The connectors' own addresses are references that have no
 * value.
 */
class ConnectorTesterIT extends AbstractCommandIT {
    private static final String UNSET = "${env:PRODUCTION_URL}";
    private static final String PAYMENTS = """
            {"key": "a", "headers": {"id": "1"}, "value": {"amount": 5}, "expect": "applied"}
            {"key": "a", "headers": {"id": "1"}, "value": {"amount": 5}, "expect": "duplicate"}
            {"key": "b", "headers": {"id": "2"}, "value": {"amount": 500}, "expect": "rejected"}
            """;

    @BeforeEach
    void chooseConverters() {
        set(
                "key.converter=org.apache.kafka.connect.storage.StringConverter",
                "header.converter=org.apache.kafka.connect.storage.StringConverter",
                "value.converter=io.effectivelyonce.sink.json.ExactJsonConverter");
    }

    @Test
    void testsJdbcSinkAndNamesConstraint() throws Exception {
        jdbcSink();
        set("connection.url=" + UNSET, "event.id.from=header.id", "event.id.type=text");
        set("dedupe.table.name=NAME_claims");

        JsonNode report =
                test(PAYMENTS, database("--target") + " --json").exits(0).json();

        assertThat(report.findValuesAsText("retry")).containsExactly("duplicate", "duplicate", "rejected");
        assertThat(report.at("/records/2/why").asText()).contains("constraint small");
        assertThat(amounts()).containsExactly("5");
        test(PAYMENTS, database("--target")).exits(1).prints("empty target");
    }

    @Test
    void namesTheFallbackThatRanAndPreviewShowsIt() throws Exception {
        jdbcSink();
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=NAME_claims");
        set("statements=pay,decline", "statements.decline.on.constraint=small");
        set("statements.decline.sql=insert into NAME values (0)");

        JsonNode report = test(PAYMENTS.replace("rejected", "applied"), database("--target") + " --json")
                .exits(0)
                .json();

        assertThat(report.findValuesAsText("retry")).containsOnly("duplicate");
        assertThat(report.at("/records/0/why").asText()).doesNotContain("fallback");
        assertThat(report.at("/records/2/why").asText()).isEqualTo("it violates constraint small; fallback: decline");
        assertThat(amounts()).containsExactlyInAnyOrder("0", "5");

        set("event.id.from=topic,partition,offset");
        run("preview " + configFile() + " --value-file " + stack.file("{\"amount\": 500}"))
                .exits(0)
                .prints("statement pay", "fallback decline", "if they violate small");
    }

    @Test
    void requiresConverterOfHeaderThatIsRead() throws Exception {
        jdbcSink();
        set("statements.pay.sql=insert into NAME values (:header.amount::numeric)", "dedupe.table.name=NAME_claims");
        config.remove("header.converter");

        test("{\"headers\": {\"amount\": \"1.23456789\"}, \"value\": {}}", database("--target"))
                .exits(1)
                .prints("header.converter is required");
    }

    @Test
    void passesWithRetentionOnExistingTable() throws Exception {
        jdbcSink();
        sql("create table NAME_claims (consumer text, event_id text, event_day date not null,"
                + " processed_at timestamptz, primary key (event_id, consumer))");
        set("event.id.from=header.id", "event.id.type=text", "dedupe.table.name=NAME_claims");
        set("dedupe.retention.ms=2592000000", "event.time.from=value.at");
        String payments = PAYMENTS.replace("\"amount\"", "\"at\": \"" + Instant.now() + "\", \"amount\"");

        test(payments, database("--target")).exits(0);

        assertThat(amounts()).containsExactly("5");
    }

    @Test
    void anIdFromTheOffsetIsReportedAlsoIfAUniqueKeyRejectsTheRetry() throws Exception {
        jdbcSink();
        String payment = "{\"value\": {\"amount\": 5}}";
        test(payment, database("--target")).exits(1).prints("the event ID comes from the offset");
        assertThat(amounts()).containsExactly("5", "5");

        sql("truncate NAME; create unique index on NAME (amount)");
        test(payment, database("--target") + " --set dedupe.consumer=NAME-2")
                .exits(1)
                .prints("unique violation", "the event ID comes from the offset");
    }

    @Test
    void anEventThatIsRejectedForItsIdFails() throws Exception {
        jdbcSink();
        set("event.id.from=key", "event.id.type=text", "dedupe.table.name=NAME_claims");
        String records = """
                {"key": "order-1", "value": {"amount": 5}}
                {"key": "order-1", "value": {"amount": 6}}
                """;

        test(records, database("--target")).exits(1).prints("the same event ID");
    }

    @Test
    void failsOnTheClaimsOfAnEarlierTest() throws Exception {
        jdbcSink();
        set("event.id.from=key", "event.id.type=text", "dedupe.table.name=NAME_claims");
        String payment = "{\"key\": \"first\", \"value\": {\"amount\": 5}}\n";
        test(payment + payment, database("--target")).exits(0);

        set("statements.pay.sql=insert into NAME values (:amount::int * 100)");
        test(payment, database("--target")).exits(1).prints("empty target");
        test(payment + payment.replace("first", "free").replace("5", "0"), database("--target"))
                .exits(1)
                .prints("empty target", "Unexpected outcomes: 1");
    }

    @Test
    void printsEachWarningOnceAsPreviewDoes() throws Exception {
        jdbcSink();
        set("statements.pay.sql=insert into NAME values (length('Dear ${key}'))");
        String value = "{\"type\": \"OrderPaid\"}";
        String records = stack.file("{\"value\": " + value + "}");

        for (String line : List.of(
                "preview " + configFile() + " --value-file " + stack.file(value),
                "test " + configFile() + " --no-retry --records " + records + " " + database("--target"))) {
            ProcessBuilder cli = stack.unpacked(line);
            cli.command().removeIf(argument -> line.startsWith("test") && argument.startsWith("--connect"));
            Process process = cli.redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);

            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output).containsOnlyOnce("write :key");
        }
    }

    @Test
    void advisesTransformsThatFitFieldsToColumns() throws Exception {
        useDatabase("connection.");
        sql("create table NAME (id text primary key, first_name text, seen timestamptz)");
        set("connector.class=DedupeJdbcSink", "insert.mode=upsert", "pk.mode=record_key", "pk.fields=id");
        set("dedupe.consumer=NAME");
        set("dedupe.mode=none");
        String user = "{\"key\": \"a\", \"value\": {\"firstName\": \"Ada\", \"seen\": 1741082400000}}";
        String target = database("--target") + " --no-retry";

        test(user, target)
                .exits(1)
                .prints("ReplaceField (renames=firstName:first_name)")
                .hides("without id");
        set("transforms=name", "transforms.name.renames=firstName:first_name");
        set("transforms.name.type=org.apache.kafka.connect.transforms.ReplaceField$Value");
        test(user, target).exits(1).prints("TimestampConverter (field=NAME, target.type=Timestamp");
        set("transforms=name,time", "transforms.time.field=seen", "transforms.time.target.type=Timestamp");
        set("transforms.time.type=org.apache.kafka.connect.transforms.TimestampConverter$Value");
        test(user, target).exits(0);

        assertThat(stack.database.rows("select first_name from " + name + " where seen = '2025-03-04T10:00Z'"))
                .containsExactly("Ada");
    }

    @Test
    void failsIfChangesOfARowShareAVersion() throws Exception {
        useDatabase("connection.");
        sql("create table NAME (sku text primary key, title text, version bigint)");
        set("connector.class=DedupeJdbcSink", "insert.mode=upsert", "pk.mode=record_key", "pk.fields=sku");
        set("dedupe.consumer=NAME");
        set("table.name.format=NAME", "dedupe.mode=none", "version.column=version");

        assertFindsSharedVersion(database("--target"));
    }

    @Test
    void failsIfChangesOfADocumentShareAVersion() throws Exception {
        searchSink();

        assertFindsSharedVersion("--target " + stack.servers.elasticsearch().url());
    }

    private void assertFindsSharedVersion(String target) {
        set("version.from=header.version");
        String changes = """
                {"key": "a", "headers": {"version": 7}, "value": {"title": "new"}}
                {"key": "a", "headers": {"version": 7}, "value": {"title":"new"}}
                {"key": "a", "headers": {"version": 5}, "value": {"title": "late"}}
                {"key": "a", "headers": {"version": 7}, "value": {"title": "other"}}
                """;

        Run first = test(changes, target + " --json").exits(1).prints("the same key and the same version");

        assertThat(first.json().findValuesAsText("result")).containsExactly("passed", "passed", "passed", "failed");
        test(changes.lines().findFirst().orElseThrow(), target).exits(1).prints("empty target");
    }

    @Test
    void aSinkWithoutClaimsIsNamedAsTheCause() throws Exception {
        jdbcSink();
        config.remove("event.id.from");
        set("dedupe.mode=none");

        test("{\"value\": {\"amount\": 5}}", database("--target")).exits(1).prints("dedupe.mode is none");
    }

    @Test
    void aStatementThatTheTargetRefusesIsFoundBeforeAnythingIsWritten() throws Exception {
        jdbcSink();
        set("statements=pay,typo", "statements.typo.sql=insert into NAME (amuont) values (:amount)");

        test(PAYMENTS, database("--target")).exits(1).prints("statements.typo.sql", "amuont");
        assertThat(amounts()).isEmpty();
    }

    @Test
    void testsSearchSinkWithLateRecords() throws Exception {
        searchSink();
        set("connection.url=" + UNSET, "version.from=header.version");
        String target = "--target " + stack.servers.elasticsearch().url();
        String products = """
                {"key": "a", "headers": {"version": 7}, "value": {"title": "new"}, "expect": "applied"}
                {"key": "a", "headers": {"version": 5}, "value": {"title": "old"}, "expect": "stale"}
                {"key": "b", "headers": {"version": 1}, "value": {"title": "gone"}, "expect": "applied"}
                {"key": "b", "headers": {"version": 2}, "value": null, "expect": "applied"}
                """;

        test(products, target).exits(0);
        assertThat(get(name + "/_source/a")).contains("new");
        assertThat(get(name + "/_doc/b")).contains("\"found\":false");

        test("{\"key\": \"a\", \"value\": {}}", target + " --set version.from=offset --set index.name.format=NAME-2")
                .exits(1)
                .prints("the version comes from the offset");
    }

    @Test
    void theHttpSinkSendsEachEventOnceWithADeliveryTable() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            set("http.api.url=" + UNSET + "/payments", "delivery.connection.url=" + UNSET);

            test(
                            PAYMENTS.replace("rejected", "applied"),
                            "--target " + service.url() + " " + database("--delivery-table"))
                    .exits(0);

            assertThat(service.received).containsExactly("{\"amount\":5}", "{\"amount\":500}");
        }
    }

    private String database(String option) {
        return option + " " + stack.database.jdbcUrl() + " --user "
                + stack.servers.postgres().user() + " --password-file "
                + stack.file(stack.servers.postgres().password());
    }

    /** Runs without the addresses of Kafka and Connect that the other commands get. */
    private Run test(String records, String options) {
        return Run.of(Stream.concat(
                        Stream.of("test", configFile(), "--records", stack.file(records)),
                        Stream.of(options.replace("NAME", name).split(" ", -1)))
                .toArray(String[]::new));
    }
}
