package io.effectivelyonce.elasticsearch.integration.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.ElasticsearchInspector;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.crashes.AnswerInterceptor;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An older event doesn't restore a document whose delete the server has forgotten. */
class DeletedDocumentsIT {
    private static final Map<String, String> WITHOUT_DELETES = Map.of("behavior.on.null.values", "ignore");

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords topic = SinkRecords.newTopic();
    private final String index = topic.name();

    @Test
    void removesDocumentThatAnotherTaskDeletesBeforeTheWrite() throws IOException {
        write(Map.of(), topic.product("other", 1));
        Runnable otherTask = () -> {
            write(Map.of(), topic.tombstone("p1", 9L));
            server.forgetDeletes(index);
        };

        try (AnswerInterceptor afterLookUp = new AnswerInterceptor(server.url(), "\"found\":false", otherTask);
                SinkTaskHarness task = TestConfigs.start(afterLookUp.url(), Map.of())) {
            task.write(topic.product("p1", 8));

            assertThat(afterLookUp.found()).isTrue();
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(server.count(index)).isEqualTo(1);
    }

    @Test
    void repeatsDeleteInRestoredIndex() {
        Map<String, String> routed = Map.of("routing.from", "key");
        write(routed, topic.product("p1", 5));
        cloneIndex(index, index + "-restored");
        write(routed, topic.tombstone("p1", 9L));
        server.ask("DELETE", "/" + index, "");
        server.ask("PUT", "/" + index + "-restored/_alias/" + index, "").required("acknowledged");
        assertThat(server.count(index)).isEqualTo(1);

        write(routed, topic.product("p1", 6));

        assertThat(server.count(index)).isZero();
    }

    @Test
    void keepsDeleteInCopyFromOriginal() {
        String copy = index + "-copy";
        write(Map.of(), topic.product("p1", 5));
        cloneIndex(index, copy);

        write(into(copy), topic.tombstone("p1", 9L));
        server.forgetDeletes(copy);
        write(into(copy), topic.product("p1", 6));
        write(Map.of(), topic.product("p1", 6));

        assertThat(server.count(copy)).isZero();
        assertThat(server.count(index)).isEqualTo(1);
        assertThat(server.versionOf(index, "p1")).isEqualTo(6);
    }

    @Test
    void keepsAllEarlierDeletesInCopyOfCopy() {
        write(Map.of(), topic.tombstone("p1", 9L), topic.tombstone("p2", 3L));
        cloneIndex(index, index + "-2");
        write(into(index + "-2"), topic.tombstone("p2", 9L));
        server.ask("DELETE", "/" + index, "");
        cloneIndex(index + "-2", index);
        server.forgetDeletes(index);

        write(Map.of(), topic.product("p1", 6), topic.product("p2", 6), topic.tombstone("p3", 9L));
        write(into(index + "-2"), topic.product("p3", 6));

        assertThat(server.count(index)).isZero();
        assertThat(server.count(index + "-2")).isEqualTo(1);
    }

    @Test
    void startsNewIndexWithoutEntries() {
        write(Map.of(), topic.tombstone("p1", 9L));
        server.ask("DELETE", "/" + index, "");

        write(Map.of(), topic.product("p1", 1));

        assertThat(server.versionOf(index, "p1")).isEqualTo(1);
    }

    @Test
    void stopsSinkWithoutDeletesInIndexThatServerCreated() {
        write(Map.of("index.create", "false"), topic.tombstone("p1", 9L));
        server.forgetDeletes(index);

        write(WITHOUT_DELETES, topic.product("p1", 8), topic.product("p2", 8));

        assertThat(server.count(index)).isEqualTo(1);
    }

    @Test
    void readsNoEntriesForIndexWithoutDeletes() throws IOException {
        try (AnswerInterceptor lookUp = new AnswerInterceptor(server.url(), "\"docs\"", () -> {});
                SinkTaskHarness task = TestConfigs.start(lookUp.url(), WITHOUT_DELETES)) {
            task.write(topic.product("p1", 1));

            assertThat(lookUp.found()).isFalse();
        }
    }

    @Test
    void writesEqualVersionAfterDeleteOnlyIfConfigured() {
        write(Map.of(), topic.tombstone("p1", 9L));
        server.forgetDeletes(index);

        write(Map.of(), topic.product("p1", 9));
        assertThat(server.count(index)).isZero();

        write(Map.of("version.type", "external_gte"), topic.product("p1", 9));
        write(Map.of("version.type", "external_gte"), topic.product("p1", 8));
        assertThat(server.versionOf(index, "p1")).isEqualTo(9);
    }

    @ParameterizedTest
    @CsvSource({"hard, 0", "soft, 2"})
    void appliesDeleteWithVersionOfLastUpdate(String deleteMode, int remaining) {
        Map<String, String> options = Map.of("delete.mode", deleteMode);
        SinkRecord update = topic.product("p1", 5);
        write(options, update);
        SinkRecord[] deletes = {topic.tombstone("p1", 5L), topic.product("p2", 5), topic.tombstone("p2", 5L)};
        assertThat(findings(options, deletes[0])).containsExactly(Finding.ABSENT);

        write(options, deletes);
        server.forgetDeletes(index);
        write(options, topic.product("p1", 5));

        assertThat(server.count(index)).isEqualTo(remaining);
        assertThat(server.nameOf(index, "p1") + server.nameOf(index, "p2")).isEmpty();
        assertThat(findings(options, update)).containsExactly(Finding.SUPERSEDED);
    }

    @Test
    void keepsSoftDeleteWhenDuplicateOverwritesEqualVersion() {
        // In this index, every conflict is resolved by overwriting the document.
        server.ask("PUT", "/" + index, """
                        {"settings":{"index.routing_partition_size":2,"index.number_of_shards":3},
                         "mappings":{"_routing":{"required":true}}}""").required("acknowledged");
        Map<String, String> options = Map.of("delete.mode", "soft", "routing.from", "key");
        write(options, topic.product("p1", 5), topic.product("p2", 5));
        write(options, topic.tombstone("p1", 5L));

        try (SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            task.write(topic.product("p1", 5), topic.product("p2", 5));

            assertThat(task.count(Outcome.STALE)).isOne();
            assertThat(task.count(Outcome.DUPLICATE)).isOne();
        }
        assertThat(server.ask("GET", "/" + index + "/_source/p1?routing=p1", "").toString())
                .isEqualTo("{\"deleted\":true}");
    }

    @ParameterizedTest
    @CsvSource({"hard, 502", "hard, 504", "soft, 502", "soft, 504"})
    void keepsDeleteWhenUpdateOfItsVersionIsRetried(String deleteMode, int status) throws IOException {
        Map<String, String> options = Map.of("delete.mode", deleteMode);
        Runnable delete = () -> write(options, topic.tombstone("p1", 5L));

        try (AnswerInterceptor gateway =
                        new AnswerInterceptor(server.url(), "\"items\"", delete, OptionalInt.of(status));
                SinkTaskHarness task = TestConfigs.start(gateway.url(), options)) {
            task.write(topic.product("p1", 5));
            assertThat(task.count(Outcome.STALE)).isOne();
        }

        assertThat(server.nameOf(index, "p1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hard, 502", "hard, 504", "soft, 502", "soft, 504"})
    void appliesDeleteThatWaitsForUpdateOfItsVersion(String deleteMode, int status) throws IOException {
        CompletableFuture<Void> deleteIsQueued = new CompletableFuture<>();

        try (AnswerInterceptor gateway =
                        new AnswerInterceptor(server.url(), "\"items\"", deleteIsQueued::join, OptionalInt.of(status));
                SinkTaskHarness task = TestConfigs.start(gateway.url(), Map.of("delete.mode", deleteMode))) {
            task.put(topic.product("p1", 5));
            Waiting.await().until(gateway::found);
            task.put(topic.tombstone("p1", 5L));
            deleteIsQueued.complete(null);
            task.awaitOutcomes();
        }

        assertThat(server.nameOf(index, "p1")).isEmpty();
    }

    @Test
    void keepsSoftDeleteThatCannotBeReadAtFirst() throws IOException {
        Map<String, String> options = Map.of("delete.mode", "soft");
        write(options, topic.tombstone("p1", 5L));
        Runnable close = () -> server.ask("POST", "/" + index + "/_close", "");
        Runnable open = () -> server.ask("POST", "/" + index + "/_open?wait_for_active_shards=1", "");

        try (AnswerInterceptor gateway = new AnswerInterceptor(server.url(), "\"items\"", close, OptionalInt.of(504));
                AnswerInterceptor afterRead = new AnswerInterceptor(gateway.url(), "\"docs\"", open);
                SinkTaskHarness task = TestConfigs.start(afterRead.url(), options)) {
            task.write(topic.product("p1", 5));
            assertThat(server.nameOf(index, "p1")).isEmpty();
            assertThat(task.count(Outcome.STALE)).isOne();
        }
    }

    @Test
    void recognisesSoftDeleteWithFieldOfPipeline() throws IOException {
        // The test server has no ingest processors, so this is the result of a default pipeline that adds a field.
        server.ask(
                        "PUT",
                        "/" + index + "/_doc/p1?version=5&version_type=external",
                        "{\"deleted\":true,\"indexedAt\":\"2026-11-30\"}")
                .required("result");
        Map<String, String> options = Map.of("delete.mode", "soft");

        try (AnswerInterceptor gateway =
                        new AnswerInterceptor(server.url(), "\"items\"", () -> {}, OptionalInt.of(504));
                SinkTaskHarness task = TestConfigs.start(gateway.url(), options)) {
            task.write(topic.product("p1", 5), topic.product("p2", 5, Map.of("name", "kept", "deleted", true)));
        }

        assertThat(server.nameOf(index, "p1")).isEmpty();
        assertThat(server.nameOf(index, "p2")).isEqualTo("kept");
    }

    @Test
    void countsOnlySecondSoftDeleteOfVersionAsDuplicate() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("delete.mode", "soft"))) {
            task.write(topic.product("p1", 1));
            task.write(topic.tombstone("p1", 1L));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);

