package io.effectivelyonce.elasticsearch.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.effectivelyonce.elasticsearch.document.TestOperations;
import io.effectivelyonce.sink.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which operations are sent, which wait, and which are completed without being sent. */
class PendingDocumentsTest {
    private final PendingDocuments documents = new PendingDocuments(VersionPrecedence.FIRST_OF_EQUALS);
    private final PartitionSimulator partitions = new PartitionSimulator(documents, entry -> {});

    @Test
    void ofSeveralOperationsOnADocumentOnlyTheNewestIsSent() {
        assertThat(partitions.send(
                        TestOperations.write("a", 1),
                        TestOperations.write("a", 2),
                        TestOperations.delete("a", 3),
                        TestOperations.write("b", 1)))
                .extracting(PendingDocumentsTest::text)
                .containsExactlyInAnyOrder("delete a 3", "write b 1");
    }

    @Test
    void olderOperationsAreCompletedOnlyWithTheNewest() {
        List<QueuedOperation> sent = partitions.send(TestOperations.write("a", 1), TestOperations.write("a", 2));
        assertThat(partitions.done()).isFalse();
        assertThat(partitions.count(Outcome.APPLIED)).isZero();
        partitions.acknowledge(sent.get(0), Outcome.APPLIED);
        assertThat(partitions.count(Outcome.APPLIED)).isEqualTo(2);
        assertThat(partitions.done()).isTrue();
    }

    @Test
    void anOlderOperationThatArrivedLaterIsStale() {
        partitions.acknowledge(
                partitions
                        .send(TestOperations.write("a", 2), TestOperations.write("a", 1))
                        .get(0),
                Outcome.APPLIED);
        assertThat(partitions.count(Outcome.STALE)).isEqualTo(1);
    }

    @Test
    void operationsOlderThanADuplicateAreStale() {
        partitions.acknowledge(
                partitions
                        .send(TestOperations.write("a", 1), TestOperations.write("a", 2))
                        .get(0),
                Outcome.DUPLICATE);
        assertThat(partitions.count(Outcome.STALE)).isEqualTo(1);
        assertThat(partitions.count(Outcome.APPLIED)).isZero();
    }

    @Test
    void ofEqualVersionsTheFirstIsSentAndTheOtherIsADuplicate() {
        List<QueuedOperation> sent = partitions.send(TestOperations.write("a", 1), TestOperations.write("a", 1));
        assertThat(sent).singleElement().matches(first -> first.record().offset() == 0);
        partitions.acknowledge(sent.get(0), Outcome.APPLIED);
        assertThat(partitions.count(Outcome.DUPLICATE)).isEqualTo(1);
    }

    @Test
    void sendsDeleteAfterWriteOfItsVersion() {
        QueuedOperation write = partitions.send(TestOperations.write("a", 1)).get(0);
        partitions.send(TestOperations.delete("a", 1), TestOperations.write("a", 1));
        partitions.acknowledge(write, Outcome.APPLIED);
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("delete a 1");
    }

    @Test
    void ifEqualVersionsAreWrittenTheLastIsSent() {
        PendingDocuments gte = new PendingDocuments(VersionPrecedence.LAST_OF_EQUALS);
        PartitionSimulator into = new PartitionSimulator(gte, entry -> {});
        List<QueuedOperation> sent = into.send(TestOperations.delete("a", 1), TestOperations.write("a", 1));
        assertThat(sent).extracting(PendingDocumentsTest::text).containsExactly("write a 1");
        into.send(TestOperations.delete("a", 1));
        into.acknowledge(sent.get(0), Outcome.APPLIED);
        assertThat(gte.take(9, 9_999)).extracting(PendingDocumentsTest::text).containsExactly("delete a 1");
    }

    @Test
    void aDocumentIsInOneRequestAtATime() {
        QueuedOperation first = partitions.send(TestOperations.write("a", 1)).get(0);
        assertThat(partitions.send(TestOperations.write("a", 2))).isEmpty();
        partitions.acknowledge(first, Outcome.APPLIED);
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("write a 2");
    }

    @Test
    void ifTheNewestIsInvalidTheNextNewestIsSent() {
        partitions.faulty(partitions
                .send(TestOperations.write("a", 1), TestOperations.write("a", 2), TestOperations.write("a", 3))
                .get(0));
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("write a 2");
    }

