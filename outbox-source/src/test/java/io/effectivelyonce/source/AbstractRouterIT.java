package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import java.util.stream.Stream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The source marks or deletes a row only if the connector's transforms and converters bring its event to Kafka. */
abstract class AbstractRouterIT extends SourceFixture {
    private static final String KAFKA = "org.apache.kafka.connect.transforms.";

    private static final String[] CONNECTOR = {
        "transforms.outbox.type", ROUTER,
        "transforms.outbox.behavior.on.invalid.row", "quarantine",
        "transforms.outbox.quarantine.topic", "invalid",
        "transforms.second.type", ROUTER,
        "transforms.rename.type", KAFKA + "RegexRouter",
        "transforms.rename.regex", ".*\\.(.*)",
        "transforms.rename.replacement", "shop.public.$1",
        "transforms.filter.type", KAFKA + "Filter",
        "transforms.cast.type", KAFKA + "Cast$Value",
        "transforms.own.type", "com.example.Decode",
        "transforms.debezium.type", "io.debezium.transforms.outbox.EventRouter",
        "predicates.prefixed.type", KAFKA + "predicates.TopicNameMatches",
        "predicates.prefixed.pattern", "shop\\.public\\.outbox_event",
        "predicates.suffix.type", "TopicNameMatches",
        "predicates.suffix.pattern", ".*\\.outbox_event",
        "predicates.tombstone.type", KAFKA + "predicates.RecordIsTombstone",
        "predicates.header.type", KAFKA + "predicates.HasHeaderKey",
        "predicates.own.type", "com.example.IsOutbox",
        "value.converter", "StringConverter",
        "header.converter", "org.apache.kafka.connect.storage.StringConverter"
    };

    private final String binaryType;

    AbstractRouterIT(DatabaseExtension database, String binaryType) {
        super(database);
        this.binaryType = binaryType;
    }

    @BeforeEach
    void createOutbox() {
        database.run("""
                create table outbox_event (id char(1) default '1' primary key, aggregateid text, aggregate_id text,
                  aggregatetype text, type text, payload text, number int, bytes %s, created_at int,
                  published_at timestamp null);
                insert into outbox_event (id, type, aggregatetype) values ('0', 'a', 'order')""".formatted(binaryType));
    }