            task.write(topic.tombstone("p1", 1L), topic.tombstone("p2", 1L));
            task.write(topic.tombstone("p1", 2L));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
            assertThat(task.count(Outcome.DUPLICATE)).isOne();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.versionOf(index, "p1")).isEqualTo(2);
    }

    @Test
    void countsSecondDeleteAsDuplicateAndRejectsReusedVersion() {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.product("p1", 1));
            task.write(topic.tombstone("p1", 1L));
            task.write(topic.tombstone("p1", 1L));
            task.write(topic.product("p1", 1));
            task.write(topic.product("p1", 1, Map.of("name", "created again")));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(task.count(Outcome.DUPLICATE)).isOne();
            assertThat(task.count(Outcome.STALE)).isOne();
            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("offset 4", "a higher version"));
        }
        assertThat(server.count(index)).isZero();
    }

    private static List<Finding> findings(Map<String, String> options, SinkRecord record) {
        try (SinkInspector<?> inspector =
                new ElasticsearchInspector.Provider().inspect(TestConfigs.products(server.url(), options))) {
            return inspector.lookUp(List.of(record)).stream()
                    .map(Evidence::finding)
                    .toList();
        }
    }

    @Test
    void writesIdAgainAfterNamedEntryIsRemoved() {
        SinkRecord again = topic.product("ada@example.com", 1);
        write(Map.of(), topic.tombstone("ada@example.com", 9L));
        String entry;
        try (SinkInspector<?> inspector =
                new ElasticsearchInspector.Provider().inspect(TestConfigs.products(server.url(), Map.of()))) {
            entry = inspector.lookUp(List.of(again)).get(0).reason().replaceFirst(".* the entry (\\S+) .*", "/$1");
        }
        assertThat(server.text(entry)).contains("\"_version\":9").doesNotContain("ada");

        server.ask("DELETE", entry, "");
        server.forgetDeletes(index);
        assertThat(TestConfigs.findings(server.url(), again)).containsExactly(Finding.ABSENT);
        write(Map.of(), again);

        assertThat(server.count(index)).isEqualTo(1);
    }

    @Test
    void getsEntriesOfEarlierDeletesByReplay() {
        SinkRecord written = topic.product("p1", 5);
        SinkRecord deleted = topic.tombstone("p1", 9L);
        write(Map.of("accept.risks", "restored-documents"), written, deleted);
        assertThat(TestConfigs.findings(server.url(), written)).containsExactly(Finding.ABSENT_OR_DELETED);

        write(Map.of(), written, deleted);
        server.forgetDeletes(index);
        write(Map.of(), topic.product("p1", 8));

        assertThat(server.count(index)).isZero();
    }

    @Test
    void failsIfEntriesAreLost() {
        String message;
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(topic.tombstone("p1", 9L));
            server.ask("DELETE", "/" + DeleteEntries.INDEX, "");
            server.forgetDeletes(index);
            message = task.awaitFailureAt(topic.product("p1", 8)).getMessage();
        }
        try (SinkTaskHarness restarted = TestConfigs.start(server.url(), WITHOUT_DELETES)) {
            assertThat(restarted.awaitFailureAt(topic.product("p1", 8))).hasMessageContaining("has lost the deletes");
        }
        assertThat(server.count(index)).isZero();

        server.ask("PUT", message.replaceFirst("(?s).*\nPUT (\\S+) .*", "$1"), "{}");
        write(Map.of(), topic.tombstone("p1", 9L));
        server.forgetDeletes(index);
        write(Map.of(), topic.product("p1", 8), topic.product("p2", 1));

        assertThat(server.count(index)).isOne();
    }

    private static void cloneIndex(String from, String to) {
        server.ask("PUT", "/" + from + "/_block/write", "");
        server.ask(
                        "POST",
                        "/" + from + "/_clone/" + to + "?wait_for_active_shards=1",
                        "{\"settings\":{\"index.blocks.write\":null}}")
                .required("acknowledged");
        server.ask("PUT", "/" + from + "/_settings", "{\"index.blocks.write\":null}");
    }

    private static Map<String, String> into(String otherIndex) {
        return Map.of("index.name.format", otherIndex);
    }

    private static void write(Map<String, String> options, SinkRecord... records) {
        try (SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            task.write(records);
            assertThat(task.deadLetters()).isEmpty();
        }
    }
}
