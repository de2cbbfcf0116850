package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreviewTest {
    @TempDir
    private Path folder;

    private String value = "{}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            event.id.from=header.id                | --header id=7
            request.body=["${header.shop}"]        | --header shop=7
            http.api.url=http://localhost/${key}   | --key 7
            """)
    void aFileThatLacksAKeyOrHeaderIsToldTheOptionsThatSupplyThem(String option, String fix) throws IOException {
        preview(option).exits(1).prints("--key TEXT or --header NAME=TEXT");

        preview(option, fix.split(" ", -1)).exits(0);
    }

    @Test
    void aValueThatIsNoJsonIsNamedWithThePosition() throws IOException {
        value = "{\"name\": secret}";

        preview("").exits(1).prints("column").hides("secret");
    }

    @Test
    void aFilteredRecordIsToldWhetherItsTypeOrATransformIsTheReason() throws IOException {
        preview("when.in=OrderPaid", "--header=eventType=OrderPlaced").exits(0).prints("filtered", "is in no when.in");
        preview("transforms=drop\ntransforms.drop.type=org.apache.kafka.connect.transforms.Filter")
                .exits(0)
                .prints("filtered", "a transform drops it");
    }

    @Test
    void namesWhenFromIfTheTypeIsMissing() throws IOException {
        preview("when.in=OrderPaid")
                .exits(1)
                .prints("no type at header.eventType", "set when.from")
                .hides("in no when.in");
    }

    @Test
    void aSourceIsWrongUsage() throws IOException {
        preview("connector.class=PollingOutboxSourceConnector")
                .exits(2)
                .prints("is for Effectively Once sinks", "use status");
    }

    @Test
    void advisesWithoutConnect() throws IOException {
        Run preview = preview("", "--json").exits(0);

        assertThat(preview.json().path("advice").asText()).contains("set record.retry.timeout.ms=3600000");
        assertThat(preview.err()).contains("can't check whether this file would take");
        assertThat(preview.json().has("changed")).isFalse();
    }

    @Test
    void acceptsKeyPrefixWithSecretInFile() throws IOException {
        Path file = Files.writeString(folder.resolve("credentials"), "webhook.secrets=whsec_" + "a".repeat(32));
        String options = "idempotency.key.header=\nidempotency.key.prefix=shop-\ncredentials.file=";

        preview(options + file.toString().replace('\\', '/')).exits(0).prints("webhook-id = shop-");
    }

    @Test
    void namesSkippedChecksIfVerbose() throws IOException {
        String table =
                "delivery.table=sent\ndelivery.consumer=hook\ndelivery.connection.url=jdbc:postgresql://${env:UNSEEN}/PRIVATE"
                        + "\nconsumer.override.isolation.level=\naccept.risks=worker-isolation-level";

        preview(table).hides("did not check");
        preview(table, "--verbose")
                .prints("did not check the isolation level of hook: --worker-config is missing")
                .prints("did not check the topics of hook: Connect wasn't reached")
                .hides("PRIVATE");
    }

    @Test
    void asksNoBrokerOffline() throws IOException {
        Path worker = Files.writeString(folder.resolve("worker.properties"), "bootstrap.servers=127.0.0.1:1");

        assertThat(preview("", "--worker-config=" + worker).exits(0).err())
                .hasLineCount(1)
                .contains("Connect wasn't reached");
    }

    @Test
    void namesAllRefusedOptions() throws IOException {
        Run preview = preview("batch.max.size=50\nerrors.tolerance=all\nrequest.methd=PUT")
                .exits(3)
                .hides("errors.log");

        assertThat(preview.out().lines())
                .filteredOn(line -> line.startsWith("refused: "))
                .hasSize(3)
                .asString()
                .contains("batch.max.size", "errors.tolerance=none", "did you mean 'request.method'");
    }

    @Test
    void refusesFileWhoseRecordIsAccepted() throws IOException {
        preview("request.methd=PUT").exits(1).prints("refused: unknown key 'request.methd'", "outcome: accepted");
    }

    @Test
    void onlyWarnsIfProxyRefusesThisMachine() throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            exchange.sendResponseHeaders(407, -1);
            exchange.close();
        });
        proxy.start();
        try {
            previewIndex("http://127.0.0.1:" + proxy.getAddress().getPort())
                    .exits(0)
                    .prints("can't be checked from this machine: proxy.username", "outcome: accepted")
                    .hides("refused:");
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void failsForServerErrorThatConnectWouldHide() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            Path secrets = Files.writeString(folder.resolve("secrets"), "url=" + url);
            Path worker = Files.writeString(folder.resolve("worker.properties"), """
                    config.providers=file
                    config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
                    """);

            previewIndex("${file:" + secrets + ":url}", "--worker-config=" + worker)
                    .exits(1)
                    .prints("refused: connection.url");
            previewIndex(url).exits(0).prints("can't be checked from this machine");
        } finally {
            server.stop(0);
        }
    }

    private Run previewIndex(String url, String... options) throws IOException {
        Path connector = Files.writeString(folder.resolve("index.properties"), """
                name=index
                connector.class=VersionedElasticsearchSinkConnector
                topics=orders
                consumer.override.isolation.level=read_committed
                key.converter=org.apache.kafka.connect.storage.StringConverter
                header.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=io.effectivelyonce.sink.json.ExactJsonConverter
                version.from=offset
                connection.url=""" + url);
        Path file = Files.writeString(folder.resolve("value.json"), value);
        return Run.of(Stream.concat(
                        Stream.of("preview", connector.toString(), "--value-file=" + file, "--key=k"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void refusesLogInPlaceOfQueue() throws IOException {
        preview("errors.tolerance=all\nerrors.log.enable=true\n")
                .exits(1)
                .prints("refused: errors.tolerance=all without a dead letter queue");
    }

    @Test
    void dropsByteOrderMarkOfTextValue() throws IOException {
        value = "\uFEFFpaid";

        preview("request.body.format=string\nvalue.converter=StringConverter")
                .exits(0)
                .prints("paid")
                .hides("\uFEFF")
                .hides("ufeff")
                .hides("uFEFF");
        value = "p\0a\0";
        preview("request.body.format=string\nvalue.converter=StringConverter")
                .exits(2)
                .prints("not UTF-8");
        preview("request.body.format=string\nvalue.converter=ByteArrayConverter")
                .exits(0);
    }

    private Run preview(String option, String... more) throws IOException {
        Path connector = Files.writeString(folder.resolve("connector.properties"), """
                name=hook
                connector.class=IdempotentHttpSinkConnector
                topics=orders
                consumer.override.isolation.level=read_committed
                key.converter=org.apache.kafka.connect.storage.StringConverter
                header.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=io.effectivelyonce.sink.json.ExactJsonConverter
                event.id.from=topic,partition,offset
                event.id.type=text
                idempotency.key.header=Idempotency-Key
                key.window.ms=86400000
                behavior.on.too.old=apply
                http.api.url=http://localhost/orders
                """ + option);
        Path file = Files.writeString(folder.resolve("value.json"), value);
        return Run.of(Stream.concat(Stream.of("preview", connector.toString(), "--value-file=" + file), Stream.of(more))
                .toArray(String[]::new));
    }
}
