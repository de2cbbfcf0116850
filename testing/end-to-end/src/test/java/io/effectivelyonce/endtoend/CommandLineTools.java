package io.effectivelyonce.endtoend;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * The programs that the commands of the manual need. Kafka's scripts are only in Kafka's archive, so these scripts start the same classes.
 * And curl repeats a request that a worker answers with 409, as docs/operating/errors.md says.
 */
final class CommandLineTools {
    private static final Map<String, String> CLASSES =
            Map.of("kafka-topics.sh", "TopicCommand", "kafka-console-producer.sh", "ConsoleProducer");

    private static final String CURL_OPTIONS = "fail\nretry = 60\nretry-all-errors\nretry-delay = 1\n";

    private static Path folder;

    private CommandLineTools() {}

    /** Adds the programs to the PATH of a shell. */
    static void equip(ProcessBuilder shell, Checkout checkout) throws IOException {
        String tools = folder(checkout).toString();
        shell.environment().put("CURL_HOME", tools);
        shell.environment().merge("PATH", tools, (path, own) -> own + File.pathSeparator + path);
    }

    /** A PATH with Kafka's scripts, for commands that repeat their requests themselves. */
    static String path(Checkout checkout) throws IOException {
        return folder(checkout) + File.pathSeparator + System.getenv("PATH");
    }

    /** The scripts are written only once, because another test class may be running one. */
    private static synchronized Path folder(Checkout checkout) throws IOException {
        if (folder == null) {
            Path made =
                    Files.createDirectories(checkout.target().resolve("tests").resolve("tools"));
            for (Map.Entry<String, String> tool : CLASSES.entrySet()) {
                Path script = made.resolve(tool.getKey());
                Files.writeString(
                        script,
                        "#!/bin/sh\nexec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s/*' org.apache.kafka.tools.%s \"$@\"\n"
                                .formatted(
                                        Path.of(System.getProperty("java.home"), "bin", "java"),
                                        checkout.root().resolve("testing/local-stack/parts/broker/target/lib"),
                                        tool.getValue()));
                Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            Files.writeString(made.resolve(".curlrc"), CURL_OPTIONS);
            folder = made;
        }
        return folder;
    }
}
