package io.effectivelyonce.elasticsearch.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.elasticsearch.bulk.BulkResponse.Item;
import io.effectivelyonce.elasticsearch.client.FakeClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.TestOperations;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.UnavailableException;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Several tasks send the changes of one document in any order, and crash between any two requests. The model of the
 * server forgets its deletes at random. In the end, the change with the highest version decides about the document, and
 * a delete wins a tie.
 */
@Tag("system")
class DeleteGuardTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SENTINEL = "{\"found\":true,\"_version\":1}";
    private static final int TASKS = 3;
    private static final int MAX_VERSIONS = 4;

    @Property(tries = 1000, seed = "22", shrinking = ShrinkingMode.OFF)
    void keepsNewestChangeWhileServerForgetsDeletes(@ForAll long seed) throws InterruptedException {
        new Run(new Random(seed)).play();
    }

    private enum Step {
        CHECK,
        SEND,
        CHECK_AGAIN
    }

    private static final class Run {
        final Random random;
        final List<Task> tasks = new ArrayList<>();
        final Map<String, Long> entries = new HashMap<>();
        final IndexRegistry indices = new IndexRegistry(this::answer, TestConfigs.CONFIG.indexRules(), "login", true);
        final DeleteGuard guard =
                new DeleteGuard(indices, new DeleteEntryClient(this::answer, "login"), VersionType.EXTERNAL, true);

        /** The last operation that the server has applied, unless that was a delete which it has forgotten. */
        Optional<BulkOperation> stored = Optional.empty();

        Run(Random random) {
            this.random = random;
        }

        void play() throws InterruptedException {
            indices.ensureReady("products", List.of());
            List<BulkOperation> changes = new ArrayList<>();
            // Each late change repairs the document, so a mistake shows most often among few changes.
            int versions = 2 + random.nextInt(MAX_VERSIONS - 1);
            for (int version = 1; version <= versions; version++) {
                changes.add(
                        random.nextBoolean()
                                ? TestOperations.delete("a", version)
                                : TestOperations.write("a", version));
            }
            if (random.nextInt(3) == 0) {
                changes.add(TestOperations.delete("a", versions));
            }
            BulkOperation newest = changes.get(changes.size() - 1);
            changes.addAll(
                    changes.stream().filter(change -> random.nextInt(4) == 0).toList());
            Collections.shuffle(changes, random);
            IntStream.range(0, TASKS).forEach(task -> tasks.add(new Task()));
            changes.forEach(
                    change -> tasks.get(random.nextInt(TASKS)).uncommitted.add(change));

            while (tasks.stream().anyMatch(task -> !task.uncommitted.isEmpty())) {
                letAnyTaskGoOn();
            }

            assertThat(stored.filter(operation -> !operation.removes()).map(BulkOperation::version))
                    .isEqualTo(newest.removes() ? Optional.empty() : Optional.of(newest.version()));
        }

        void letAnyTaskGoOn() throws InterruptedException {
            if (random.nextInt(3) == 0) {
                stored = stored.filter(operation -> !operation.removes());
            }
            Task task = tasks.get(random.nextInt(TASKS));
            if (!task.isInRequest && !task.uncommitted.isEmpty()) {
                task.isInRequest = true;
                task.goOn();
                task.isInRequest = false;
            }
        }

        NodeResponse answer(String method, String path, String body) throws InterruptedException {
            if (method.equals("GET")) {
                return FakeClusterClient.response(200, """
                        {"products":{"mappings":{"_meta":{"effectively-once":
                         {"version.from":"header.version","lives":["first"],"index":"products",
                          "deletes":"since-creation","sentinel":"s"}}}}}""");
            }
            for (int steps = random.nextInt(4); steps > 0; steps--) {
                letAnyTaskGoOn();
            }
            if (random.nextInt(10) == 0) {
                return FakeClusterClient.noResponse();
            }
            try {
                String json = path.contains("_mget")
                        ? read(JSON.readTree(body))
                        : store(JSON.readTree(body).get("index"));
                return random.nextInt(10) == 0 ? FakeClusterClient.noResponse() : FakeClusterClient.response(200, json);
            } catch (JsonProcessingException e) {
                throw new AssertionError(e);
            }
        }

        String read(JsonNode request) {
            Long version = entries.get(request.at("/ids/0").asText());
            return version == null
                    ? "{\"docs\":[{\"found\":false}," + SENTINEL + "]}"
                    : "{\"docs\":[{\"found\":true,\"_version\":" + version + "}," + SENTINEL + "]}";
        }

        String store(JsonNode action) {
            long version = action.get("version").asLong();
            return entries.merge(action.get("_id").asText(), version, Math::max) == version
                    ? "{\"items\":[{\"index\":{\"status\":201}}]}"
                    : "{\"items\":[{\"index\":{\"error\":{\"type\":\"version_conflict_engine_exception\"}}}]}";
        }

        Item apply(BulkOperation operation) {
            if (stored.isPresent() && stored.get().version() >= operation.version() + (operation.winsTie() ? 1 : 0)) {
                return new Item(
                        409,
                        "version_conflict_engine_exception",
                        "current version [" + stored.get().version() + "]");
            }
            boolean existed = stored.filter(last -> !last.removes()).isPresent();
            stored = Optional.of(operation);
            return new Item(existed ? 200 : operation.removes() ? 404 : 201, "", "");
        }

        final class Task {
            final List<BulkOperation> uncommitted = new ArrayList<>();
            boolean isInRequest;
            Step next = Step.CHECK;
            List<QueuedOperation> request = List.of();
            ItemResults results;

            void goOn() throws InterruptedException {
                try {
                    next = random.nextInt(8) == 0 ? crash() : take(next);
                } catch (UnavailableException e) {
                    next = crash();
                }
            }

            Step crash() {
                request = List.of();
                return Step.CHECK;
            }

            Step take(Step step) throws UnavailableException, InterruptedException {
                return switch (step) {
                    case CHECK -> {
                        request = request.isEmpty() ? ItemResultsTest.queued(uncommitted.get(0)) : request;
                        guard.beforeSending(request);
                        yield Step.SEND;
                    }
                    case SEND -> {
                        results = new ItemResults(
                                request, List.of(apply(request.get(0).toSend())));
                        yield Step.CHECK_AGAIN;
                    }
                    case CHECK_AGAIN -> {
                        request = guard.afterSending(results);
                        if (request.isEmpty()) {
                            uncommitted.remove(0);
                        }
                        yield Step.CHECK;
                    }
                };
            }
        }
    }
}
