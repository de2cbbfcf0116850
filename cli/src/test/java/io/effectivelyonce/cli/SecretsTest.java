package io.effectivelyonce.cli;

import io.effectivelyonce.cli.command.EffectivelyOnce;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @TempDir
    private Path folder;

    private String worker;
    private String sink;

    @BeforeEach
    void configure() throws IOException {
        file("key", "PRIVATE/a+b=");
        worker = "--worker-config=" + file("worker.properties", """
                config.providers=dir
                config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=io.effectivelyonce.sink.json.ExactJsonConverter
                """);
        sink = file("sink.properties", """
                name=hook
                connector.class=IdempotentHttpSinkConnector
                topics=orders
                event.id.from=topic,partition,offset
                idempotency.key.header=Idempotency-Key
                http.api.url=${dir:%1$s:url}
                request.body.format=form
                request.body=key=${dir:%1$s:key}&order=${order}
                """.formatted(folder));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost/PRIVATE\n", "http://localhost/PRIVATE/${order}?token=PRIVATE"})
    void previewHidesSecretsThatTheSinkHasTrimmedFilledInOrEncoded(String url) throws IOException {
        file("url", url);

        run("preview", sink, worker, "--value-file", file("value.json", "{\"order\": 17}"))
                .exits(0)
                .prints(":url}", ":key}&order=17")
                .hides("PRIVATE");
    }

    @Test
    void theValueOfAnUnknownOptionIsNotRepeated() {
        run("status", "--password=PRIVATE").exits(2).prints("'--password'").hides("PRIVATE");
        run("preview", sink, "--password", "PRIVATE").exits(2).hides("PRIVATE");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static Run run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = EffectivelyOnce.run(new PrintWriter(out), new PrintWriter(err), arguments);
        return new Run(exitCode, out.toString(), err.toString());
    }
}
