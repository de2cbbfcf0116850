package io.effectivelyonce.cli.edits;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the stored options of every sink. Each case has a sink, its further options at its first write, and an edit.
 */
class StoredOptionsTest {
    private static final String DATABASE = "connector.class=DedupeJdbcSink connection.url=jdbc:postgresql://db/shop ";
    private static final String DELIVERIES = "delivery.table=sent delivery.connection.url=jdbc:postgresql://db/shop ";
    private static final Map<String, String> SINKS = Map.of(
            "statements",
            DATABASE + "statements=pay statements.pay.sql=select(1)",
            "table",
            DATABASE + "insert.mode=upsert pk.mode=record_key pk.fields=shop,id delete.enabled=true"
                    + " version.from=header.version version.column=version",
            "index",
            "connector.class=VersionedElasticsearchSink connection.url=http://search version.from=header.version",
            "requests",
            DELIVERIES + "connector.class=IdempotentHttpSink idempotency.key.header=Idempotency-Key",
            "mails",
            DELIVERIES + "connector.class=SmtpSink");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statements |                                | name=copy                    | name=sink
            statements | name=b previous.name=a         | name=c                       | name=a;b
            statements |                                | event.id.from=value.id       | event.id.from=header.id
            statements | dedupe.table.layout=daily event.time.from=value.a | event.time.from=value.b | event.time.from=value.a
            statements | event.id.from=key,value.n value.converter=Json | value.converter=ExactJson | value.converter=JsonConverter
            statements | event.id.type=text header.converter=Json | header.converter=String | header.converter=JsonConverter
            statements | preserve.key.order=true key.converter=String | key.converter=ExactJson | key.converter=StringConverter
            statements | statements.pay.sql=select(:key) key.converter=String | key.converter=ExactJson | key.converter=StringConverter
            statements | statements.pay.sql=select(:header.shop) header.converter=String | header.converter=Json | header.converter=StringConverter
            table      |                                | version.from=offset          | version.from=header.version
            table      |                                | version.from= version.column= | version.from=header.version
            table      | key.converter=Json key.converter.schemas.enable=true | key.converter.schemas.enable=false | key.converter.schemas.enable=true
            table      |                                | version.column=revision      | version.column=version
            table      |                                | pk.mode=record_value         | pk.mode=record_key
            table      |                                | pk.fields=id                 | pk.fields=shop,id
            table      |                                | pk.fields=id,shop            | pk.fields=shop,id
            table      | pk.fields=                     | pk.fields=id                 | pk.fields=none
            table      |                                | table.name.format=sales      | table.name.format=orders
            table      | transforms=custom              | table.name.format=a_${topic} | table.name.format=${topic}
            table      | table.name.format=Orders       | quote.sql.identifiers=never  | table.name.format=Orders
            table      | | transforms=r transforms.r.type=RegexRouter transforms.r.regex=.+ transforms.r.replacement=a | table.name.format=orders
            table      |                                | guard.table.name=gone        | guard.table.name=deleted_rows
            table      | delete.mode=soft               | delete.mode=hard             | delete.mode=soft
            table      | delete.mode=soft               | soft.delete.column=gone      | soft.delete.column=deleted
            table      | key.converter=StringConverter  | key.converter=JsonConverter  | key.converter=StringConverter
            index      |                                | document.id.from=value.id    | document.id.from=key
            index      |                                | key.ignore=true              | key.ignore=false
            index      |                                | routing.from=key.shop        | routing.from=none
            index      |                                | write.method=create          | write.method=insert
            index      | delete.when.in=Gone delete.mode=soft | delete.mode=hard       | delete.mode=soft
            index      | delete.when.in=Gone delete.mode=soft | soft.delete.field=gone | soft.delete.field=deleted
            index      |                                | transforms=k transforms.k.type=ValueToKey | transforms=none
            index      | transforms=k transforms.k.type=ValueToKey transforms.k.fields=a | transforms.k.fields=b | transforms=ValueToKey(a)
            requests   |                                | idempotency.key.prefix=a     | idempotency.key.prefix=none
            requests   |                                | idempotency.key.header=Key   | idempotency.key.header=idempotency-key
            requests   |                                | idempotency.key.format=quoted | idempotency.key.format=bare
            requests   | idempotency.key.body.field=a   | idempotency.key.body.field=b | idempotency.key.body.field=a
            requests   |                                | idempotency.key.header= idempotency.key.body.field=a | idempotency.key.header=idempotency-key
            requests   | webhook.secrets=a              | webhook.header.prefix=svix-  | webhook.header.prefix=webhook-
            mails      |                                | event.id.type=text           | event.id.type=uuid
            """)
    void requiresConfirmation(String sink, String first, String edit, String line) {
        String before = options(sink, first);
        String text = stored(before).updated("orders", "");
        String confirmed = before + " " + edit + " previous." + line;

        assertThat(problems(before + " " + edit, text).values())
                .singleElement()
                .asString()
                .endsWith("\nprevious." + line);
        assertThat(problems(confirmed, text)).isEmpty();
        assertThat(problems(before + " " + edit, stored(confirmed).updated("orders", text)))
                .isEmpty();
        assertThat(definitions(config(before)).keys()).contains("previous." + line.split("=", 2)[0]);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statements |                               | statements=pay,log statements.log.sql=select(2) when.in=Paid tasks.max=4
            statements | statements.pay.sql=select(:key_id::key) key.converter=String | key.converter=Json
            statements | key.converter=String          | key.converter=Json preserve.key.order=true statements.pay.sql=select(:key)
            statements | connection.password=a         | connection.password=b
            statements |                               | event.id.from=header.`id` event.id.type=UUID dedupe.mode=TABLE
            statements | dedupe.mode=none              | name=renamed event.id.from=key
            statements |                               | topics=other name=second event.id.from=key
            statements | value.converter=Json event.id.from=value.id | value.converter=Avro
            statements | event.id.type=text header.converter=SimpleHeaderConverter | header.converter=StringConverter
            table      |                               | key.converter=JsonConverter value.converter=JsonConverter
            table      | key.converter=String          | key.converter=org.apache.kafka.connect.storage.StringConverter
            table      | value.converter=JsonConverter | value.converter=ExactJsonConverter
            table      |                               | pk.fields=shop, id pk.mode=RECORD_KEY delete.mode=hard insert.mode=update
            table      | delete.mode=soft              | pk.fields=id,shop
            table      |                               | delete.mode=soft
            table      |                               | delete.enabled=false
            table      | version.from= version.column= | version.from=offset version.column=version
            table      |                               | table.name.format=public."orders" quote.sql.identifiers=never
            table      |                               | transforms=m transforms.m.type=com.example.Mask$Value
            table      | transforms=r transforms.r.type=RegexRouter transforms.r.regex=.+ transforms.r.replacement=a | transforms= table.name.format=a
            table      | pk.mode=kafka pk.fields=      | pk.fields=__connect_topic,__connect_partition,__connect_offset
            table      | insert.mode=insert delete.enabled=false | table.name.format=orders_2027
            index      |                               | name=renamed document.id.from=key key.ignore=FALSE write.method=INSERT
            index      | key.ignore=true key.converter=String | write.method=upsert key.converter=Json
            index      | transforms=k transforms.k.type=ValueToKey | transforms=other transforms.other.type=ValueToKey
            requests   | bearer.token=old              | bearer.token=new idempotency.key.header=IDEMPOTENCY-KEY request.body={}
            requests   | idempotency.key.header=       | idempotency.key.header=Key idempotency.key.prefix=a
            requests   |                               | idempotency.key.body.field=a webhook.secrets=a webhook.header.prefix=svix-
            table      | key.converter=Json            | key.converter.schemas.enable=true
            mails      |                               | smtp.host=relay mail.subject=Thanks
            """)
    void acceptsHarmlessEdit(String sink, String first, String edit) {
        String before = options(sink, first);

        assertThat(problems(before + " " + edit, stored(before).updated("orders", "")))
                .isEmpty();
    }

    @Test
    void replacesTextOfLastRelease() {
        String options = options("requests", "bearer.token=PRIVATE event.id.from=value.id key.converter=String");
        String text = "effect=5d1c03aa&event.id.from=value.%60id%60&event.id.type=uuid&name=sink";

        assertThat(problems(options, text)).isEmpty();
        assertThat(problems(options + " name=renamed", text)).containsOnlyKeys("previous.name");
        assertThat(stored(options).updated("orders", text))
                .isEqualTo(
                        "event.id.from=value.id&event.id.type=uuid&idempotency.key.body.field=&idempotency.key.format=bare"
                                + "&idempotency.key.header=idempotency-key&idempotency.key.prefix=&name=sink");
    }

    @Test
    void remembersOptionThatIsSwitchedOffMeanwhile() {
        String deleting = options("table", null);
        String text = stored(deleting + " delete.enabled=false")
                .updated("orders", stored(deleting).updated("orders", ""));

        assertThat(problems(deleting + " guard.table.name=gone", text)).containsOnlyKeys("previous.guard.table.name");
    }

    @Test
    void acceptsVersionThatWasRemovedUnderLastRelease() {
        String text = "effect=5d1c03aa&event.id.from=header.id&name=sink&version.from=offset";

        assertThat(problems(options("table", "version.from= version.column="), text))
                .isEmpty();
    }

    @Test
    void printsOneLineForAllTopics() {
        String before = options("table", "topics=orders,items");
        Map<String, String> texts = Map.of(
                "orders", stored(before).updated("orders", ""),
                "items", stored(before).updated("items", ""));
        String edit = before + " table.name.format=new_${topic}";

        assertThat(stored(edit).problems(stored(edit).changes(texts)).values())
                .singleElement()
                .asString()
                .endsWith("\nprevious.table.name.format=items;orders");
        assertThat(stored(edit + " previous.table.name.format=items;orders").changes(texts))
                .isEmpty();
    }

    private static String options(String sink, String further) {
        return "name=sink topics=orders " + SINKS.get(sink) + " " + (further == null ? "" : further);
    }

    private static Map<String, String> problems(String options, String text) {
        StoredOptions stored = stored(options);
        return stored.problems(stored.changes(Map.of("orders", text)));
    }

    private static StoredOptions stored(String options) {
        Map<String, String> config = config(options);
        return new StoredOptions(definitions(config)::traits, config);
    }

    private static SinkOptions definitions(Map<String, String> config) {
        return new Connector(config, Optional.empty())
                .kind()
                .sink()
                .orElseThrow()
                .options();
    }

    private static Map<String, String> config(String options) {
        Map<String, String> config = new HashMap<>();
        for (String option : options.strip().split(" +(?=[\\w.]+=)", -1)) {
            String[] parts = option.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        return config;
    }
}
