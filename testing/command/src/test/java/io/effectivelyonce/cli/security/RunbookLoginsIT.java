package io.effectivelyonce.cli.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.Prerequisites;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shipped shell functions and the CLI with the runbook's {@code logins.sh}, on a secured worker and broker.
 */
class RunbookLoginsIT extends AbstractCommandIT {
    private static final Pattern LOGINS = Pattern.compile("### On a secured cluster.*?```sh\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    @BeforeEach
    void writeLogins() throws IOException {
        Matcher logins = LOGINS.matcher(Files.readString(SecuredStack.ROOT.resolve("docs/runbook/another-cluster.md")));
        assertThat(logins.find()).isTrue();
        Files.writeString(folder.resolve("logins.sh"), logins.group(1));
        String host = URI.create(stack.connectUrl()).getHost();
        Files.writeString(
                folder.resolve("connect.netrc"),
                "machine %s login %s password %s\n".formatted(host, SecuredStack.USER, SecuredStack.PASSWORD));
        Files.writeString(folder.resolve("connect.password"), SecuredStack.PASSWORD + "\n");
        Files.copy(stack.certificates.authorityPem(), folder.resolve("authority.pem"));
        Files.copy(Path.of(stack.securedWorkerConfig(SecuredStack.PASSWORD)), folder.resolve("kafka.properties"));
    }

    /** The original script is only in Kafka's archive, so this one starts the same class. */
    @BeforeEach
    void writeKafkaScript() throws IOException {
        Path script =
                Files.writeString(folder.resolve("kafka-get-offsets.sh"), """
                #!/bin/sh
                exec "$JAVA_HOME/bin/java" %s -cp "$KAFKA_JARS/*" org.apache.kafka.tools.GetOffsetShell "$@"
                """.formatted(SecuredStack.SHORT_LIVED));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void sendsLoginsToConnectAndKafka() throws Exception {
        Prerequisites.require(paste("command -v curl && command -v jq").exitCode() == 0, "curl or jq is not installed");
        jdbcSink();
        pay(1, 2);
        Files.copy(Path.of(configFile()), folder.resolve(name + ".config"));

        paste("""
                source effectively-once-functions.sh && source ./logins.sh &&
                create_stopped NAME && begin_at NAME end && connect PUT /connectors/NAME/resume""").exits(0);
        pay(3);
        awaitStatus("idle");

        paste("source ./logins.sh && effectively-once status NAME").exits(0).prints("idle");
        assertThat(amounts()).containsExactly("3");
    }

    private Run paste(String commands) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", commands.replace("NAME", name));
        Map<String, String> variables = bash.environment();
        String path = String.join(
                File.pathSeparator,
                folder.toString(),
                stack.cliHome().resolve("bin").toString(),
                System.getenv("PATH"));
        variables.put("PATH", path);
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("JAVA_OPTS", stack.javaOptions());
        variables.put(
                "KAFKA_JARS",
                SecuredStack.ROOT
                        .resolve("testing/local-stack/parts/broker/target/lib")
                        .toString());
        variables.put("CONNECT", stack.connectUrl());
        variables.put("KAFKA", stack.servers.kafka().saslServers());
        variables.put("EFFECTIVELY_ONCE_CONNECT", stack.connectUrl());
        variables.put("EFFECTIVELY_ONCE_WORKER_CONFIG", stack.securedWorkerConfig());
        Process process =
                bash.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return SecuredStack.logged(commands, new Run(process.waitFor(), output, ""));
    }
}
