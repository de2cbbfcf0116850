package io.effectivelyonce.endtoend.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.KafkaScripts;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The three samples that copy tables, with a source and a copy of their own, and a shell for the commands of the guide.
 * Each name that the samples and the guide use gets the name of the test's case.
 */
final class SampleCopy implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(3);
    static final String GUIDE = "guides/change-data-capture.md";

    final Database source;
    final Database copy;
    final PageShell shell;
    /** The configuration of the source, which a test may change before {@link #startSource}. */
    final Map<String, String> options;

    private final Pipeline pipeline;
    private final String name;

    SampleCopy(Pipeline pipeline, PostgresServer server, String name, Path folder) throws IOException {
        this.pipeline = pipeline;
        this.name = name;
        this.source = server.database(name);
        this.copy = server.database(name + "_copy");
        this.options = pipeline.checkout().config(Connector.SOURCE_TABLES);
        options.putAll(Map.of("database.dbname", name, "topic.prefix", name, "slot.name", name));
        options.putAll(
                Map.of("database.port", Integer.toString(server.port()), "database.password", server.password()));
        // verify waits for heartbeats
        options.put("heartbeat.interval.ms", "500");

        ProcessBuilder bash = CommandLineTools.shell(pipeline).directory(folder.toFile());
        Path cli = pipeline.checkout().cliScripts();
        bash.environment().putAll(pipeline.stack().connect().commandEnvironment());
        bash.environment().put("PATH", cli + File.pathSeparator + CommandLineTools.path(pipeline.checkout()));
        bash.environment().putAll(Map.of("PGPORT", Integer.toString(server.port()), "PGPASSWORD", server.password()));
        this.shell = new PageShell(bash);
        shell.paste("cp -R " + KafkaScripts.quoted(pipeline.checkout().configs().toString()) + " .");
        shell.paste("source effectively-once-functions.sh");
    }

    String topic(String table) {
        return name + ".public." + table;
    }

    void list(String... tables) {
        options.put(
                "table.include.list",
                Stream.of(tables).map(table -> "public." + table).collect(Collectors.joining(",")));
    }

    void startSource() {
        pipeline.rest().put(named("source-tables"), options);
    }

    void startSinks(String... tables) {
        String topics = Stream.of(tables).map(this::topic).collect(Collectors.joining(","));
        Map<String, String> toTables =
                Checkout.creatingTables(pipeline.checkout().config(Connector.SINK_TABLES));
        toTables.putAll(Map.of("topics", topics, "connection.url", copy.jdbcUrl()));
        toTables.put("connection.password", options.get("database.password"));
        pipeline.rest().put(named("sink-tables"), toTables);
        Map<String, String> toIndices = pipeline.checkout().config(Connector.SINK_INDICES);
        toIndices.putAll(Map.of("topics", topics, "index.name.format", name + "-${topic.table}"));
        pipeline.rest().put(named("sink-indices"), toIndices);
    }

    /** Replaces the names of the samples' connectors and databases. */
    String named(String commands) {
        return commands.replaceAll("\\b(source-tables|sink-tables|sink-indices)\\b(?!\\.json)", name + "-$1")
                .replace("psql shop", "psql " + source.name())
                .replace("psql business", "psql " + copy.name());
    }

    /** The shell blocks of a section of the manual, with the names of this case. */
    List<String> blocks(String section) throws IOException {
        return PageConfig.blocks(section, "sh").stream().map(this::named).toList();
    }

    /** Waits until a column of a table has the same values in the source, in the copy and in the index. */
    void awaitCopied(String table, String column) throws SQLException {
        awaitCopied(table, column, name + "-" + table);
    }

    void awaitCopied(String table, String column, String index) throws SQLException {
        String query = "select " + column + " from " + table;
        List<String> rows = source.rows(query);
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(copy.rows(query)).as(table).containsExactlyInAnyOrderElementsOf(rows);
            pipeline.search().request("POST", "/" + index + "/_refresh");
            List<String> values = new ArrayList<>();
            pipeline.search()
                    .request("GET", "/" + index + "/_search?size=10000")
                    .findValues("_source")
                    .forEach(document -> values.add(document.path(column).asText()));
            assertThat(values).as(index).containsExactlyInAnyOrderElementsOf(rows);
        });
    }

    /** Runs {@code verify --rows} for both sinks, which must succeed, and returns what it prints. */
    String verify(String... options) throws IOException {
        return shell.paste(named(
                "effectively-once verify sink-tables --rows %1$s; effectively-once verify sink-indices --rows %1$s"
                        .formatted(String.join(" ", options))));
    }

    @Override
    public void close() {
        shell.close();
        pipeline.rest().connectors().stream()
                .filter(connector -> connector.startsWith(name + "-"))
                .forEach(pipeline.rest()::delete);
    }
}
