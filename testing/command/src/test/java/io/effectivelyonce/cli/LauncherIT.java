package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the CLI's script on the Java of {@code JAVA_HOME}. Java warns of native code from version 24 on. */
class LauncherIT extends AbstractCommandIT {
    @Test
    void readsCompressedRecordWithoutWarnings() throws Exception {
        jdbcSink();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", stack.servers.kafka().bootstrapServers(), "compression.type", "zstd");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(name, "{\"amount\":1}")).get();
        }

        Run preview = runUnpacked("preview " + configFile()).exits(0).prints("amount = 1");

        assertThat(preview.err()).doesNotContain("WARNING");
    }

    @Test
    void printsWarningsOfJvmOnStandardError() throws Exception {
        ProcessBuilder command = stack.unpacked("--version");
        command.environment().put("JAVA_OPTS", "-Xmx64m -Xmn128m");
        Process process = command.start();

        assertThat(process.inputReader().lines()).isNotEmpty().noneMatch(line -> line.contains("[warning]"));
        assertThat(process.errorReader().lines()).anyMatch(line -> line.contains("[warning]"));
    }

    @Test
    void usesOptimisingCompilerForVerifyButNotForRedrive() throws Exception {
        assertThat(flagsOf("verify")).contains("UseSerialGC").doesNotContain("TieredStopAtLevel");
        assertThat(flagsOf("dead-letters redrive")).contains("TieredStopAtLevel=1");
    }

    private String flagsOf(String line) throws Exception {
        ProcessBuilder command = stack.unpacked(line).redirectErrorStream(true);
        command.environment().put("JAVA_OPTS", "-XX:+PrintCommandLineFlags --dry-run");
        return new String(command.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPTS", "KAFKA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void acceptsOtherGarbageCollector(String variable) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                        SecuredStack.ROOT
                                .resolve("cli/target/unpacked/bin/effectively-once")
                                .toString(),
                        "--version")
                .redirectErrorStream(true);
        command.environment().put(variable, "-Xmx64m -XX:+UseG1GC");
        // The JVM checks its options when it starts, so the command itself need not run.
        command.environment().merge("JAVA_OPTS", "--dry-run", (first, second) -> first + " " + second);
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }
}
