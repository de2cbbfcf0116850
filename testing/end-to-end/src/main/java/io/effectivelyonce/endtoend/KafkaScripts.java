package io.effectivelyonce.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The scripts of Kafka that the manual uses. The originals are only in Kafka's archive, so these start the same classes. */
final class KafkaScripts {
    private static final Map<String, String> CLASSES = Map.of(
            "kafka-topics.sh", "TopicCommand",
            "kafka-console-producer.sh", "ConsoleProducer",
            "kafka-console-consumer.sh", "consumer.ConsoleConsumer");

    private static final String SCRIPT = """
            #!/bin/sh
            exec %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \\
              -cp %s org.apache.kafka.tools.%s "$@"
            """;

    private KafkaScripts() {}

    /** Writes the scripts into the folder, which is created if it is missing. */
    static void write(Checkout checkout, Path folder) throws IOException {
        Files.createDirectories(folder);
        String java =
                quoted(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        String jars = quoted(checkout.root().resolve("testing/local-stack/parts/broker/target/lib") + "/*");
        for (Map.Entry<String, String> tool : CLASSES.entrySet()) {
            Path script =
                    Files.writeString(folder.resolve(tool.getKey()), SCRIPT.formatted(java, jars, tool.getValue()));
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    /** The text as one word of a shell. */
    static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
