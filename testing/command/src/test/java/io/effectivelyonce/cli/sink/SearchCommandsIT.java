package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.verify.AbstractVerifyIT;
import io.effectivelyonce.localstack.LocalStack;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SearchCommandsIT extends AbstractVerifyIT {
    @Test
    @Tag("slow")
    void movesIndexWithVersions() throws Exception {
        searchSink();
        send("a", "{\"v\":5,\"title\":\"old\"}");
        send("a", "{\"v\":7,\"title\":\"new\"}");
        deploy();
        awaitStatus("idle");
        assertThat(run("preview NAME --json")
                        .exits(0)
                        .json()
                        .at("/effects/0/body")
                        .asText())
                .isEqualTo(get(name + "/_source/a"));
        String move = "move-index NAME --from NAME --to NAME-2";
        run(move).exits(0);
        assertThat(get(name + "-2")).contains("index_not_found");

        run(move + "x --remove-old --execute --changes "
                        + stack.file("{\"mappings\":{\"properties\":{\"title\":{\"type\":\"long\"}}}}"))
                .exits(3)
                .prints("0 of 1 documents");
        run(move + " --execute").exits(0).prints("copied: 1");
        send("b", "{\"v\":1}");
        awaitStatus("idle");

        assertThat(trace("--key a --key b")).containsExactly("superseded", "applied", "applied");
        assertThat(get(name + "/_doc/b")).contains("\"found\":false");
        run(move + " --remove-old --execute").exits(0);
        run(move + " --remove-old --execute").exits(0).prints("Nothing is left");
        assertThat(get(name + "/_doc/a")).contains(name + "-2", "\"_version\":7");

        set("version.from=offset", "index.name.format=NAME-deleted", "index.create=true");
        deploy();
        send("c", "{}");
        send("c", null);
        awaitStatus("idle");
        assertThat(trace("--key c")).containsExactly("superseded", "applied");
        run("trace NAME --key c").prints("effectively-once-deletes/_doc/");
        run("reapply NAME --record NAME:0:3 --execute");
        assertThat(get(name + "-deleted/_doc/c")).contains("\"found\":false");
    }

    @Test
    @Tag("slow")
    void anIndexThatDoesNotStoreAllFieldsIsNotCopied() throws Exception {
        searchSink();
        send("a", "{\"v\":1,\"title\":\"first\"}");
        deploy();
        awaitStatus("idle");
        run("move-index NAME --from NAME --to NAME-2 --execute --changes "
                        + stack.file("{\"mappings\":{\"_source\":{\"excludes\":[\"title\"]}}}"))
                .exits(0);

        run("move-index NAME --from NAME-2 --to NAME-3 --execute").exits(1).prints("a copy would lack fields");
        assertThat(get(name + "-3")).contains("index_not_found");
    }

    @Test
    void anIndexIsKeptWhileAnythingElseWritesIt() throws Exception {
        searchSink();
        send("a", "{\"v\":1}");
        deploy();
        awaitOffset(1);
        String other = name + "-other";
        Map<String, String> second = new HashMap<>(config);
        second.putAll(Map.of("name", other, "index.name.format", "${topic}"));
        connect().put(other, second);
        String move = "move-index NAME --from NAME --to NAME-2 --execute";
        run(move).exits(1).prints(other + " may also write");
        second.putAll(Map.of(
                "topics", "tables.public.lines",
                "index.name.format", "${topic.table}",
                "transforms", "unwrap",
                "transforms.unwrap.type", "io.debezium.transforms.ExtractNewRecordState",
                "transforms.unwrap.route.by.field", "index"));
        connect().put(other, second);
        run(move).exits(1).prints(other + " may also write");
        second.remove("transforms.unwrap.route.by.field");
        connect().put(other, second);

        run(move).exits(0);
        connect().delete(other);
        run(move + " --changes " + stack.file("{\"mappings\":{\"dynamic\":false}}"))
                .exits(1)
                .prints("not with these --changes");
        HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create(stack.servers.elasticsearch().url() + "/" + name + "/_doc/b"))
                                .header("Content-Type", "application/json")
                                .PUT(HttpRequest.BodyPublishers.ofString("{}"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());

        run(move + " --remove-old").exits(1).prints("has written to it since the copy");
        assertThat(get(name + "/_doc/b")).contains("\"found\":true");
    }

    @Test
    @Tag("slow")
    void copiesIndexWithoutReindexModule() throws Exception {
        try (LocalStack newest = LocalStack.in(
                        Files.createTempDirectory(SecuredStack.ROOT.resolve("testing/command/target"), "stack"))
                .elasticsearch()
                .start()) {
            searchSink();
            set("connection.url=" + newest.elasticsearch().url());
            for (int i = 0; i < 450; i++) {
                send("d" + i, "{\"v\":7,\"price\":1.50}");
            }
            deploy();
            awaitOffset(450);

            run("move-index NAME --from NAME --to NAME-2 --remove-old --execute")
                    .exits(0)
                    .prints("copied: 450");

            run("trace NAME --key d449").prints("applied", name + "-2 has version 7");
        }
    }

    @Test
    void correctsEventThatWasPublishedTwice() throws Exception {
        searchSink();
        useQueue();
        inIndex("PUT", "", "{\"mappings\":{\"properties\":{\"price\":{\"type\":\"long\"}}}}");
        for (String key : List.of("a", "b", "a", "b")) {
            send(key, "{\"v\":1,\"price\":\"low\"}");
        }
        deploy();
        awaitOffset(4);
        String correct = "dead-letters redrive NAME --execute --value-file " + stack.file("{\"v\":1,\"price\":5}");
        run(correct + " --all").exits(2).prints("use --record");

        run(correct + " --record NAME:0:0").exits(0);
        run("verify NAME").exits(0);
        run(correct + " --key b").exits(0);
        run("dead-letters list NAME").exits(0);
        assertThat(trace("--key a --key b")).containsOnly("applied");

        inIndex("PUT", "/_doc/a?version=1&version_type=external_gte", "{\"v\":1,\"price\":6}");
        assertThat(trace("--key a")).containsExactly("conflicting", "conflicting");
    }

    @Test
    void repairsRestoredIndexAsAdvised() throws Exception {
        searchSink();
        set("delete.when.from=value.type", "delete.when.in=Deleted", "accept.risks=untyped-records");
        send("changed", "{\"v\":1}");
        send("deleted", "{\"v\":1}");
        send("late", "{\"v\":2,\"type\":\"Deleted\"}");
        deploy();
        awaitOffset(3);
        inIndex("PUT", "/_block/write", "");
        cloneIndex("", "-backup");
        inIndex("PUT", "/_settings", "{\"index.blocks.write\":false}");
        send("changed", "{\"v\":2}");
        send("deleted", "{\"v\":2,\"type\":\"Deleted\"}");
        send("late", "{\"v\":1}");
        send("added", "{\"v\":1}");
        awaitOffset(7);
        inIndex("DELETE", "", "");
        cloneIndex("-backup", "");
        inIndex("PUT", "/_settings", "{\"index.blocks.write\":false}");

        List<String> advice = run("verify NAME --json").exits(1).json().findValuesAsText("do");
        assertThat(advice).containsOnly("effectively-once replay " + name + " --from beginning");

        String replay = advice.get(0).replace("effectively-once ", "") + " --execute";
        run(replay).exits(0);
        awaitOffset(7);

        assertThat(get(name + "/_source/changed")).isEqualTo("{\"v\":2}");
        assertThat(get(name + "/_source/added")).isEqualTo("{\"v\":1}");
        assertThat(get(name + "/_doc/deleted")).contains("\"found\":false");
        assertThat(get(name + "/_doc/late")).contains("\"found\":false");
        run("verify NAME --acknowledge NAME:0:5").exits(0);
    }

    @Test
    @Tag("system")
    void advisesTimeLimitForReadOnlyIndex() throws Exception {
        searchSink();
        set(
                "index.name.format=NAME-${value.day}",
                "batch.size=2",
                "max.buffered.records=10",
                "consumer.override.max.poll.records=2");
        inIndex("PUT", "-monday", "{\"settings\":{\"index.blocks.write\":true}}");
        send("first", "{\"v\":1,\"day\":\"tuesday\"}");
        for (int late = 0; late < 20; late++) {
            send("late" + late, "{\"v\":1,\"day\":\"monday\"}");
        }
        send("last", "{\"v\":1,\"day\":\"tuesday\"}");
        deploy();
        awaitStatus("stuck", "set unavailable.index.timeout.ms");
        assertThat(get(name + "-tuesday/_doc/last")).doesNotContain("\"found\":true");

        inIndex("POST", "-monday/_close", "");
        awaitCommand()
                .untilAsserted(() -> run("status NAME")
                        .prints("the index of record " + name + ":0:", "is closed")
                        .hides("monday", "unavailable.index.timeout.ms"));
        inIndex("POST", "-monday/_open", "");

        set("unavailable.index.timeout.ms=1000");
        useQueue();
        deploy();

        awaitStatus("idle", "open dead letters: 20");
        assertThat(get(name + "-tuesday/_doc/last")).contains("\"found\":true");
    }

    @Test
    void blamesOnlyWriteIndexOfAlias() throws Exception {
        searchSink();
        config.keySet().removeAll(List.of("version.from", "behavior.on.null.values"));
        set("write.method=create", "accept.risks=rollover-duplicates");
        String alias = "{\"aliases\":{\"" + name + "\":{\"is_write_index\":%s}},\"settings\":{\"blocks.%s\":true}}";
        inIndex("PUT", "-written", alias.formatted(true, "write"));
        inIndex("PUT", "-restored", alias.formatted(false, "read_only_allow_delete"));
        send("a", "{}");
        deploy();

        awaitStatus("stuck", "the index " + name);

        run("status NAME").prints("is read-only").hides("read_only_allow_delete");
    }

    /** Like a snapshot, a clone has the documents and their versions, but has forgotten the deletes. */
    private void cloneIndex(String fromSuffix, String toSuffix) throws Exception {
        inIndex("POST", fromSuffix + "/_clone/" + name + toSuffix + "?wait_for_active_shards=1", "");
    }
}
