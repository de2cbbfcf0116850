package io.effectivelyonce.cli.edits;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.ClusterOptions;
import io.effectivelyonce.sink.traits.Harm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a kind of sink, further options of the deployed sink, and the edit. */
class OptionEditsTest {
    private static final String DATABASE = "connector.class=DedupeJdbcSink connection.url=jdbc:postgresql://db/shop ";
    private static final String DELIVERIES = "delivery.table=sent delivery.connection.url=jdbc:postgresql://db/shop ";
    private static final String SERVICE = "connector.class=IdempotentHttpSink http.api.url=http://service/orders ";
    private static final Map<String, String> SINKS = Map.of(
            "statements",
            DATABASE + "statements=pay statements.pay.sql=select(1)",
            "table",
            DATABASE + "insert.mode=upsert pk.mode=record_key pk.fields=shop,id delete.enabled=true"
                    + " version.from=header.version version.column=version",
            "index",
            "connector.class=VersionedElasticsearchSink connection.url=http://search version.from=header.version",
            "bare",
            SERVICE,
            "keys",
            SERVICE + "idempotency.key.header=Idempotency-Key",
            "mails",
            DELIVERIES + "connector.class=SmtpSink smtp.host=mail mail.from=a@example.com mail.to=b@example.com");

    private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    private final Cluster cluster = new Cluster(new ClusterOptions(), new Report(nowhere, nowhere, false));

