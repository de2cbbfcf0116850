package io.effectivelyonce.endtoend.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.copy.TypeTable.Cell;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Copies the extremes of every type with Debezium and the samples, by snapshot and by the log. A value arrives exactly,
 * or the manual's table of differences has it. What has arrived is written to {@code target/tests/types/values.txt}.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow") // CI writes each of Debezium's types in ColumnsInTablesIT and ColumnsInIndicesIT.
class AllTypesIT {

    private static final MySqlVersion MYSQL = MySqlVersion.MYSQL_8_4;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * What a copy has for a cell.
     *
     * @param line the source, type, value, way, target and result, as the patterns of {@code differences.txt} match
     *     them
     */
    private record Arrival(TypeCopy copy, Cell cell, boolean isExact, String line) {}

    private static final List<Arrival> arrivals = new ArrayList<>();
    private static Path folder;
    private static Pipeline pipeline;
    private static SampleCopy samples;
    private static PostgresTypes postgres;
    private static List<TypeSource> sources;

    @BeforeAll
    static void copyAllTypes() throws Exception {
        Prerequisites.require(MYSQL.isAvailable(), MYSQL.missing());
        CommandLineTools.require("psql", "curl", "jq");
        Checkout checkout = Checkout.find();
        folder = Folder.emptied(checkout.target().resolve("tests/types"));
        pipeline = Pipeline.start(
                checkout,
                folder.resolve("servers"),
                worker -> worker.plugin("debezium-mysql")
                        .set("offset.flush.interval.ms", 1000)
                        .longTimeouts(),
                plan -> plan.mysql(MYSQL));
        samples = new SampleCopy(pipeline, pipeline.stack().postgres(), "types", folder);
        postgres = new PostgresTypes(pipeline, samples, folder);
        sources = List.of(postgres, new MySqlTypes(pipeline));

        for (TypeSource source : sources) {
            awaitSnapshot(source);
            source.writeToLog();
        }
        for (TypeSource source : sources) {
            for (TypeCopy copy : source.copies()) {
                compare(source, copy);
            }
        }
        Files.write(
                folder.resolve("values.txt"),
                arrivals.stream()
                        .map(each -> (each.isExact() ? "exact | " : "differs | ") + each.line())
                        .toList());
    }

    @AfterAll
    static void stopServers() {
        if (samples != null) {
            samples.shell.close();
        }
        if (pipeline != null) {
            pipeline.stack().servers().forEach(ManagedServer::kill);
            pipeline.close();
        }
    }

    /** A snapshot has chosen its rows before it sends the first one. */
    private static void awaitSnapshot(TypeSource source) throws Exception {
        TypeCopy index =
                source.copies().stream().filter(TypeCopy::isIndex).findFirst().orElseThrow();
        waiting().until(() -> !index.rows().read().isEmpty());
    }

    private static ConditionFactory waiting() {
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .failFast(() -> {
                    for (String connector : pipeline.rest().connectors()) {
                        assertThat(pipeline.rest().status(connector).findValuesAsText("trace"))
                                .as(connector)
                                .isEmpty();
                    }
                });
    }

    private static void awaitSettled(TypeSource source, TypeCopy copy) {
        try {
            waiting().until(() -> {
                Set<Integer> settled = new HashSet<>(copy.rows().read().keySet());
                settled.addAll(copy.deadLetters(pipeline).keySet());
                return source.cells().stream().allMatch(cell -> settled.contains(cell.id()));
            });
        } catch (ConditionTimeoutException lostRows) {
            // Each of these rows is reported as a difference.
        }
    }

