package io.effectivelyonce.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.endtoend.support.StockWorker;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the commands of the quickstart and the configuration of the README on a worker with the settings of Kafka's
 * connect-distributed.properties. Skipped if psql or curl isn't installed.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("StartPageIT") // the tests use the same worker and tables
class StartPageIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);

    private static final Checkout CHECKOUT = Checkout.find();

    @TempDir
    private static Path folder;

    private static LocalStack stack;
    private static String kafka;
    private static ConnectWorker worker;

    private record Block(String language, String text) {}

    @BeforeAll
    static void startStockWorker(Pipeline shared, StockWorker stock) throws IOException, InterruptedException {
        kafka = shared.stack().kafka().bootstrapServers();
        CommandLineTools.require("psql", "curl");
        stack = LocalStack.in(folder.resolve("stack")).postgres().start();

        worker = stock.worker();
        worker.start();
    }

    @AfterAll
    static void cleanUp() {
        try (LocalStack databases = stack) {
            if (worker != null) {
                worker.stop();
            }
        }
    }

    @Test
    void runsQuickstart() throws Exception {
        // The README's rejected record may have left a warning.
        int earlierLines = Files.readAllLines(worker.log()).size();

        follow(blocks("docs/getting-started/quickstart.md", "Write a payment once", "Next steps"));

        assertThat(Files.readAllLines(worker.log()).stream().skip(earlierLines))
                .filteredOn(line -> line.contains("io.effectivelyonce."))
                .isNotEmpty()
                .noneMatch(line -> line.contains("WARN"));
    }

    /** Types each block of commands. One that is followed by its output is repeated until it prints that output. */
    private static void follow(List<Block> blocks) throws IOException, InterruptedException {
        assertThat(blocks).extracting(Block::language).contains("text");

        for (int at = 0; at < blocks.size(); at++) {
            String commands = blocks.get(at).text();
            if (at + 1 < blocks.size() && blocks.get(at + 1).language().equals("text")) {
                String expected = blocks.get(++at).text();
                await().atMost(LIMIT)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> assertThat(withoutTimes(typed(commands)))
                                .isEqualToIgnoringWhitespace(withoutTimes(expected)));
            } else {
                typed(commands);
            }
        }
    }

    private static String withoutTimes(String output) {
        return output.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:]+Z", "TIME");
    }

    @Test
    void runsConfigurationAndRepairOfReadme() throws Exception {
        Matcher event = Pattern.compile("The record `(.*?)`")
                .matcher(Files.readString(CHECKOUT.root().resolve("README.md")));
        assertThat(event.find()).isTrue();
        List<Block> blocks = blocks("README.md", "Example", "Repairing a rejected record");
        assertThat(blocks).extracting(Block::language).containsExactly("sql", "json");
        typed("psql -c 'create database shop'\npsql shop -c '" + blocks.get(0).text() + "'\n"
                + "kafka-topics.sh --bootstrap-server $KAFKA --create --topic readme-payments\n"
                + "printf '%s\\n' '" + event.group(1) + "' '" + event.group(1) + "' |"
                + " kafka-console-producer.sh --bootstrap-server $KAFKA --topic readme-payments");
        String config = blocks.get(1)
                .text()
                // Another page has a topic of the same name, and its test uses the same broker.
                .replace("\"topics\": \"payments\"", "\"topics\": \"readme-payments\"")
                .replace("postgres:5432", "$POSTGRES")
                .replace("\"connect\"", "\"$PGUSER\"")
                .replace("\"secret\"", "\"$PGPASSWORD\"");

        typed("curl -f -H 'Content-Type: application/json' --data @- $CONNECT/connectors <<END\n" + config + "END\n");

        new RawTopic(kafka, "readme-payments").awaitReadBy("payments");
        assertThat(typed("psql shop -At -c 'select * from payments'")).isEqualTo("order-1|42.50\n");

        repair(event.group(1).replace("8d90", "8d91").replace("order-1", "order-2"));
        assertThat(typed("psql shop -At -c 'select * from payments order by 1, 2'"))
                .isEqualTo("order-1|42.50\norder-2|12.50\norder-2|42.50\n");
    }

    /**
     * Gives the README's sink a queue, sends this payment with an invalid amount and then a valid one of the same key,
     * and types the README's repair.
     */
    private static void repair(String payment) throws IOException, InterruptedException {
        Map<String, String> queue = GoLivePipeline.sinkOptions("readme-payments");
        queue.putAll(GoLivePipeline.keyOrder());
        String options = new ObjectMapper().writeValueAsString(queue);
        typed("curl -f -X PATCH -H 'Content-Type: application/json' --data '" + options
                + "' $CONNECT/connectors/payments/config");
        typed(
                "printf 'order-2\\t%s\\n' '" + payment.replace("42.50", "\"12,50\"") + "' '"
                        + payment.replace("8d91", "8d92")
                        + "' | kafka-console-producer.sh --bootstrap-server $KAFKA --topic readme-payments --property parse.key=true");
        Files.writeString(folder.resolve("fixed.json"), payment.replace("42.50", "12.50"));
        new RawTopic(kafka, "readme-payments").awaitReadBy("payments");

        String shown = blocks("README.md", "Repairing a rejected record", "How it works")
                .get(0)
                .text()
                .replace("payments:0", "readme-payments:0");
        StringBuilder printed = new StringBuilder();
        for (String line : shown.lines().filter(line -> line.startsWith("$ ")).toList()) {
            // The CLI exits with 1 while a dead letter is open.
            printed.append(line).append('\n').append(typed(line.substring(2) + " || [ $? = 1 ]"));
        }
        // An ellipsis stands for text that the README leaves out.
        assertThat(printed.toString().replaceAll("\\s+", " "))
                .containsSubsequence(shown.replaceAll("\\s+", " ").split("…", -1));
    }

    /** The code blocks between two headings. */
    private static List<Block> blocks(String page, String heading, String nextHeading) throws IOException {
        String whole = Files.readString(CHECKOUT.root().resolve(page));
        assertThat(whole).containsSubsequence("\n## " + heading, "\n## " + nextHeading);
        String text = whole.substring(whole.indexOf("\n## " + heading), whole.indexOf("\n## " + nextHeading));
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            blocks.add(new Block(matcher.group(1), matcher.group(2)));
        }
        return blocks;
    }

    /** Runs commands, which must succeed, and returns their output. */
    private static String typed(String commands) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "typed", ".txt");
        ProcessBuilder bash = new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands)
                .directory(folder.toFile())
                .redirectError(folder.resolve("errors.txt").toFile())
                .redirectOutput(output.toFile());
        PostgresServer postgres = stack.postgres();
        bash.environment()
                .putAll(Map.of(
                        "CONNECT",
                        worker.url(),
                        "KAFKA",
                        kafka,
                        "POSTGRES",
                        postgres.host() + ":" + postgres.port(),
                        "PGHOST",
                        postgres.host(),
                        "PGPORT",
                        Integer.toString(postgres.port()),
                        "PGDATABASE",
                        "postgres",
                        "PGUSER",
                        postgres.user(),
                        "PGPASSWORD",
                        postgres.password()));
        CommandLineTools.equip(bash, CHECKOUT);
        bash.environment().putAll(worker.commandEnvironment());
        Path cli = CHECKOUT.cliScripts();
        bash.environment().compute("PATH", (name, path) -> cli + ":" + path);
        Process typed = bash.start();
        if (!typed.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            typed.destroyForcibly().waitFor();
        }
        assertThat(typed.exitValue())
                .as(commands + "\n" + Files.readString(folder.resolve("errors.txt")))
                .isZero();
        return Files.readString(output);
    }
}