    @Test
    void refusesToEndAnOperationTwice() {
        QueuedOperation first = partitions.send(TestOperations.write("a", 1)).get(0);
        documents.reject(first);
        partitions.send(TestOperations.write("a", 2));

        assertThatIllegalStateException().isThrownBy(() -> documents.reject(first));
    }

    @Test
    void anOperationToRetryIsReplacedByANewerOne() {
        QueuedOperation first = partitions.send(TestOperations.write("a", 1)).get(0);
        assertThat(documents.keepInFlightOrPutBack(first)).isTrue();
        partitions.send(TestOperations.delete("a", 2));
        assertThat(documents.keepInFlightOrPutBack(first)).isFalse();
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("delete a 2");
    }

    @Test
    void aDeleteWaitsForAnOlderWriteWithoutAResponse() {
        QueuedOperation write = partitions.send(TestOperations.write("a", 1)).get(0);
        write.setUnacknowledged();
        partitions.send(TestOperations.delete("a", 2));
        assertThat(documents.keepInFlightOrPutBack(write)).isTrue();
        partitions.acknowledge(write, Outcome.APPLIED);
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("delete a 2");
    }

    @Test
    void holdsDeleteBehindUnansweredWrite() {
        QueuedOperation write = partitions.send(TestOperations.write("a", 1)).get(0);
        write.setUnacknowledged();
        partitions.send(TestOperations.write("a", 2));
        assertThat(documents.keepInFlightOrPutBack(write)).isFalse();
        assertThat(partitions.send(TestOperations.delete("a", 3)))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("write a 1");
    }

    @Test
    void passesOnOlderWriteAfterDelete() {
        partitions.acknowledge(partitions.send(TestOperations.delete("a", 3)).get(0), Outcome.APPLIED);

        // Another task may have restored the document with this write, so the delete has to be repeated.
        assertThat(partitions.send(TestOperations.write("a", 2))).hasSize(1);
    }

    @Test
    void aWriteDoesNotWaitForAnOlderOneWithoutAResponse() {
        QueuedOperation write = partitions.send(TestOperations.write("a", 1)).get(0);
        write.setUnacknowledged();
        partitions.send(TestOperations.write("a", 2));
        assertThat(documents.keepInFlightOrPutBack(write)).isFalse();
    }

    @Test
    void sendsOnlyRecordsBeforeFailure() {
        List<QueuedOperation> sent = partitions.send(TestOperations.write("a", 1), TestOperations.write("bad", 1));
        partitions.send(TestOperations.write("a", 2), TestOperations.write("c", 1));
        documents.removeAndStop(sent.get(1));
        partitions.acknowledge(sent.get(0), Outcome.APPLIED);
        assertThat(documents.ready()).isZero();
        partitions.produce(1, TestOperations.write("d", 1));
        partitions.deliver(1, 1);
        assertThat(documents.take(9, 9_999))
                .extracting(PendingDocumentsTest::text)
                .containsExactly("write d 1");
    }

    @Test
    void operationsOfARevokedPartitionAreDropped() {
        QueuedOperation under = partitions.send(TestOperations.write("a", 1)).get(0);
        partitions.send(TestOperations.write("a", 2));
        partitions.revoke(0);
        assertThat(documents.keepInFlightOrPutBack(under)).isFalse();
        assertThat(documents.ready()).isZero();
        assertThat(documents.readyBytes()).isZero();
    }

    @Test
    void aBatchStaysWithinItsLimitsAndIsNeverEmpty() {
        for (String id : List.of("a", "b", "c", "d")) {
            partitions.produce(0, TestOperations.write(id, 1));
        }
        partitions.deliver(0, 4);
        long bytes = TestOperations.write("a", 1).bytes();
        assertThat(documents.readyBytes()).isEqualTo(4 * bytes);
        assertThat(documents.take(9, 3 * bytes - 1)).hasSize(2);
        assertThat(documents.take(1, 3 * bytes - 1)).hasSize(1);
        assertThat(documents.take(9, 1)).hasSize(1);
        assertThat(documents.readyBytes()).isZero();
    }

    private static String text(QueuedOperation open) {
        return TestOperations.text(open.operation());
    }
}
