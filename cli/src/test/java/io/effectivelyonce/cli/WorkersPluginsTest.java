package io.effectivelyonce.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command reads a record with the worker's classes, or not at all. */
class WorkersPluginsTest {

    private static final Path PARTS = Path.of(System.getProperty("project.root"), "testing/local-stack/parts");
    private static final String WITHOUT_CARD = """
            transforms=card
            transforms.card.type=org.apache.kafka.connect.transforms.ReplaceField$Value
            transforms.card.blacklist=card
            """;
    private static final String ROUTER = """
            transforms=route
            transforms.route.type=io.debezium.transforms.ByLogicalTableRouter
            transforms.route.topic.regex=other
            transforms.route.topic.replacement=all
            """;

    @TempDir
    Path folder;

    @Test
    void anOptionThatTheCommandsTransformWouldIgnoreIsRefused() throws IOException {
        preview(WITHOUT_CARD)
                .exits(1)
                .prints("ignores the option blacklist", "KAFKA_HOME")
                .hides("4111");
    }

    @Test
    void theTransformOfAnOlderWorkerIsTakenFromItsJars() throws IOException {
        preview(WITHOUT_CARD, "--plugin-path=" + PARTS.resolve("worker-3.9/target/lib"))
                .exits(0)
                .prints("{\"amount\":7}")
                .hides("4111");
    }

    @Test
    void theTransformAndPredicateOfANewerWorkerAreTakenFromItsJars() throws IOException {
        String options = WITHOUT_CARD.replace("blacklist", "exclude") + """
                transforms.card.predicate=orders
                predicates=orders
                predicates.orders.type=TopicNameMatches
                predicates.orders.pattern=orders
                """;

        preview(options, "--plugin-path=" + PARTS.resolve("worker-secured/target/lib"))
                .exits(0)
                .prints("{\"amount\":7}")
                .hides("4111");
    }

    @Test
    void aConverterWithAnOptionOfANewerWorkerIsTakenFromItsJars() throws IOException {
        String options = """
                value.converter.schemas.enable=true
                value.converter.schema.content={"type":"struct","fields":[{"field":"amount","type":"int32"}]}
                """;

        preview(options, "--plugin-path=" + PARTS.resolve("worker-secured/target/lib"))
                .exits(0)
                .prints("{\"amount\":7}");
    }

    @Test
    void aPluginsOwnFolderWorksAsPathUnlessAnotherVersionIsPinned() throws IOException {
        String own = "--plugin-path=" + PARTS.resolve("debezium-postgres/target/lib");

        preview(ROUTER, own).exits(0);
        preview(ROUTER + "transforms.route.plugin.version=[1.0,)", own).exits(0);
        preview(ROUTER + "transforms.route.plugin.version=1.9.7.Final", own)
                .exits(1)
                .prints("pinned to version 1.9.7");
    }

    @Test
    void jsonIsNotTakenForAvro() throws IOException {
        preview("""
                        value.converter=io.apicurio.registry.utils.converter.AvroConverter
                        value.converter.apicurio.registry.url=http://127.0.0.1:1/apis/registry/v2
                        """, "--plugin-path=" + PARTS.resolve("apicurio-avro/target"))
                .exits(1)
                .prints("is JSON, but the connector reads values with AvroConverter");
    }

    @Test
    void refusesJsonOnlyIfJsonSchemaConverterFails() throws IOException {
        String converter = "value.converter=" + HeaderJsonSchemaConverter.class.getName();

        preview(converter, "--header=schemaId=7").exits(0);
        preview(converter).exits(1).prints("supply the bytes that a producer would write");
    }

    /** Stands in for a registry's converter that finds the id of the schema in a header. */
    public static final class HeaderJsonSchemaConverter extends JsonConverter {
        @Override
        public SchemaAndValue toConnectData(String topic, Headers headers, byte[] value) {
            if (headers.lastHeader("schemaId") == null) {
                throw new DataException("the record has no schema id");
            }
            return toConnectData(topic, value);
        }
    }

    private Run preview(String options, String... more) throws IOException {
        Path connector = Files.writeString(folder.resolve("connector.properties"), """
                name=hook
                connector.class=IdempotentHttpSinkConnector
                consumer.override.isolation.level=read_committed
                topics=orders
                key.converter=StringConverter
                header.converter=StringConverter
                value.converter=JsonConverter
                value.converter.schemas.enable=false
                event.id.from=topic,partition,offset
                idempotency.key.header=Idempotency-Key
                key.window.ms=86400000
                behavior.on.too.old=apply
                http.api.url=http://localhost/orders
                """ + options);
        Path value = Files.writeString(folder.resolve("value.json"), "{\"amount\":7,\"card\":\"4111\"}");
        return Run.of(
                Stream.concat(Stream.of("preview", connector.toString(), "--value-file=" + value), Stream.of(more))
                        .toArray(String[]::new));
    }
}