    /** Takes options such as {@code a=1 b=2}, in which a leading dot stands for the prefix of the first router. */
    private static String[] connector(String options) {
        String all = ".binary.id.handling.mode=text transforms.second.binary.id.handling.mode=text " + options;
        return with(
                CONNECTOR,
                Stream.of(all.strip().split(" +"))
                        .map(option -> option.replaceFirst("^\\.", "transforms.outbox."))
                        .flatMap(option -> Stream.of(option.split("=", 2)))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .predicate=prefixed                                        | transforms.outbox.predicate | .outbox_event
            .predicate=prefixed value.converter=JsonConverter          | transforms.outbox.predicate | .outbox_event
            .predicate=suffix .negate=TRUE                             | transforms.outbox.predicate | .outbox_event
            .predicate=tombstone                                       | transforms.outbox.predicate | Remove
            .predicate=header                                          | transforms.outbox.predicate | Remove
            .predicate=prefixed transforms=outbox,rename               | transforms.outbox.predicate | Remove
            transforms=debezium transforms.debezium.predicate=prefixed | transforms.debezium.predicate | Remove
            .table.include.list=public.outbox                          | outbox.table.include.list   | .outbox_event
            .table.include.list=x .behavior.on.other.table=drop transforms=outbox,second | table.include.list | drops
            transforms=filter,outbox transforms.filter.predicate=suffix | transforms.filter          | drops
            transforms=rename                                          | transforms                  | OutboxEventRouter
            .table.field.event.id=uuid                                 | table.field.event.id        | no column uuid
            .table.field.event.key=body.order                          | table.field.event.key       | no column body
            .table.field.event.payload=body                            | table.field.event.payload   | no column body
            .table.field.event.version=version                         | table.field.event.version   | no column version
            .table.field.event.timestamp=at                            | table.field.event.timestamp | no column at
            .table.field.event.type=kind .event.type.header=eventType  | table.field.event.type      | no column kind
            .table.field.event.type=kind .event.cloudevents.source=/a  | table.field.event.type      | no column kind
            .route.by.field=to .route.topic.replacement=a .route.topic.regex=b | route.by.field      | no column to
            .route.partition.by.field=tenant .route.partition.count=2  | route.partition.by.field    | no column tenant
            .table.fields.additional.placement=type:header,tenant:header | additional.placement      | no column tenant
            .event.headers.json.field=headers                          | event.headers.json.field    | no column headers
            .event.headers.source=table,lsn:position                   | event.headers.source        | no field lsn
            .table.fields.additional.placement=type:envelope .table.field.event.schema.version=v value.converter=JsonConverter | schema.version | column v
            .predicate=prefixed transforms=outbox,second transforms.second.route.by.field=to | second.route.by.field | column to
            transforms=rename,outbox .table.field.event.version=version | table.field.event.version  | no column version
            .table.field.event.payload=bytes                           | value.converter             | olumn bytes
            .table.field.event.payload=bytes transforms=outbox,rename published.retention.ms=0 | value.converter | olumn bytes
            .table.field.event.payload=bytes value.converter=          | specifies no value.converter    | olumn bytes
            .table.fields.additional.placement=bytes:header            | header.converter is String  | olumn bytes
            transforms=rename value.converter=                         | specifies no value.converter    | whole change events
            .route.by.field=number                                     | route.by.field              | number is not text
            """)
    void stopsBeforeLosingEvents(String options, String option, String found) {
        assertThat(tableProblem(connector(options))).contains(option, found);
        try (SourceHarness source = start(connector(options))) {
            assertThatThrownBy(source::drain).hasMessageContainingAll(option, found);
        }
        assertThat(unpublished()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .table.expand.json.payload=true                            | value.converter is StringConverter
            .debezium.expand.json.payload=TRUE value.converter=        | specifies no value.converter
            .table.expand.json.payload=true transforms=own,outbox,cast | value.converter is StringConverter
            .table.fields.additional.placement=type:envelope           | value.converter is StringConverter
            """)
    void refusesStructsForStringConverter(String options, String found) {
        assertThat(tableProblem(connector(options))).contains("Struct{", found);
        assertThatThrownBy(() -> start(connector(options))).hasMessageContaining(found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".predicate=suffix",
                ".predicate=prefixed .negate=true",
                ".predicate=tombstone .negate=true",
                ".predicate=tombstone .negate=true transforms=rename,outbox",
                ".predicate=prefixed transforms=rename,outbox",
                ".predicate=prefixed .route.by.field=to transforms=outbox,second",
                ".table.include.list=other,.*\\.OUTBOX_EVENT",
                ".table.include.list=other transforms=outbox,second",
                "transforms=filter,outbox transforms.filter.predicate=prefixed",
                "transforms=rename value.converter=JsonConverter",
                "transforms=debezium",
                "transforms=rename,debezium",
                ".type=com.example.OutboxEventRouter .table.field.event.payload=body",
                "transforms=own,outbox .table.field.event.version=added",
                ".table.field.event.payload.id=aggregate_id",
                ".table.field.event.key=",
                ".table.expand.json.payload=true value.converter=JsonConverter",
                ".table.expand.json.payload=true transforms=outbox,own",
                ".table.fields.additional.placement=bytes:envelope value.converter=JsonConverter",
                ".table.field.event.type=kind .table.field.event.schema.version=v .tracing.span.context.field=trace",
                ".route.by.field=to .route.topic.replacement=a .route.topic.regex=(?<routedByValue>.*)",
                ".table.fields.additional.placement=t:header .event.headers.source=lsn .table.field.additional.missing=IGNORE",
                ".table.fields.additional.placement=t:header .table.fields.additional.error.on.missing=false",
                ".table.field.event.payload=bytes value.converter=ByteArrayConverter",
                ".table.fields.additional.placement=bytes:header header.converter=SimpleHeaderConverter"
            })
    void acceptsWorkingConnector(String options) throws Exception {
        assertThat(problems(connector(options))).isEmpty();
        assertThat(notes(connector(options))).noneMatch(note -> note.contains("transform") || note.contains("binary"));
        try (SourceHarness source = start(connector(options))) {
            assertThat(source.drain()).containsExactly("a");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .predicate=own .table.field.event.version=version          | false | no column version
            .predicate=own .table.field.event.payload=body             | true  | no column body
            .table.field.event.payload=bytes transforms=outbox,cast    | false | another transform decodes
            .predicate=own                                             | false | transforms.outbox.predicate
            .table.field.event.payload=bytes transforms=own,outbox     | false | another transform decodes
            .predicate=prefixed transforms=outbox,own                  | false | transforms.outbox.predicate
            """)
    void warnsRunningConnector(String options, boolean refused, String warning) throws Exception {
        assertThat(String.valueOf(tableProblem(connector(options))).contains(warning))
                .isEqualTo(refused);
        try (LogCapture log = new LogCapture();
                SourceHarness source = start(connector(options))) {
            assertThat(source.drain()).containsExactly("a");
            assertThat(log.text()).containsOnlyOnce(warning);
        }
        assertThat(SourceHarness.status(SourceHarness.config(database, connector(options)))
                        .advice())
                .anyMatch(advice -> advice.contains(warning));
    }

    @Test
    void takesOlderNameOfKey() throws Exception {
        database.run("alter table outbox_event drop aggregateid; update outbox_event set aggregate_id = 'o-1'");
        String[] options = connector(".table.field.event.payload.id=aggregate_id");

        assertThat(problems(options)).isEmpty();
        try (SourceHarness source = start(options)) {
            assertThat(source.drainThroughTransform()).map(SourceRecord::key).containsExactly("o-1");
        }
    }

    @Test
    void stopsWhenMigrationDropsColumn() throws Exception {
        try (SourceHarness source = start(connector(""))) {
            source.drain();
            database.run("alter table outbox_event drop aggregateid");
            assertThat(source.poll()).isEmpty();
            insert("b");

            assertThatThrownBy(source::drain).hasMessageContaining("no column aggregateid");
        }
        assertThat(unpublished()).containsExactly("b");
    }
}
