package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs one round of the script in cli.yaml against a real worker, in folders like those of Strimzi's image. */
@ExtendWith(SharedPipeline.class)
class StrimziCliIT {
    @Test
    void writesMetricsOfStatus(Pipeline pipeline, @TempDir Path home, @TempDir Path work) throws Exception {
        Checkout checkout = Checkout.find();
        Map<String, String> worker = pipeline.stack().connect().commandEnvironment();
        try (DirectoryStream<Path> archives =
                Files.newDirectoryStream(checkout.root().resolve("cli/target"), "*.tar.gz")) {
            Files.copy(
                    archives.iterator().next(),
                    Files.createDirectories(home.resolve("plugins/cli/0a1b2c3d"))
                            .resolve("cli.tar.gz"));
        }
        Files.createSymbolicLink(
                home.resolve("libs"), checkout.root().resolve("testing/local-stack/parts/worker/target/lib"));
        Files.copy(
                Path.of(worker.get("EFFECTIVELY_ONCE_WORKER_CONFIG")),
                Files.createDirectory(home.resolve("custom-config")).resolve("kafka-connect.properties"));
        String script = Strimzi.documents(
                        Files.readString(Strimzi.folder(checkout).resolve("cli.yaml")))
                .get(0)
                .at("/spec/template/spec/containers/0/command/2")
                .asText();
        ProcessBuilder container = new ProcessBuilder("sh", "-c", "sleep() { exit; }\n" + script)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        container.environment().putAll(worker);
        container.environment().put("KAFKA_HOME", home.toString());
        container
                .environment()
                .put(
                        "EFFECTIVELY_ONCE_WORKER_CONFIG",
                        home.resolve("custom-config/kafka-connect.properties").toString());
        container.environment().put("CLASSPATH", home.resolve("libs") + "/*");

        assertThat(container.start().waitFor(5, TimeUnit.MINUTES)).isTrue();

        assertThat(work.resolve("status.prom"))
                .as(Files.readString(home.resolve("log")))
                .content()
                .containsPattern("(?m)^effectively_once_");
    }
}
