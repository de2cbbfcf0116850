package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pattern gets a second topic, which validation can't foresee. {@code OffsetUsesTest} has each sink's cases. */
class CollidingTopicsIT extends AbstractCommandIT {
    private static final String COLLISION = "collision: ";

    @BeforeEach
    void mergeTopicsOfPattern() {
        config.remove("topics");
        set(
                "topics.regex=NAME(-.*)?",
                "transforms=merge",
                "transforms.merge.type=org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.merge.regex=([^-]*)-.*",
                "transforms.merge.replacement=$1");
    }

    @Test
    void separatesIdsWithoutDoublingRows() throws Exception {
        jdbcSink();
        pay(1, 2);
        deploy();
        awaitOffset(2);
        connect().stop(name);
        run("status NAME --verbose").hides(COLLISION);

        addTopic("{\"amount\":11}", "{\"amount\":12}", "{\"amount\":13}");
        connect().resume(name);
        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "2", "13");
        run("status NAME").exits(1).prints(COLLISION + "the topics " + name + " and " + name + "-eu");
        run("preview NAME" + WORKERS_JARS).exits(1).prints(COLLISION, "outcome: accepted");

        connect().stop(name);
        config.remove("transforms");
        set("dedupe.consumer=NAME-v2");
        deploy();
        connect().resume(name);
        // The second topic has claimed the id that this record has under the first consumer name.
        pay(3);

        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2", "3", "13");
        run("status NAME --verbose").exits(0).hides(COLLISION);
    }

    @Test
    void refusesSkipAndSeparatesTopics() throws Exception {
        jdbcSink();
        addTopic();
        pay(1, 2);
        deploy();
        awaitOffset(2);
        stack.producer
                .send(new ProducerRecord<>(name + "-eu", "k", "{\"amount\":11}"))
                .get();
        awaitStatus("failed");

        run("status NAME")
                .exits(1)
                .prints("do: follow docs/runbook/topics-and-indices.md")
                .hides("effectively-once skip");
        run("skip NAME" + WORKERS_JARS).exits(1).prints("would lose a new event");

        connect().stop(name);
        set("topics.regex=NAME", "dedupe.consumer=NAME-v2");
        deploy();
        connect().resume(name);
        pay(3);

        awaitOffset(3);
        assertThat(amounts()).containsExactly("1", "2", "3");
    }

    @Test
    void onlyWarnsOfVersionsOfTenants() throws Exception {
        useDatabase("connection.");
        sql("create table NAME (id text primary key, amount int, version bigint)");
        config.remove("transforms");
        set("connector.class=DedupeJdbcSink", "dedupe.mode=none", "insert.mode=upsert", "table.name.format=NAME");
        set("pk.mode=record_key", "pk.fields=id", "version.from=offset", "version.column=version");
        addTopic("{\"amount\":11}");
        send("other", "{\"amount\":1}");
        deploy();
        awaitStatus("idle");

        assertThat(amounts()).containsExactly("1", "11");
        run("status NAME").exits(0).prints(COLLISION, "harmless if their keys never overlap");
        run("status NAME --prometheus").hides("collision");
        run("preview " + configFile() + WORKERS_JARS).exits(0).prints(COLLISION);
    }

    @Test
    void reportsVersionsOnlyInSharedIndex() throws Exception {
        searchSink();
        set("version.from=offset", "index.name.format=${topic}");
        addTopic("{}");

        run("preview " + configFile() + WORKERS_JARS).exits(0).prints(COLLISION, "one index");
        run("status " + configFile()).prints(COLLISION);

        set("transforms.merge.replacement=$0-copy");
        run("preview " + configFile() + WORKERS_JARS).exits(0).hides("collision", "collide");
        set("transforms.merge.type=com.example.Router");
        run("status --verbose " + configFile()).prints(COLLISION + "the topic names that the transforms produce");
        run("status " + configFile()).hides("one index");
    }

    private void addTopic(String... values) throws Exception {
        stack.servers.kafka().createTopic(name + "-eu", 1);
        for (String value : values) {
            stack.producer.send(new ProducerRecord<>(name + "-eu", "k", value)).get();
        }
    }
}