    @AfterEach
    void closeSinks() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statements |                                  | event.id.from=value.id                 | OTHER_IDS
            statements | event.id.from=key,header.id      | event.id.from=header.id,key            | OTHER_IDS
            statements |                                  | event.id.type=text                     | OTHER_IDS
            statements |                                  | dedupe.mode=none                       | OTHER_IDS
            statements | dedupe.mode=none                 | dedupe.mode=table                      | LATE_CLAIMS
            statements | dedupe.consumer=shop             | dedupe.consumer=                       | OTHER_IDS
            statements |                                  | dedupe.table.name=app.processed_events | OTHER_IDS
            statements | dedupe.table.layout=daily        | event.time.from=value.at               | OTHER_IDS
            statements | dedupe.retention.ms=86400000     | event.time.from=value.at               | OTHER_IDS
            statements |                                  | connection.url=jdbc:postgresql://db/b  | OTHER_DATABASE
            statements | connection.url=${file:/a/db:url} | connection.url=${file:/b/db:url}       | OTHER_DATABASE
            statements | preserve.key.order=true          | preserve.key.order=false               | NO_HOLDS
            statements | preserve.key.order=true          | preserve.key.order=                    | NO_HOLDS
            statements | preserve.key.order=true          | holds.table.name=held                  | OTHER_HOLDS
            table      | version.from=offset              | dedupe.mode=none                       | OTHER_IDS
            table      |                                  | version.from=offset                    | OTHER_VERSIONS
            table      |                                  | version.from=                          | OTHER_VERSIONS
            table      |                                  | version.column=revision                | OTHER_PLACE_OF_VERSIONS
            table      |                                  | guard.table.name=gone                  | OTHER_PLACE_OF_VERSIONS
            table      | delete.mode=soft                 | soft.delete.column=gone                | OTHER_PLACE_OF_VERSIONS
            table      | delete.mode=soft                 | delete.mode=hard                       | OTHER_DELETES
            table      |                                  | table.name.format=sales                | OTHER_TABLE
            table      | transforms=route                 | table.name.format=orders               | OTHER_TABLE
            table      | table.name.format=Orders         | quote.sql.identifiers=never            | OTHER_TABLE
            table      |                                  | pk.fields=id                           | OTHER_KEY
            table      |                                  | pk.fields=id,shop                      | OTHER_DELETES
            table      | dedupe.mode=none                 | connection.currentSchema=app           | OTHER_DATABASE
            table      | dedupe.mode=none                 | connection.currentSchema=app,public    | OTHER_DATABASE
            table      | dedupe.mode=none | connection.url=jdbc:postgresql://db/shop?currentSchema=app | OTHER_DATABASE
            table      |                                  | dedupe.mode=none connection.currentSchema=app | OTHER_DATABASE
            table      |                                  | pk.mode=record_header                  | OTHER_KEY
            index      |                                  | version.from=offset                    | OTHER_VERSIONS
            index      | version.from= external.version.header=a | external.version.header=b       | OTHER_VERSIONS
            index      |                                  | write.method=create version.from=      | OTHER_WRITE_METHOD
            index      |                                  | index.name.format=b version.from=offset | OTHER_INDEX
            index      |                                  | topic.index.map=orders:sales           | OTHER_INDEX
            index      | topic.to.external.resource.mapping=orders:a | topic.to.external.resource.mapping=orders:b | OTHER_INDEX
            index      | version.from= write.method=create | document.id.from=header.id            | OTHER_IDS
            index      | index.name.format=a-${key}       | index.name.format=b-${key}             | OTHER_INDEX
            index      | version.from= write.method=create data.stream.type=logs data.stream.dataset=a | data.stream.dataset=b | OTHER_INDEX
            index      |                                  | document.id.from=value.id              | OTHER_KEY
            index      |                                  | key.ignore=true                        | OTHER_KEY
            index      |                                  | routing.from=key.shop                  | OTHER_KEY
            index      | delete.when.in=Gone delete.mode=soft | delete.mode=hard                   | OTHER_DELETES
            index      | delete.when.in=Gone delete.mode=soft | soft.delete.field=gone             | OTHER_DELETES
            keys       |                                  | event.id.from=key                      | OTHER_IDS
            keys       |                                  | idempotency.key.prefix=a               | OTHER_IDEMPOTENCY_KEYS
            keys       |                                  | idempotency.key.header=                | OTHER_IDEMPOTENCY_KEYS
            keys       |                                  | idempotency.key.format=quoted          | OTHER_IDEMPOTENCY_KEYS
            bare       | idempotency.key.body.field=a     | idempotency.key.body.field=b           | OTHER_IDEMPOTENCY_KEYS
            bare       | webhook.secrets=PRIVATE          | webhook.secrets=                       | OTHER_IDEMPOTENCY_KEYS
            bare       | webhook.secrets=PRIVATE          | webhook.header.prefix=svix-            | OTHER_IDEMPOTENCY_KEYS
            bare       | delivery.table=sent              | delivery.table=                        | OTHER_IDS
            mails      |                                  | delivery.consumer=letters              | OTHER_IDS
            mails      | delivery.connection.url=jdbc:mysql://db/a | delivery.table=SENT           | OTHER_IDS
            mails      |                                  | delivery.connection.url=postgres://PRIVATE@db/b | OTHER_DATABASE
            mails      |                                  | connector.class=IdempotentHttpSink     | OTHER_CONNECTOR
            """)
    void namesHarmfulEdit(String sink, String deployed, String edit, Harm harm) {
        assertThat(lines(sink, deployed, edit))
                .singleElement()
                .asString()
                .endsWith(harm.consequence + "; see " + harm.section.link)
                .doesNotContain("PRIVATE");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statements |                                  | statements.pay.sql=select(2) when.in=Paid tasks.max=4
            statements | connection.password=a            | connection.password=${file:/run/secrets:db}
            statements |                                  | event.id.from=header.`id`, event.id.type=UUID dedupe.mode=TABLE
            statements |                                  | dedupe.consumer=sink dedupe.table.name=PUBLIC."processed_events"
            statements |                                  | connection.url=postgres://pooler:6432/shop?sslmode=require
            statements |                                  | event.time.from=value.at dedupe.retention.ms=86400000
            statements | dedupe.mode=none                 | dedupe.mode=table event.id.from=key dedupe.consumer=shop
            statements |                                  | table.name.format=unused
            statements | preserve.key.order=false         | preserve.key.order=true holds.table.name=held
            statements | preserve.key.order=true          | holds.table.name=PUBLIC."held_records" holds.max.records=5
            statements | dedupe.consumer=${env:NOT_SET}   | batch.size=7
            statements | connection.url=jdbc:mysql://db/a | dedupe.table.name=a.`processed_events`
            table      |                                  | pk.fields=shop, id pk.mode=RECORD_KEY delete.mode=hard
            table      | delete.mode=soft                 | pk.fields=id,shop
            table      |                                  | delete.enabled=false
            table      |                                  | delete.mode=soft
            table      | dedupe.mode=none                 | connection.currentSchema=public
            table      | dedupe.mode=none                 | connection.currentSchema=public,extensions
            table      |                                  | table.name.format=public."orders" quote.sql.identifiers=never
            table      |                                  | dedupe.mode=none
            table      | version.from= version.column=    | version.from=offset version.column=version
            table      | delete.enabled=false             | delete.enabled=true delete.mode=soft guard.table.name=gone
            index      |                                  | version.from= external.version.header=version
            index      |                                  | index.name.format=orders document.id.from=key key.ignore=FALSE
            index      |                                  | topics=orders,books topic.index.map=books:catalogue
            index      | index.name.format=a-${key}       | topics=orders,books topic.index.map=books:catalogue
            index      | version.from= key.ignore=true    | version.from=offset write.method=upsert
            index      | delete.when.in=Gone              | delete.mode=soft
            index      | version.from= index.write.method=create | index.write.method= write.method=create
            index      |                                  | connection.url=http://search,http://search-2 event.id.from=key
            bare       |                                  | event.id.from=key idempotency.key.header=Key delivery.table=sent
            bare       | webhook.secrets=old              | webhook.secrets=new,old
            keys       |                                  | idempotency.key.header=idempotency-key delivery.consumer=shop
            mails      |                                  | delivery.consumer=sink delivery.table=public.SENT smtp.host=relay
            """)
    void passesHarmlessEdit(String sink, String deployed, String edit) {
        assertThat(lines(sink, deployed, edit)).isEmpty();
    }

    @Test
    void findsWebhookSecretInFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("credentials"), "webhook.secrets=PRIVATE");
        String inFile = "credentials.file=" + file;

        assertThat(lines("bare", "webhook.secrets=PRIVATE", "webhook.secrets= " + inFile))
                .isEmpty();
        assertThat(lines("bare", inFile, "event.id.from=key")).asString().contains(Harm.OTHER_IDS.consequence);
        assertThat(lines("bare", inFile, "credentials.file="))
                .asString()
                .contains(Harm.OTHER_IDEMPOTENCY_KEYS.consequence);

        Files.writeString(file, "bearer.token=PRIVATE");
        assertThat(lines("bare", inFile, "event.id.from=key")).isEmpty();

        Files.delete(file);
        assertThat(lines("bare", inFile, "event.id.from=key")).asString().contains("can't be checked");
        assertThat(lines("bare", inFile, "tasks.max=2")).isEmpty();
    }

    @Test
    void classifiesEveryOption() throws IOException {
        Path file =
                Path.of(System.getProperty("project.root"), "cli/src/test/resources/edits/options-without-rule.txt");
        List<String> patterns = Files.readAllLines(file);
        List<String> withRule = Stream.of(ConnectorKind.values())
                .flatMap(kind -> kind.sink().stream())
                .map(sink -> sink.options().traits(Map.of()))
                .flatMap(traits -> traits.editRules(traits, true).stream())
                .flatMap(rule -> rule.options().stream())
                .distinct()
                .toList();

        List<String> others = Stream.of(ConnectorKind.values())
                .flatMap(kind -> kind.options().names().stream())
                .filter(option -> patterns.stream().noneMatch(line -> !line.startsWith("#") && option.matches(line)))
                .distinct()
                .toList();

        assertThat(others)
                .as("Give a new option a rule in its sink's traits, or a line in " + file)
                .containsExactlyInAnyOrderElementsOf(withRule);
    }

    private List<String> lines(String sink, String deployed, String edit) {
        String before = "name=sink topics=orders " + SINKS.get(sink) + " " + (deployed == null ? "" : deployed);
        return new OptionEdits(
                        cluster.requireSink(connector(before)), cluster.requireSink(connector(before + " " + edit)))
                .lines();
    }

    private static Connector connector(String options) {
        Map<String, String> config = new HashMap<>();
        for (String option : options.strip().split(" +(?=[\\w.]+=)", -1)) {
            String[] parts = option.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        return new Connector(config, Optional.empty());
    }
}