    private static void compare(TypeSource source, TypeCopy copy) throws IOException, SQLException {
        awaitSettled(source, copy);
        Map<Integer, JsonNode> rows = copy.rows().read();
        Map<Integer, String> errors = copy.deadLetters(pipeline);
        for (Cell cell : source.cells()) {
            JsonNode value =
                    rows.getOrDefault(cell.id(), MissingNode.getInstance()).path(cell.column());
            String result = value.isMissingNode() ? "missing" : value.toString();
            String line = String.join(
                    " | ",
                    source.name(),
                    cell.type(),
                    cell.value(),
                    cell.way().name().toLowerCase(Locale.ROOT),
                    copy.target(),
                    errors.containsKey(cell.id()) ? "dead letter: " + errors.get(cell.id()) : result);
            boolean isExact = !value.isMissingNode() && source.isExact(cell, value, copy);
            arrivals.add(new Arrival(copy, cell, isExact, line.replace('\n', ' ')));
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void statesEveryDifference() throws Exception {
        List<String> differences = new ArrayList<>();
        arrivals.stream().filter(each -> !each.isExact()).map(Arrival::line).forEach(differences::add);
        postgres.leftOut().forEach(type -> differences.add("postgres | " + type + " | named by check-tables.sql"));
        differences.add("postgres | numeric not null | 'NaN' | " + resultOfRequiredNaN());
        Files.write(folder.resolve("differences.txt"), differences);

        StatedDifferences.read().assertAre(differences);
    }

    /** This value has a connector of its own, because it stops that connector. */
    private static String resultOfRequiredNaN() throws IOException, SQLException {
        try (SampleCopy own = new SampleCopy(pipeline, pipeline.stack().postgres(), "required", folder)) {
            own.source.run(
                    "create table orders (id int primary key, v numeric not null); insert into orders values (1, 'NaN')");
            own.startSource();
            await().atMost(SampleCopy.LIMIT)
                    .ignoreExceptions()
                    .until(() -> pipeline.rest()
                            .status(own.named("source-tables"))
                            .at("/tasks/0/state")
                            .asText()
                            .equals("FAILED"));
            return "the source stops";
        }
    }

    /** The first sink lacks the option, and the last has a transform that ignores it. */
    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void keepsNullBehindTransformWithOption() throws IOException, SQLException {
        try (SampleCopy own = new SampleCopy(pipeline, pipeline.stack().postgres(), "renamed", folder)) {
            own.source.run("create table orders (id int primary key, discount int default 10);"
                    + " insert into orders values (1, null)");
            own.startSource();
            startRenamingSink(own, "replaced", Map.of());
            startRenamingSink(own, "kept", Map.of("transforms.rename.replace.null.with.default", "false"));
            startRenamingSink(
                    own,
                    "flattened",
                    Map.of(
                            "transforms.rename.type", "org.apache.kafka.connect.transforms.Flatten$Value",
                            "transforms.rename.replace.null.with.default", "false"));

            await().atMost(SampleCopy.LIMIT).ignoreExceptions().untilAsserted(() -> {
                assertThat(failureOf(own, "replaced"))
                        .contains("set transforms.rename.replace.null.with.default=false");
                assertThat(failureOf(own, "flattened")).contains("has no option to prevent that");
                assertThat(own.copy.rows("select * from kept")).isNotEmpty();
            });
            assertThat(own.copy.rows("select rebate is null from kept")).containsExactly("t");
        }
    }

    private static String failureOf(SampleCopy own, String table) {
        return pipeline.rest()
                .status(own.named("sink-tables") + "-" + table)
                .at("/tasks/0/trace")
                .asText();
    }

    private static void startRenamingSink(SampleCopy own, String table, Map<String, String> options) {
        Map<String, String> sink = Checkout.creatingTables(pipeline.checkout().config(Connector.SINK_TABLES));
        sink.put("topics", own.topic("orders"));
        sink.put("connection.url", own.copy.jdbcUrl());
        sink.put("table.name.format", table);
        sink.put("transforms", "unwrap,rename");
        sink.put("transforms.rename.type", "org.apache.kafka.connect.transforms.ReplaceField$Value");
        sink.put("transforms.rename.renames", "discount:rebate");
        sink.putAll(options);
        pipeline.rest().put(own.named("sink-tables") + "-" + table, sink);
    }

    @Test
    @Tag("slow")
    @Execution(ExecutionMode.SAME_THREAD)
    void copiesEveryValueOfTableIntoTextField() throws IOException, SQLException {
        for (TypeSource source : sources) {
            TypeCopy texts = copyIntoTextFields(source);
            awaitSettled(source, texts);
            Set<Integer> documents = texts.rows().read().keySet();
            Set<Integer> rows = source.copies().get(0).rows().read().keySet();
            Map<Integer, String> errors = texts.deadLetters(pipeline);
            assertThat(source.cells())
                    .filteredOn(cell -> rows.contains(cell.id()) && !documents.contains(cell.id()))
                    // A document may have Debezium's placeholder nowhere, while a table takes it within an array.
                    .filteredOn(cell -> !cell.value().equals("'__debezium_unavailable_value'"))
                    .extracting(cell -> cell.type() + " " + cell.value() + ": " + errors.get(cell.id()))
                    .isEmpty();

            List<String> wrongKeys = verify(texts).path("examples").findValuesAsText("key");
            assertThat(source.cells())
                    .filteredOn(cell -> cell.type().matches("float\\d|numeric\\(5,-2\\)"))
                    .noneMatch(cell -> wrongKeys.contains(Integer.toString(cell.id())));
        }
    }

    private static TypeCopy copyIntoTextFields(TypeSource source) {
        String prefix = "text-" + source.name();
        Map<String, String> sink = new HashMap<>();
        pipeline.rest().config(source.name() + "-index").forEachEntry((name, value) -> sink.put(name, value.asText()));
        sink.remove("name");
        sink.put("index.name.format", prefix + "-${topic.table}");
        sink.put("index.mapping", "{\"properties\":{\"v\":{\"type\":\"text\"},\"a\":{\"type\":\"text\"}}}");
        return TypeCopy.start(pipeline, "index", prefix, sink, TypeCopy.inIndices(pipeline, prefix + "-*"));
    }

    private static JsonNode verify(TypeCopy copy) throws IOException {
        CommandRun run = CommandRun.on(
                pipeline.stack().connect(), "verify " + copy.sink() + " --rows --values --json --verbose");
        Files.writeString(folder.resolve(copy.sink() + ".json"), run.output());
        JsonNode answer = run.json();
        assertThat(answer.at("/summary/correct").asInt()).as(run.output()).isPositive();
        return answer;
    }

    @Test
    @Tag("slow")
    @Execution(ExecutionMode.SAME_THREAD)
    void verifyCallsNoExactValueWrong() throws IOException {
        List<String> calledWrong = new ArrayList<>();
        Set<String> notCompared = new TreeSet<>();
        for (TypeSource source : sources) {
            for (TypeCopy copy : source.copies()) {
                JsonNode answer = verify(copy);
                List<String> wrongKeys = answer.path("examples").findValuesAsText("key");
                for (Arrival arrival : arrivals) {
                    if (arrival.copy().equals(copy)) {
                        if (arrival.isExact()
                                && wrongKeys.contains(
                                        Integer.toString(arrival.cell().id()))) {
                            calledWrong.add(arrival.line());
                        }
                        if (leavesOut(answer, arrival.cell())) {
                            notCompared.add(copy.sink() + " " + arrival.cell().type());
                        }
                    }
                }
            }
        }
        Files.write(folder.resolve("not-compared.txt"), notCompared);

        assertThat(calledWrong).isEmpty();
        List<String> known = TypeTable.linesOf("not-compared.txt");
        assertThat(notCompared).allMatch(type -> known.stream().anyMatch(type::matches));
    }

    private static boolean leavesOut(JsonNode answer, Cell cell) {
        String omission = ".*\\b" + cell.table().name() + "\\b.*(all of it|the column " + cell.column() + "\\b).*";
        return answer.at("/summary/left-out")
                .valueStream()
                .anyMatch(table -> table.asText().matches(omission));
    }
}
