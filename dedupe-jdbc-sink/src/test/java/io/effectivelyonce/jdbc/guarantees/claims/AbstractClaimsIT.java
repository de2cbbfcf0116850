package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event is applied once for each consumer. */
public abstract class AbstractClaimsIT extends SuitePart {
    protected AbstractClaimsIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void aDuplicateIdInOneBatchIsAppliedOnce() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payment(0, id(1), 5), payment(1, id(1), 5), payment(2, id(2), 2), payment(3, id(1), 5));
            assertThat(balance()).isEqualTo("7");
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(2);
            assertThat(db.count("processed_events")).isEqualTo(2);
        }
    }

    /** After a first transaction without duplicates, the next ones use the optimistic claim. */
    @Test
    void aDuplicateIdInAnOptimisticClaimIsAppliedOnce() {
        // so that no key of the business tables prevents a duplicate
        try (SinkTaskHarness task = server.payments()
                .set("statements", "balance")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .start()) {
            task.write(payment(0, id(0), 1));
            task.write(payment(1, id(1), 5), payment(2, id(1), 5), payment(3, id(2), 2));
            assertThat(balance()).isEqualTo("8");
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThat(db.count("processed_events")).isEqualTo(3);
        }
    }

    @Test
    void aDuplicateIdInALaterBatchIsAppliedOnce() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payment(0, id(1), 5), payment(1, id(2), 2));
            task.write(payment(2, id(2), 2), payment(3, id(3), 1));
            assertThat(balance()).isEqualTo("8");
            assertThat(task.count(Outcome.DUPLICATE)).isOne();
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.committable()).isEqualTo(4);
        }
    }

    /** The second name needs several rows of the offsets table. */
    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void stopsCopyThatKeepsConsumerName(int repeats) {
        String first = "Zoë's (1) ".repeat(repeats).strip();
        JdbcSinkProperties original = server.payments().set("name", first).set("dedupe.consumer", "shop");
        JdbcSinkProperties copy = server.counting().set("name", "copy").set("dedupe.consumer", "shop");
        writeAlone(original, payment(0, id(1), 5));

        for (int start = 0; start < 2; start++) {
            try (SinkTaskHarness task = copy.start()) {
                assertThat(task.awaitFailureAt(payment(1, id(2), 2)))
                        .hasMessageContainingAll("its own dedupe.consumer", "previous.name=" + first);
            }
        }
        writeAlone(copy, SinkRecords.at(new TopicPartition("refunds", 0), payment(0, id(3), 1)));
        writeAlone(copy.set("redrive.dead.letters", "true"), SinkRecords.deadLetter(0, payment(0, id(1), 5)));
        writeAlone(original, payment(1, id(2), 2));
        assertThat(db.count("payments")).isEqualTo(2);
    }

    @Test
    void continuesUnderAnotherConnectorName() {
        JdbcSinkProperties setup = server.payments().set("dedupe.consumer", "shop");
        writeAlone(setup, payment(0, id(0), 1));

        assertThat(setup.set("name", "renamed")
                        .set("topics", SinkRecords.PARTITION.topic())
                        .problems())
                .containsOnlyKeys("previous.name");
        assertStops(setup, payment(1, id(1), 2), "previous.name=payments");
        writeAlone(setup.set("previous.name", "payments"), payment(0, id(0), 1), payment(1, id(1), 2));
        writeAlone(setup.set("batch.size", "7"), payment(2, id(2), 4));
        assertThat(balance()).isEqualTo("7");

        assertStops(setup.set("name", "copy"), payment(3, id(3), 8), "previous.name=payments;renamed");
    }

    /** The second text is one that an edit has replaced. */
    @Test
    void deletesHashesOfSecrets() {
        JdbcSinkProperties setup = server.payments().set("dedupe.consumer", "payments");
        writeAlone(setup, payment(0, id(0), 1));
        db.run("UPDATE processed_offsets SET next_offset = 7 WHERE topic LIKE '% (options)'");
        for (String hash : List.of("7", "8")) {
            db.run("INSERT INTO processed_offsets VALUES ('payments', 'effect=5d1c03a" + hash
                    + "&event.id.from=header.id&name=payments (text " + hash + ")', 0, 0, now())");
        }

        writeAlone(setup, payment(1, id(1), 2));

        assertThat(db.count("processed_offsets WHERE topic LIKE '%effect=%'")).isZero();
        assertStops(setup.set("name", "copy"), payment(2, id(2), 4), "previous.name=payments");
    }

    @Test
    void storesWholeValueOfRetryOnce() {
        db.run("CREATE TABLE log (payload json)");
        JdbcSinkProperties setup = server.statement("INSERT INTO log VALUES (:value)");
        writeAlone(
                setup.set("errors.tolerance", "none"),
                SinkRecords.event(0, id(1), "Paid", Map.of("amount", 5, "sentAt", "2027-01-09T10:00:00Z")),
                SinkRecords.event(1, id(1), "Paid", Map.of("amount", 5, "sentAt", "2027-01-09T10:00:07Z")));

        assertThat(db.count("log")).isOne();
    }

    @Test
    void stopsAtAnotherSourceOfIds() {
        JdbcSinkProperties setup = server.counting();
        SinkRecord event = SinkRecords.event(0, id(1), "Paid", Map.of("a", id(2).toString(), "amount", 5));
        writeAlone(setup, event);

        assertStops(setup.set("event.id.from", "value.a"), event, "previous.event.id.from=header.id");
        assertThat(db.count("processed_events")).isOne();

        writeAlone(setup.set("previous.event.id.from", "header.id"), event);
        writeAlone(setup.set("event.id.from", "value.`a`").without("previous.event.id.from"), event);
        assertThat(db.count("processed_events")).isEqualTo(2);
    }

    private static void writeAlone(JdbcSinkProperties setup, SinkRecord... records) {
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(records).deadLetters()).isEmpty();
        }
    }

    private static void assertStops(JdbcSinkProperties setup, SinkRecord record, String fix) {
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.awaitFailureAt(record)).hasMessageContaining(fix);
        }
    }

    @Test
    void rejectsOtherEventWithAppliedId() {
        JdbcSinkProperties setup = server.payments();
        SinkRecord retry = SinkRecords.event(1, id(1), "Paid", Map.of("account", 1, "amount", 5, "sentAt", 2));
        List<SinkRecord> log = List.of(payment(0, id(1), 5), retry, payment(2, id(1), 6));
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(log).deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("offset 2", "under a new ID"));
            assertThat(task.count(Outcome.DUPLICATE)).isOne();
        }
        writeAlone(setup, log.toArray(SinkRecord[]::new));
        assertThat(balance()).isEqualTo("5");
    }

    @Test
    void stopsAgainAtOtherEventWithAppliedId() {
        JdbcSinkProperties setup = server.payments().set("errors.tolerance", "none");
        UUID id = id(4711);
        SinkRecord other = payment(1, id, 6);
        try (SinkTaskHarness task = setup.start()) {
            task.write(payment(0, id, 5));
            assertThat(task.awaitFailureAt(other)).hasMessageContaining("under a new ID");
        }

        assertStops(setup, other, "under a new ID");
        writeAlone(setup, payment(2, id, 5));
        assertThat(balance()).isEqualTo("5");
    }

    @Test
    void appliesCopyOfFilteredEvent() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(SinkRecords.event(0, id(1), "Payed", Map.of("account", 1, "amount", 5)));
            task.write(payment(1, id(1), 5));
            assertThat(task.count(Outcome.FILTERED)).isOne();
            assertThat(balance()).isEqualTo("5");
        }
    }

    @Test
    void aReplayFromOffsetZeroByAnotherTaskChangesNothing() {
        List<SinkRecord> log =
                IntStream.range(0, 300).mapToObj(n -> payment(n, id(n), 1)).toList();
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(log);
        }
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(log);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(300);
        }
        assertThat(balance()).isEqualTo("300");
    }

    @Test
    void anotherConsumerAppliesTheEventsToo() {
        try (SinkTaskHarness task = server.payments()
                        .set("statements", "balance")
                        .without("statements.payment.sql")
                        .without("statements.payment.when.in")
                        .start();
                SinkTaskHarness other = server.payments()
                        .set("dedupe.consumer", "audit")
                        .set("statements", "balance")
                        .without("statements.payment.sql")
                        .without("statements.payment.when.in")
                        .start()) {
            task.write(payment(0, id(1), 5));
            other.write(payment(0, id(1), 5));
        }
        assertThat(balance()).isEqualTo("10");
        assertThat(db.rows("SELECT consumer FROM processed_events ORDER BY 1")).containsExactly("audit", "payments");
    }

    @Test
    void threeTasksThatStartAtOnceCreateOneTable() throws InterruptedException {
        List<Throwable> problems = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = IntStream.range(0, 3)
                .mapToObj(t -> new Thread(() -> {
                    try (SinkTaskHarness task = server.payments().start()) {
                        task.write(payment(0, id(t), 1));
                    } catch (Throwable e) {
                        problems.add(e);
                    }
                }))
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(problems).isEmpty();
        assertThat(db.count("processed_events")).isEqualTo(3);
    }

    @Test
    void aCopyOfARejectedEventIsTriedOnItsOwn() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payment(0, id(1), 5_000), payment(1, id(2), 2), payment(2, id(1), 5), payment(3, id(1), 5));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).record().originalKafkaOffset()).isZero();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        assertThat(balance()).isEqualTo("7");
    }

    @Test
    void withoutClaimsEveryDeliveryIsApplied() {
        try (SinkTaskHarness task = server.payments()
                .set("dedupe.mode", "none")
                .set("statements", "balance")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .start()) {
            task.write(payment(0, id(1), 5), payment(1, id(1), 5));
        }
        assertThat(balance()).isEqualTo("10");
        assertThat(server.hasTable("processed_events")).isFalse();
    }

    @Test
    void textIdsAreStoredUnchanged() {
        db.run("CREATE TABLE notes (id text)");
        try (SinkTaskHarness task = server.payments()
                .set("event.id.type", "text")
                .set("event.id.from", "topic,value.no")
                .set("dedupe.table.name", "app_claims")
                .set("statements", "note")
                .set("statements.note.sql", "INSERT INTO notes VALUES (:event.id)")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in")
                .start()) {
            task.write(
                    SinkRecords.event(0, null, "Note", Map.of("no", "a|b\"{,}'\\")),
                    SinkRecords.event(1, null, "Note", Map.of("no", "A|b\"{,}'\\")),
                    SinkRecords.event(2, null, "Note", Map.of("no", "a|b\"{,}'\\")));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        assertThat(db.rows("SELECT event_id FROM app_claims "))
                .containsExactlyInAnyOrder("orders|A\\|b\"{,}'\\\\", "orders|a\\|b\"{,}'\\\\");
    }

    @Test
    void idsAndConsumersThatACollationWouldMergeStayApart() {
        List<String> ids = List.of("a", "A", "á", "a ", "😀", "😁", "x".repeat(1_023) + "1", "x".repeat(1_023) + "2");
        List<SinkRecord> log = IntStream.range(0, ids.size())
                .mapToObj(n -> SinkRecords.event(n, null, "Paid", Map.of("no", ids.get(n))))
                .toList();
        for (String consumer : List.of("shöp", "SHOP", "shöp")) {
            try (SinkTaskHarness task = server.counting()
                    .set("dedupe.consumer", consumer)
                    .set("event.id.type", "text")
                    .set("event.id.from", "value.no")
                    .start()) {
                task.write(log);
            }
        }

        assertThat(balance()).isEqualTo("16");
    }

    /**
     * Each has a partition of its own, so only the claims make them wait for each other. Invalid events cause
     * rollbacks.
     */
    @Test
    void fourTasksThatRaceForTheSameIdsApplyEachOnce() {
        db.run("CREATE TABLE effects (n int CHECK (n % 200 > 0))");
        List<SinkTaskHarness> tasks = new ArrayList<>();
        try {
            for (int t = 0; t < 4; t++) {
                TopicPartition partition = new TopicPartition("orders", t);
                tasks.add(server.statement("INSERT INTO effects VALUES (:amount)")
                        .set("batch.size", Integer.toString(20 + 25 * t))
                        .start()
                        .put(IntStream.range(0, 1_000)
                                .mapToObj(n -> SinkRecords.at(partition, payment(n, id(n), n)))
                                .toList()));
            }
            tasks.forEach(task -> assertThat(task.awaitOutcomes().deadLetters()).hasSize(5));
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }

        assertThat(db.rows("SELECT count(*), count(DISTINCT n) FROM effects")).containsExactly("995 995");
    }
}
