package io.effectivelyonce.elasticsearch.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.document.TestOperations;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Parallel requests to a model of the server, with responses in any order, lost requests that are processed late or
 * never, operations that are refused temporarily or permanently, and revoked partitions. Each step checks that no
 * document is in two requests, no older operation is sent after a newer one was acknowledged, and no operation is
 * completed twice. At the end, every record has its outcome and every document its highest version. The model may
 * forget deletes at any moment, so only the order of requests protects a deleted document from a write that was already
 * under way.
 */
@Tag("system")
class RandomOrderTest {
    private static final int PARTITIONS = 2;
    private static final String INDEX = TestOperations.key("").index();
    private static final List<String> KEYS = List.of("a", "b", "c", "d");

    @Property(tries = 1000, seed = "22", shrinking = ShrinkingMode.OFF)
    void versionsInAnyOrder(@ForAll long seed) {
        new Run(seed, false).play();
    }

    @Property(tries = 1000, seed = "22", shrinking = ShrinkingMode.OFF)
    void risingVersions(@ForAll long seed) {
        new Run(seed, true).play();
    }

    private static final class Run {
        final Random random;
        final boolean rising;
        final PendingDocuments documents = new PendingDocuments(VersionPrecedence.FIRST_OF_EQUALS);
        final PartitionSimulator partitions = new PartitionSimulator(documents, this::handedOver);
        final ModelServer server = new ModelServer();
        final List<List<QueuedOperation>> bulks = new ArrayList<>();
        final Map<PendingRecord<BulkOperation>, Integer> handedOverAt = new HashMap<>();

        /** Operations that the server always refuses. */
        final Set<BulkOperation> bad = new HashSet<>();

        final Map<String, Integer> produced = new HashMap<>();
        final List<Acknowledged> acknowledged = new ArrayList<>();
        boolean held;
        int now;

        record Acknowledged(BulkOperation op, int at) {}

        Run(long seed, boolean rising) {
            this.random = new Random(seed);
            this.rising = rising;
        }

        void play() {
            for (now = 0; now < 150; now++) {
                step();
            }
            while (!partitions.done()) {
                now++;
                assertThat(now).as("steps until the end").isLessThan(5_000);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    partitions.deliver(partition, Integer.MAX_VALUE);
                }
                take();
                if (!bulks.isEmpty()) {
                    answer(bulks.remove(0));
                }
            }
            server.runLeftovers(op -> true);
            everyDocumentHasItsHighestVersion();
        }

        void handedOver(PendingRecord<BulkOperation> entry) {
            handedOverAt.put(entry, now);
        }

        void step() {
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> {
                    int partition = random.nextInt(PARTITIONS);
                    produce(partition);
                    partitions.deliver(partition, 1 + random.nextInt(3));
                }
                case 3, 4 -> take();
                case 5, 6 -> {
                    if (!bulks.isEmpty()) {
                        answer(bulks.remove(random.nextInt(bulks.size())));
                    }
                }
                case 7 -> {
                    if (!bulks.isEmpty()) {
                        lose(bulks.remove(random.nextInt(bulks.size())));
                    }
                }
                case 8 -> {
                    server.runLeftovers(op -> random.nextBoolean());
                    server.forgetDeletes();
                }
                default -> {
                    if (random.nextInt(5) == 0) {
                        server.runLeftovers(op -> true); // a revocation waits for requests in flight
                        partitions.revoke(random.nextInt(PARTITIONS));
                    }
                }
            }
        }

        /**
         * If versions increase, a key has one partition, as in Kafka. If they come in any order, it may have several.
         */
        void produce(int partition) {
            int key = random.nextInt(KEYS.size() / PARTITIONS) * PARTITIONS + partition;
            String id = KEYS.get(rising ? key : random.nextInt(KEYS.size()));
            boolean deletes = random.nextInt(3) == 0;
            // Half of the deletes have the version of the last change.
            int version =
                    rising ? produced.merge(id, deletes ? random.nextInt(2) : 1, Integer::sum) : random.nextInt(20);
            BulkOperation op = deletes ? TestOperations.delete(id, version) : TestOperations.write(id, version);
            if (random.nextInt(12) == 0) {
                bad.add(op);
            }
            partitions.produce(partition, op);
        }

        void take() {
            int atMost = 1 + random.nextInt(3);
            List<QueuedOperation> bulk =
                    held ? documents.take(INDEX, atMost, Long.MAX_VALUE) : documents.take(atMost, Long.MAX_VALUE);
            if (!bulk.isEmpty()) {
                send(bulk);
            }
            if (held && random.nextInt(3) == 0) {
                documents.resumeIndex(INDEX);
                held = false;
            }
        }

        void send(List<QueuedOperation> bulk) {
            bulks.add(bulk);
            Set<DocumentKey> documentsUnderWay = new HashSet<>();
            for (QueuedOperation open : bulks.stream().flatMap(List::stream).toList()) {
                assertThat(documentsUnderWay.add(open.operation().key()))
                        .as("%s in one bulk only", open)
                        .isTrue();
            }
            bulk.forEach(this::nothingNewerWasAcknowledged);
        }

        void nothingNewerWasAcknowledged(QueuedOperation open) {
            assertThat(acknowledged)
                    .as("acknowledged before %s is sent", open)
                    .noneMatch(newer -> newer.op().key().equals(open.operation().key())
                            && newer.op().version() > open.operation().version()
                            && newer.at() > handedOverAt.get(open.record()));
        }

        void answer(List<QueuedOperation> bulk) {
            List<QueuedOperation> again = new ArrayList<>();
            for (QueuedOperation open : bulk) {
                BulkOperation op = open.operation();
                if (random.nextInt(6) == 0) {
                    again.add(open); // 429
                } else if (bad.contains(op)) {
                    partitions.faulty(open);
                } else {
                    Outcome outcome = server.answer(op);
                    acknowledged.add(new Acknowledged(op, now));
                    partitions.acknowledge(open, outcome);
                }
            }
            sendAgain(again);
        }

        void lose(List<QueuedOperation> bulk) {
            for (QueuedOperation open : bulk) {
                open.setUnacknowledged();
                if (!bad.contains(open.operation()) && random.nextInt(4) > 0) {
                    server.leave(open.operation());
                }
                if (!open.isActive()) {
                    server.runLeftovers(op -> true); // the queue forgets unknown outcomes of revoked partitions
                }
            }
            sendAgain(bulk);
        }

        void sendAgain(List<QueuedOperation> again) {
            if (random.nextInt(4) == 0) { // the index takes no writes
                documents.pauseIndex(INDEX);
                held = true;
                again.forEach(documents::putBack);
                return;
            }
            List<QueuedOperation> kept =
                    again.stream().filter(documents::keepInFlightOrPutBack).toList();
            if (!kept.isEmpty()) {
                send(kept);
            }
        }

        void everyDocumentHasItsHighestVersion() {
            for (String id : KEYS) {
                long highest = partitions.everything().stream()
                        .filter(op -> op.key().id().equals(id) && !bad.contains(op))
                        .mapToLong(BulkOperation::version)
                        .max()
                        .orElse(-1);
                List<BulkOperation> ofHighest = partitions.everything().stream()
                        .filter(op -> op.key().id().equals(id) && !bad.contains(op) && op.version() == highest)
                        .toList();
                assertThat(server.live(id))
                        .as("%s, highest version %s", id, highest)
                        .isEqualTo(ofHighest.stream().anyMatch(BulkOperation::removes) ? -1 : highest);
            }
        }
    }
}
