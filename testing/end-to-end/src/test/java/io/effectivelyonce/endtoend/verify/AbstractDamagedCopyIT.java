package io.effectivelyonce.endtoend.verify;

import static io.effectivelyonce.endtoend.verify.SourceTables.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.AvroPlugin;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.SchemaRegistry;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * Lets Debezium and a sink copy tables of several pages, and damages rows that the seed chooses. {@code verify} must
 * count exactly that damage, and no other.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractDamagedCopyIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> OUTCOMES = List.of("equal", "missing", "different", "extra", "cannot-know");

    /**
     * The numbers of the rows that are damaged in one table. The source deletes the extra row, and the copy keeps it.
     */
    private record Damage(List<Integer> missing, List<Integer> different, int extra) {
        static Damage chosenBy(Random random) {
            List<Integer> rows =
                    new ArrayList<>(IntStream.rangeClosed(1, ROWS).boxed().toList());
            Collections.shuffle(rows, random);
            return new Damage(
                    rows.subList(1, 2 + random.nextInt(3)), rows.subList(5, 6 + random.nextInt(3)), rows.get(0));
        }

        String counts() {
            int equal = ROWS - 1 - missing.size() - different.size();
            return "equal=" + equal + " missing=" + missing.size() + " different=" + different.size() + " extra=1";
        }
    }

    LocalStack stack;
    private SchemaRegistry registry;

    /** Adds the databases and the search server that the tests need. */
    abstract LocalStackBuilder addServers(LocalStackBuilder builder);

    abstract List<String> furtherPlugins();

    static Random seeded() {
        return new Random(Long.getLong("seed", 22));
    }

    @BeforeAll
    void startServers() throws Exception {
        Checkout checkout = Checkout.find();
        Path folder = checkout.target().resolve("tests").resolve(getClass().getSimpleName());
        Path avro = AvroPlugin.in(checkout, Folder.emptied(folder.resolve("plugins")));
        registry = new SchemaRegistry();
        stack = addServers(LocalStack.in(Folder.emptied(folder.resolve("stack"))))
                .kafka()
                .connect(worker -> {
                    worker.samplesWithTransactions(checkout.configs())
                            .plugin(checkout.bundle())
                            .plugin(avro)
                            .longTimeouts()
                            .set("offset.flush.interval.ms", 200);
                    worker.debeziumPostgres();
                    furtherPlugins().forEach(worker::plugin);
                })
                .start();
    }

    @AfterEach
    void deleteConnectors() {
        rest().connectors().forEach(rest()::delete);
    }

    @AfterAll
    void stopServers() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
        registry.close();
    }

    void findDamage(SourceTables source, List<Copy> copies) throws Exception {
        startDebezium(source);
        for (Copy copy : copies) {
            deploySink(source, copy);
        }
        Random random = seeded();
        Map<String, Damage> damages = new HashMap<>();
        for (String table : source.tables.keySet()) {
            damages.put(table, Damage.chosenBy(random));
            for (Copy copy : copies) {
                if (tablesOf(source, copy).contains(table)) {
                    awaitRows(copy, table, ROWS);
                    copy.keep(table, damages.get(table).extra());
                }
            }
            source.database.run(
                    "delete from " + table + " where n = " + damages.get(table).extra());
        }
        SoftAssertions softly = new SoftAssertions();
        for (Copy copy : copies) {
            damageAndVerify(source, copy, damages, softly);
        }
        softly.assertAll();
    }

    void startDebezium(SourceTables source) {
        Map<String, String> debezium = source.debezium();
        source.format.configure(debezium, source.format.ofSource, registry.url());
        rest().put(source.schema, debezium);
    }

    void deploySink(SourceTables source, Copy copy) throws Exception {
        Map<String, String> sink = copy.prepare(tablesOf(source, copy));
        sink.keySet().removeIf(option -> option.startsWith("transforms") || option.startsWith("errors."));
        source.format.configure(sink, source.format.ofSink, registry.url());
        sink.put("topics", tablesOf(source, copy).stream().map(source::topicOf).collect(Collectors.joining(",")));
        sink.put("tasks.max", "1");
        sink.put("consumer.override.metadata.max.age.ms", "1000");
        rest().put(sinkOf(source, copy), sink);
    }

    private void damageAndVerify(SourceTables source, Copy copy, Map<String, Damage> damages, SoftAssertions softly)
            throws Exception {
        for (String table : tablesOf(source, copy)) {
            awaitRows(copy, table, ROWS - 1);
        }
        String verify = "verify " + sinkOf(source, copy) + " --json";
        CommandRun undamaged = CommandRun.on(stack.connect(), verify + " --rows");
        boolean comparesAll =
                tablesOf(source, copy).stream().map(source.tables::get).allMatch(copy::canCompare);
        softly.assertThat(undamaged.exitCode()).as("%s", undamaged).isEqualTo(comparesAll ? 0 : 1);
        for (String table : tablesOf(source, copy)) {
            Damage damage = damages.get(table);
            copy.restore(table);
            for (int row : damage.missing()) {
                copy.remove(table, row);
            }
            for (int row : damage.different()) {
                copy.change(table, row);
            }
        }
        List<CommandRun> runs = new ArrayList<>(List.of(CommandRun.on(stack.connect(), verify + " --rows --values")));
        if (copy instanceof TableCopy) {
            // Without --rows, the command compares the rows that the keys of the records name.
            runs.add(CommandRun.on(stack.connect(), verify));
        }
        copy.run(runs.get(0).json().findValuesAsText("delete"));
        for (String table : tablesOf(source, copy)) {
            KeyKind key = source.tables.get(table);
            Damage damage = damages.get(table);
            String name = source.schema + "." + table;
            if (!copy.canCompare(key)) {
                softly.assertThat(undamaged.output()).contains(name + " (all of it, because a key of the type");
                continue;
            }
            softly.assertThat(counts(undamaged, name))
                    .as("%s: %s", undamaged.line(), key)
                    .isEqualTo("equal=" + (ROWS - 1));
            for (CommandRun run : runs) {
                softly.assertThat(counts(run, name))
                        .as("%s: %s", run.line(), key)
                        .isEqualTo(damage.counts());
            }
            softly.assertThat(copy.has(table, damage.extra()))
                    .as("the extra row of %s", key)
                    .isFalse();
            softly.assertThat(copy.count(table))
                    .as("the rows of %s", key)
                    .isEqualTo(ROWS - 1 - damage.missing().size());
        }
        softly.assertThat(runs).allMatch(CommandRun::objects);
    }

    private static String counts(CommandRun run, String table) {
        return run.accounts().stream()
                .filter(account -> account.path("table").asText().equals(table))
                .flatMap(AbstractDamagedCopyIT::counts)
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> counts(JsonNode account) {
        return OUTCOMES.stream()
                .filter(outcome -> account.path(outcome).asInt() > 0)
                .map(outcome -> outcome + "=" + account.path(outcome));
    }

    private static List<String> tablesOf(SourceTables source, Copy copy) {
        return source.tables.keySet().stream()
                .filter(table -> copy.takes(source.tables.get(table)))
                .toList();
    }

    static String sinkOf(SourceTables source, Copy copy) {
        return source.schema + "-" + copy.getClass().getSimpleName();
    }

    void awaitRows(Copy copy, String table, int rows) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> copy.count(table) == rows || !failures().isEmpty());
        assertThat(failures()).isEmpty();
    }

    private List<String> failures() {
        return rest().connectors().stream()
                .flatMap(name -> rest().status(name).findValuesAsText("trace").stream())
                .toList();
    }

    private ConnectRest rest() {
        return stack.connect().rest();
    }
}
