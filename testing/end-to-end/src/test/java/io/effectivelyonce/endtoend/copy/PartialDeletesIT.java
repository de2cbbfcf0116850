package io.effectivelyonce.endtoend.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes a row under PostgreSQL's default replica identity, for which Debezium fills the other columns with zeros. One
 * source feeds a sink for each option that reads a record's identity. Each sink must delete the right row or fail.
 */
@ExtendWith(SharedPipeline.class)
class PartialDeletesIT {
    private static final String NAME = "partial";
    private static final String COLUMNS =
            " (id int unique, part int unique, shop text, v int, __deleted text, kafka_offset bigint)";
    private static final String BY_PART = "pk.mode=record_value;pk.fields=part;behavior.on.unmatched=ignore";
    private static final String ENVELOPE =
            "transforms=;statements.remove.when.from=value.op;statements.remove.when.in=d;statements.remove.sql=delete from TARGET where ";

    private enum Kind {
        TABLE,
        STATEMENTS,
        INDEX
    }

    /** @param failsAt what the task's error names; empty if the delete must succeed */
    private record Sink(Kind kind, String table, String options, String failsAt) {
        Sink(Kind kind, String options, String failsAt) {
            this(kind, "parts", options, failsAt);
        }
    }

    private static final List<Sink> SINKS = List.of(
            new Sink(Kind.TABLE, BY_PART, "pk.fields reads value.part"),
            new Sink(Kind.TABLE, "full_parts", BY_PART + ";accept.risks=misdirected-deletes", ""),
            new Sink(Kind.TABLE, BY_PART + ";pk.fields=id", ""),
            new Sink(Kind.TABLE, "version.from=value.v", "version.from reads value.v"),
            new Sink(Kind.TABLE, "when.from=value.shop;when.in=north", "when.from reads value.shop"),
            new Sink(
                    Kind.TABLE, "dedupe.mode=table;event.id.from=value.part,value.v", "event.id.from reads value.part"),
            new Sink(
                    Kind.TABLE,
                    "transforms=unwrap,key;transforms.key.type=org.apache.kafka.connect.transforms.ValueToKey;transforms.key.fields=part",
                    "transforms.key.fields reads value.part"),
            new Sink(Kind.STATEMENTS, ENVELOPE + "part = :value.before.part", "statement 'remove' reads"),
            new Sink(Kind.STATEMENTS, ENVELOPE + "id = :value.before.id", ""),
            new Sink(Kind.INDEX, "document.id.from=value.part", "document.id.from reads value.part"),
            new Sink(Kind.INDEX, "document.id.from=value.id", ""),
            new Sink(Kind.INDEX, "routing.from=value.shop", "routing.from reads value.shop"),
            new Sink(Kind.INDEX, "index.name.format=TARGET${value.shop}", "index.name.format reads value.shop"),
            new Sink(Kind.INDEX, "version.from=value.v", "version.from reads value.v"));

    private final Pipeline pipeline;

    PartialDeletesIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @Test
    void deletesRightRowOrFails(@TempDir Path folder) throws Exception {
        try (SampleCopy samples = new SampleCopy(pipeline, pipeline.stack().postgres(), NAME, folder)) {
            samples.source.run(
                    "create table parts (id int primary key, part int not null, shop text not null, v int not null)",
                    "insert into parts values (10, 0, 'north', 1), (12, 2, 'north', 1)",
                    "create table full_parts (like parts including all)",
                    "alter table full_parts replica identity full",
                    "insert into full_parts table parts");
            samples.list("parts", "full_parts");
            samples.startSource();
            for (Sink sink : SINKS) {
                start(sink, samples);
            }
            for (Sink sink : SINKS) {
                awaitParts(sink, samples, "0", "2");
            }

            samples.source.run("delete from parts where part = 2", "delete from full_parts where part = 2");

            for (Sink sink : SINKS) {
                if (sink.failsAt().isEmpty()) {
                    awaitParts(sink, samples, "0");
                } else {
                    await().atMost(SampleCopy.LIMIT)
                            .untilAsserted(() ->
                                    assertThat(status(sink)).contains("FAILED", sink.failsAt(), "misdirected-deletes"));
                    awaitParts(sink, samples, "0", "2");
                }
            }
        } finally {
            await().atMost(SampleCopy.LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> pipeline.stack()
                            .postgres()
                            .database(NAME)
                            .run(
                                    "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = '"
                                            + NAME + "'"));
        }
    }

    private static String target(Sink sink) {
        return NAME + "_" + (char) ('a' + SINKS.indexOf(sink));
    }

    private static String connector(Sink sink) {
        return NAME + "-" + SINKS.indexOf(sink);
    }

    private String status(Sink sink) {
        return pipeline.rest().status(connector(sink)).toString();
    }

    private void start(Sink sink, SampleCopy samples) throws SQLException {
        Map<String, String> config = sink.kind() == Kind.INDEX
                ? pipeline.checkout().config(Connector.SINK_INDICES)
                : Checkout.creatingTables(pipeline.checkout().config(Connector.SINK_TABLES));
        config.keySet()
                .removeIf(option ->
                        option.startsWith("errors.") || option.contains("predicate") || option.endsWith(".negate"));
        config.putAll(Map.of("topics", samples.topic(sink.table()), "tasks.max", "1"));
        config.put("transforms.unwrap.delete.tombstone.handling.mode", "rewrite");
        config.put("transforms.unwrap.replace.null.with.default", "false");
        config.putAll(Map.of("delete.when.from", "value.__deleted", "delete.when.in", "true"));
        if (sink.kind() == Kind.INDEX) {
            config.put("index.name.format", target(sink));
        } else {
            samples.copy.run("create table " + target(sink) + COLUMNS);
            config.putAll(Map.of(
                    "connection.url",
                    samples.copy.jdbcUrl(),
                    "table.name.format",
                    target(sink),
                    "dedupe.consumer",
                    target(sink)));
        }
        if (sink.kind() == Kind.STATEMENTS) {
            config.keySet()
                    .removeIf(option ->
                            option.matches("(transforms|insert|pk|delete|auto|session|version|guard|table)\\..*"));
            config.putAll(Map.of(
                    "statements", "remove", "behavior.on.unmatched", "ignore", "accept.risks", "untyped-records"));
            samples.copy.run("insert into " + target(sink) + " values (10, 0), (12, 2)");
        }
        for (String option : sink.options().replace("TARGET", target(sink)).split(";", -1)) {
            config.put(option.split("=", 2)[0], option.split("=", 2)[1]);
        }
        pipeline.rest().put(connector(sink), config);
    }

    private void awaitParts(Sink sink, SampleCopy samples, String... parts) {
        await().atMost(SampleCopy.LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(parts(sink, samples))
                        .as(() -> sink + ": " + status(sink))
                        .containsExactlyInAnyOrder(parts));
    }

    private List<String> parts(Sink sink, SampleCopy samples) throws SQLException, IOException {
        if (sink.kind() != Kind.INDEX) {
            return samples.copy.rows("select part from " + target(sink));
        }
        pipeline.search().request("POST", "/" + target(sink) + "*/_refresh");
        List<String> parts = new ArrayList<>();
        pipeline.search()
                .request("GET", "/" + target(sink) + "*/_search")
                .findValues("_source")
                .forEach(document -> parts.add(document.path("part").asText()));
        return parts;
    }
}
