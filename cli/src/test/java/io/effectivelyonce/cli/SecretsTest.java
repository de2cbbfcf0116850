package io.effectivelyonce.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @TempDir(factory = InTarget.class)
    private Path folder;

    private String worker;
    private String sink;

    @BeforeEach
    void configure() throws IOException {
        file("key", "PRIVATE/a+b=");
        worker = "--worker-config=" + file("worker.properties", """
                config.providers=dir
                config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
                """);
        sink = file("sink.properties", """
                name=hook
                connector.class=IdempotentHttpSinkConnector
                consumer.override.isolation.level=read_committed
                topics=orders
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=io.effectivelyonce.sink.json.ExactJsonConverter
                event.id.from=topic,partition,offset
                idempotency.key.header=Idempotency-Key
                key.window.ms=86400000
                behavior.on.too.old=apply
                http.api.url=${dir:%1$s:url}
                request.body.format=form
                request.body=key=${dir:%1$s:key}&order=${order}
                """.formatted(secrets()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost/PRIVATE\n", "http://localhost/PRIVATE/${order}?token=PRIVATE"})
    void previewHidesSecretsThatTheSinkHasTrimmedFilledInOrEncoded(String url) throws IOException {
        file("url", url);

        Run.of("preview", sink, worker, "--value-file", file("value.json", "{\"order\": 17}"))
                .exits(0)
                .prints(":url}", ":key}&order=17")
                .hides("PRIVATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIVATE", "PRIVATE-${order}", "${absent ?? PRIVATE}", "PRIVATE-KEY"})
    void previewHidesFixedTextInQuery(String value) throws IOException {
        preview("http.api.url=http://localhost/${order}?a=" + value + "&order=${order}&key=KEY&PRIVATE")
                .exits(0)
                .prints("http://localhost/17?a=[hidden]&order=17&key=${dir:", ":key}&[hidden]")
                .hides("PRIVATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost/?a=b", "http://localhost/?a=${order}"})
    void previewHidesFixedTextAfterAddressOfProvider(String address) throws IOException {
        file("key", address);

        preview("request.body=order=${order}\nhttp.api.url=KEY&token=PRIVATE&token=${order}")
                .exits(0)
                .prints(":key}&token=[hidden]")
                .hides("PRIVATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Q7z", "Q7z ü%2f", "Q7z${order}Q7z"})
    void previewHidesASecretOfAnyLengthAndForm(String key) throws IOException {
        file("key", key);

        preview("").exits(0).prints(":key}").hides("Q7z");
    }

    @Test
    void aShortSecretCannotBeToldFromOtherTextThatContainsIt() throws IOException {
        file("key", "7");

        preview("").exits(0).prints("order=${order}").hides("order=1", "key=7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"request.body=KEY", "request.body={\"html\": \"${template.html}\"}\ntemplate.html=KEY"})
    void aTemplateThatComesWholeFromAProviderIsNotShown(String options) throws IOException {
        file("key", "{\n \"key\" : \"PRIVATE\", \"order\": \"{{order}}\" }");

        preview("request.body.format=json\naccept.risks=literal-placeholders\n" + options)
                .exits(0)
                .prints("[hidden] made from", ":key}")
                .hides("PRIVATE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void aSecretThatATransformAddsIsHiddenInItsEscapedForm(int times) throws IOException {
        file("key", "PRIVATE\"\\\nü".repeat(times));

        preview("""
                request.body.format=json
                request.body=
                transforms=add
                transforms.add.type=org.apache.kafka.connect.transforms.InsertField$Value
                transforms.add.static.field=key
                transforms.add.static.value=KEY""").exits(0).prints("\"order\":17", ":key}").hides("PRIVATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"request.method=KEY", "request.body.format=json\nrequest.body=KEY", "http.api.url=KEY"})
    void theMessageAboutAnInvalidOptionHasNoSecret(String options) throws IOException {
        preview(options).exits(3).hides("PRIVATE", "unexpected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEY", "PRIVATE"})
    void previewHidesRefreshToken(String token) throws IOException {
        preview("""
                auth.type=OAUTH2
                oauth2.token.url=http://localhost/token
                oauth2.client.id=shop
                oauth2.client.secret=secret
                oauth2.client.fields=grant_type=refresh_token&refresh_token=""" + token).exits(0).hides("PRIVATE");
    }

    /** In the further options, {@code KEY} stands for the reference to that file. */
    private Run preview(String options) throws IOException {
        file("url", "http://localhost/orders");
        file(
                "sink.properties",
                Files.readString(Path.of(sink)) + options.replace("KEY", "${dir:" + secrets() + ":key}"));
        return Run.of("preview", sink, worker, "--value-file", file("value.json", "{\"order\": 17}"));
    }

    @Test
    void namesEncodingOfFileThatProviderCannotRead() throws IOException {
        Files.writeString(folder.resolve("key"), "PRIVATE", StandardCharsets.UTF_16);

        preview("auth.type=BEARER\nbearer.token=KEY").exits(3).prints("UTF-8").hides("PRIVATE");
    }

    @Test
    void namesMissingProvider() throws IOException {
        worker = "--worker-config=" + file("stock.properties", "");

        preview("").exits(3).prints("has no config.providers").hides("export all variables");
    }

    @Test
    void theValueOfAnUnknownOptionIsNotRepeated() {
        Run.of("status", "--password=PRIVATE").exits(2).prints("'--password'").hides("PRIVATE");
        Run.of("preview", sink, "--password", "PRIVATE").exits(2).hides("PRIVATE");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String secrets() {
        return "target/" + folder.getFileName();
    }

    /** Allows a relative path to the secrets, because Kafka would end a path of Windows at the drive's colon. */
    static final class InTarget implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
            return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "secrets");
        }
    }
}
