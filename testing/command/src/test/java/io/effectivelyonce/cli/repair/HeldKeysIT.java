package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.proxy.RecordingProxy;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One command repairs a key that a rejected record holds, and no command lets a record overtake a hold unasked. */
class HeldKeysIT extends AbstractWalletsIT {
    private static final int WALLETS = 1_000;
    private static final int BAD_WALLETS = 10;
    private static final int FIRST_ROUNDS = 3;

    @BeforeEach
    void createSink() throws Exception {
        createLedger();
    }

    @Test
    void repairsTenOfThousandWalletsWhileAllTakeEvents() throws Exception {
        stack.admin
                .createPartitions(Map.of(name, NewPartitions.increaseTo(3)))
                .all()
                .get();
        await().atMost(LIMIT)
                .until(() -> stack.admin
                                .describeTopics(List.of(name))
                                .allTopicNames()
                                .get()
                                .get(name)
                                .partitions()
                                .size()
                        == 3);
        set("tasks.max=2");
        deploy();
        for (int round = 1; round <= FIRST_ROUNDS; round++) {
            bookRound(round, () -> false);
        }
        awaitCount("NAME where number = " + FIRST_ROUNDS, WALLETS - BAD_WALLETS);

        try (ExecutorService operator = Executors.newSingleThreadExecutor()) {
            for (int i = 0; i < BAD_WALLETS; i++) {
                String action = i % 2 == 0 ? "redrive" + correction("w" + i, 2, 5) : "dismiss";
                String command = "dead-letters " + action + " NAME --key w" + i + " --execute";
                Future<Run> repair = operator.submit(() -> run(command));
                bookRound(FIRST_ROUNDS + 1 + i, () -> !repair.isDone());
                repair.get().exits(0);
            }
        }

        awaitCount("NAME", WALLETS * (FIRST_ROUNDS + BAD_WALLETS) - BAD_WALLETS / 2);
        assertThat(count(
                        "(select balance, sum(amount) over (partition by wallet order by number) as expected from NAME)"
                                + " as line where balance <> expected"))
                .isZero();
        assertThat(connect().status(name).findValuesAsText("state")).containsOnly("RUNNING");
        run("dead-letters list NAME").exits(0).prints("open: 0");
    }

    /**
     * Sends one event for each wallet, beginning at another wallet in each round. While a repair runs, the producer
     * waits for the broker after each event, which spreads the round over the repair's steps.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The test counts the lines, so it notices a failed send.
    private void bookRound(int number, BooleanSupplier isRepairing) {
        for (int sent = 0; sent < WALLETS; sent++) {
            int i = (sent + number * WALLETS / BAD_WALLETS) % WALLETS;
            book("w" + i, number, number == 2 && i < BAD_WALLETS ? BAD : 1 + (number + i) % 9);
            if (isRepairing.getAsBoolean()) {
                stack.producer.flush();
            }
        }
        stack.producer.flush();
    }

    @Test
    void removesRowsOfRedrivenRecordsInBatches() throws Exception {
        int records = 120;
        try (RecordingProxy wire = new RecordingProxy(stack.servers.postgres().port())) {
            set("connection.url=jdbc:postgresql://127.0.0.1:" + wire.port() + "/command?prepareThreshold=0");
            bookAll(
                    "ann",
                    IntStream.range(0, records).map(n -> n == 0 ? BAD : 1).toArray());
            deploy();
            awaitOffset(records);
            connect().stop(name);
            acceptAllAmounts();
            int before = wire.sent().size();

            run("dead-letters redrive NAME --all --execute").exits(0).prints(records + " of " + records);

            assertThat(wire.sent().stream().skip(before))
                    .filteredOn(message -> message.contains("DELETE FROM \"held_records\""))
                    .hasSize(2);
            assertThat(heldRows()).isZero();
            run("decisions NAME --json").prints("redriven").hides("\"interrupted\":true");
        }
    }

    @Test
    void showsHoldsAndStopsKeyAtRecordThatFailsAgain() throws Exception {
        bookAll("ann", 1, BAD, 2, BAD, 3);
        bookAll("bob", 5);
        deploy();
        awaitOffset(6);

        JsonNode list = run("dead-letters list NAME --json").exits(1).json();
        assertThat(list.path("reasons").findValuesAsText("open")).containsExactly("1");
        assertThat(list.at("/held/0/head").asText()).isEqualTo(name + ":0:1");
        assertThat(list.at("/held/0/followers").asInt()).isEqualTo(3);
        run("dead-letters list NAME").prints("Blocked keys");
        run("verify NAME").exits(1).prints("2 correct, 4 wrong", "redrive " + name + " --record " + name + ":0:1");
        run("status NAME").exits(1).prints("blocked keys: 1, with 4 records", name + ":0:1, with 3 behind it");
        run("trace NAME --key ann").prints("waiting records: 3", "earlier dead letter of its key, " + name + ":0:1");
        run("dead-letters redrive NAME --all --execute")
                .exits(1)
                .prints("no --out-of-order is needed", "0 of 4", "3 were not tried");

        String correct = "dead-letters redrive NAME --key ann --execute" + correction("ann", 2, 10);
        run(correct).exits(1).prints("2 of 4", "1 was not tried");
        assertThat(balances("ann")).containsExactly("1", "11", "13");
        run(correct).exits(1).prints("has already corrected " + name + ":0:1");
        run("trace NAME --record NAME:0:4").prints("earlier dead letter of its key, " + name + ":0:3");

        run("dead-letters dismiss NAME --all --execute").exits(0).prints("dismissed: 1", "1 of 1");
        run("dead-letters dismiss NAME --key ann --execute").exits(0);
        assertThat(balances("ann")).containsExactly("1", "11", "13", "16");
        assertThat(heldRows()).isZero();
        run("verify NAME").exits(0);
    }

    @Test
    void takesFollowerWithoutItsHeadOnlyIfNamed() throws Exception {
        bookAll("ann", BAD, 1, 2, 4, 8);
        deploy();
        awaitOffset(5);

        String overtakes = "it would overtake " + name + ":0:0";
        run("dead-letters redrive NAME --record NAME:0:2 --execute").exits(1).prints(overtakes);
        run("reapply NAME --record NAME:0:2 --execute").exits(1).prints(overtakes);
        run("reapply NAME --record NAME:0:2 --execute" + correction("ann", 3, 9))
                .exits(1)
                .prints(overtakes);
        run("dead-letters dismiss NAME --reason waits --execute").exits(1).prints("Only waiting records are selected");
        run("reapply NAME --key ann --execute").exits(1).prints("4 were not tried");
        run("dead-letters dismiss NAME --id ann-4 --execute").exits(0);
        assertThat(balances("ann")).isEmpty();

        run("dead-letters redrive NAME --record NAME:0:2 --out-of-order --execute")
                .exits(0);
        acceptAllAmounts();
        run("dead-letters redrive NAME --key ann --execute").exits(1).prints("the later record " + name + ":0:2");
        run("reapply NAME --record NAME:0:0 --out-of-order --execute").exits(0).prints("still block the key");
        assertThat(heldRows()).isEqualTo(2);
        run("dead-letters redrive NAME --key ann --out-of-order --execute").exits(0);
        assertThat(balances("ann")).containsExactly("7002", "7003", "2", "7011");
    }

    @Test
    void keepsRecordThatTransformHasRejectedInItsPlace() throws Exception {
        rejectCodes();
        List<String> wallets = List.of("ann", "bob", "cem", "dan", "eve");
        for (String wallet : wallets) {
            bookAll(wallet, BAD);
            bookWithCode(wallet, 2, 1);
            book(wallet, 3, 2).get();
        }
        deploy();
        awaitOffset(15);
        acceptAllAmounts();

        run("replay NAME --from beginning --execute")
                .exits(1)
                .prints("it would overtake the earlier record " + name + ":0:1");
        run("dead-letters redrive NAME --record NAME:0:0 --execute" + WORKERS_JARS)
                .exits(1)
                .prints("1 of 3", "1 was not tried");
        run("dead-letters redrive NAME --record NAME:0:2 --execute")
                .exits(1)
                .prints("it would overtake the earlier record " + name + ":0:1");
        run("dead-letters dismiss NAME --record NAME:0:1 --execute" + WORKERS_JARS)
                .exits(0);
        assertThat(balances("ann")).containsExactly("7000", "7002");

        acceptAllCodes();
        run("dead-letters redrive NAME --key bob --execute").exits(0).prints("3 of 3");
        run("dead-letters redrive NAME --id cem-1 --execute").exits(0).prints("3 of 3");
        run("reapply NAME --key dan --execute").exits(0).prints("3 of 3");
        run("dead-letters dismiss NAME --id eve-1 --execute").exits(0).prints("2 of 2");
        for (String wallet : List.of("bob", "cem", "dan")) {
            assertThat(balances(wallet)).containsExactly("7000", "7001", "7003");
        }
        assertThat(balances("eve")).containsExactly("1", "3");
        run("dead-letters list NAME").exits(0);
    }

    @Test
    void appliesNoEarlierRecordAfterDismissal() throws Exception {
        blockAfterTwoRejectionsOfTransform("ann", "bob");

        run("dead-letters dismiss NAME --record NAME:0:0 --execute").exits(0);
        assertThat(balances("ann")).isEmpty();
        String dismiss = "dead-letters dismiss NAME --id bob-1 --id bob-3 --execute";
        run(dismiss).exits(1).prints(name + ":0:5 is still open");
        run(dismiss).exits(1).prints(name + ":0:5 is still open");
        run("dead-letters dismiss NAME --id bob-1 --execute").exits(1).prints(name + ":0:5 is still open");
        assertThat(balances("bob")).isEmpty();

        run("dead-letters redrive NAME --record NAME:0:1 --execute").exits(0);
        assertThat(balances("ann")).containsExactly("2", "7002", "7006");
    }

    @Test
    void namesEarlierRecordThatKeepsKeyBlocked() throws Exception {
        blockAfterTwoRejectionsOfTransform("ann", "bob");

        String dismiss = "dead-letters dismiss NAME --record NAME:0:2 --execute";
        run(dismiss).exits(1).prints("its earlier record " + name + ":0:0 is still open");
        run(dismiss).exits(1).prints("its earlier record " + name + ":0:0 is still open");
        assertThat(balances("ann")).isEmpty();
        run("dead-letters redrive NAME --record NAME:0:0 --execute").exits(0);
        assertThat(balances("ann")).containsExactly("1", "3", "7");

        run("dead-letters redrive NAME --id bob-3 --out-of-order --execute")
                .exits(1)
                .prints("its earlier record " + name + ":0:4 is still open");
        run("dead-letters dismiss NAME --id bob-1 --execute").exits(1).prints(name + ":0:5 is still open");
        assertThat(balances("bob")).containsExactly("7000");
        run("dead-letters dismiss NAME --id bob-2 --execute").exits(0);
        assertThat(balances("bob")).containsExactly("7000", "7004");
        assertThat(heldRows()).isZero();
    }

    @Test
    void appliesNoEarlierRecordAfterRepeatedDismissalOfEarlierBlock() throws Exception {
        book("ann", 1, BAD).get();
        deploy();
        awaitOffset(1);
        String dismissFirstBlock = "dead-letters dismiss NAME --record NAME:0:0 --execute";
        run(dismissFirstBlock).exits(0);
        connect().stop(name);
        rejectCodes();
        deploy();
        connect().resume(name);
        bookWithCode("ann", 2, 2);
        book("ann", 3, BAD).get();
        book("ann", 4, 4).get();
        awaitOffset(4);
        acceptAllCodes();
        run("dead-letters dismiss NAME --record NAME:0:2 --execute").exits(1).prints(name + ":0:1 is still open");

        run(dismissFirstBlock).exits(1).prints(name + ":0:1 is still open");

        assertThat(balances("ann")).isEmpty();
    }

    /** Each wallet's third event blocks it, and its fourth waits. Afterwards the sink would accept all four. */
    private void blockAfterTwoRejectionsOfTransform(String... wallets) throws Exception {
        rejectCodes();
        for (String wallet : wallets) {
            bookWithCode(wallet, 1, 1);
            bookWithCode(wallet, 2, 2);
            book(wallet, 3, BAD).get();
            book(wallet, 4, 4).get();
        }
        deploy();
        awaitOffset(4L * wallets.length);
        acceptAllAmounts();
        acceptAllCodes();
    }

    @Test
    void keepsCorrectionOfWaitingRecordUntilItsTurn() throws Exception {
        bookAll("ann", BAD, 1, 999, 2);
        deploy();
        awaitOffset(4);

        run("dead-letters redrive NAME --record NAME:0:2 --execute" + correction("ann", 3, 10))
                .exits(0)
                .prints("keeps waiting");
        assertThat(balances("ann")).isEmpty();
        run("decisions NAME").prints("amended");
        run("replay NAME --from beginning").exits(1).prints("without their correction");

        run("dead-letters dismiss NAME --key ann --execute").exits(0);
        assertThat(balances("ann")).containsExactly("1", "11", "13");
        run("verify NAME").exits(0);
    }

    @Test
    void takesNeitherDuplicateNorCorrectedEventForLater() throws Exception {
        bookAll("ann", 1, BAD, 2);
        book("ann", 1, 1).get();
        bookAll("bob", BAD, 3);
        book("ann", 2, 10).get();
        book("bob", 1, 20).get();
        book("ann", 4, 4).get();
        deploy();
        awaitOffset(9);

        run("dead-letters redrive NAME --key ann --execute").exits(0).prints("2 of 2");
        assertThat(balances("ann")).containsExactly("1", "11", "13", "17");
        run("replay NAME --from beginning --execute").exits(0).prints("verdict: safe");
        awaitCount("NAME where wallet = 'bob'", 2);
        assertThat(balances("bob")).containsExactly("20", "23");
    }

    /** The alias makes Connect load the converter from whichever plugin it prefers. */
    @ParameterizedTest
    @ValueSource(strings = {"io.effectivelyonce.sink.json.ExactJsonConverter", "ExactJsonConverter"})
    void blocksKeyBehindMalformedJson(String converter) throws Exception {
        set("value.converter=" + converter, "when.from=value.wallet", "when.in=ann,bob");
        bookAll("ann", 1);
        send("ann", "ann-2", "{\"wallet\":\"ann\",");
        book("ann", 3, 2).get();
        bookAll("bob", 5);
        deploy();
        awaitOffset(4);

        assertThat(balances("ann")).containsExactly("1");
        assertThat(balances("bob")).containsExactly("5");
        run("dead-letters list NAME").exits(1).prints("value.converter cannot read the value");
        run("dead-letters redrive NAME --key ann --execute").exits(1).prints("0 of 2");
        run("dead-letters redrive NAME --key ann --execute" + correction("ann", 2, 10))
                .exits(0);
        assertThat(balances("ann")).containsExactly("1", "11", "13");
        run("verify NAME").exits(0);
    }

    /** The sink cannot read the ID of a malformed record, so no claim releases the record's row. */
    @Test
    void repairsMalformedJsonWhoseIdIsInItsValue() throws Exception {
        set("value.converter=" + ExactJsonConverter.class.getName(), "event.id.from=value.wallet,value.number");
        set("transforms=drop", "transforms.drop.type=org.apache.kafka.connect.transforms.Filter");
        set("transforms.drop.predicate=tombstone", "predicates=tombstone");
        set("predicates.tombstone.type=org.apache.kafka.connect.transforms.predicates.RecordIsTombstone");
        send("ann", "no JSON");
        book("ann", 2, 1).get();
        send("ann", "no JSON");
        book("ann", 4, 2).get();
        send("bob", "");
        book("bob", 2, 5).get();
        send("cem", "no JSON");
        book("cem", 1, 7).get();
        deploy();
        awaitOffset(8);
        assertThat(count("NAME")).isZero();

        String redrive = "dead-letters redrive NAME --execute" + WORKERS_JARS;
        run(redrive + " --record NAME:0:2" + correction("ann", 3, 20)).exits(0).prints("keeps waiting");
        run(redrive + " --key ann" + correction("ann", 1, 10)).exits(0).prints("4 of 4");
        run("dead-letters dismiss NAME --key bob --execute" + WORKERS_JARS).exits(0);
        // The producer has resent this event, so the correction and the waiting record have the same ID.
        run(redrive + " --key cem" + correction("cem", 1, 7)).exits(0);
        run("dead-letters list NAME").exits(0).prints("open: 0");
        run("verify NAME").exits(0);

        run("replay NAME --from beginning --execute").exits(0);
        book("ann", 5, 4).get();
        book("bob", 3, 1).get();
        awaitOffset(10);
        assertThat(balances("ann")).containsExactly("10", "11", "31", "33", "37");
        assertThat(balances("bob")).containsExactly("5", "6");
        assertThat(balances("cem")).containsExactly("7");
        assertThat(heldRows()).isZero();
    }

    @Test
    void findsUnreadableRecordLateOnlyForItsOwnKey() throws Exception {
        set("value.converter=org.apache.kafka.connect.json.JsonConverter", "value.converter.schemas.enable=false");
        send("ann", "ann-1", "no JSON");
        send("bob", "bob-1", "no JSON");
        book("ann", 2, 1).get();
        deploy();
        awaitOffset(3);

        run("dead-letters redrive NAME --key bob --execute" + correction("bob", 1, 5))
                .exits(0);
        run("dead-letters redrive NAME --key ann --execute" + correction("ann", 1, 5))
                .exits(1)
                .prints("the later record " + name + ":0:2");
    }

    @Test
    void readsMissingFollowersFromTopicAndStopsAtLostOne() throws Exception {
        bookAll("ann", BAD, 1, 2);
        bookAll("bob", BAD, 3);
        deploy();
        awaitOffset(5);
        removeRecords("dead." + name, 5);
        removeRecords(name, 1);
        acceptAllAmounts();

        run("status NAME").exits(1).prints("blocked keys: 2");
        String fix = "dismiss " + name + " --id ann-1";
        run("verify NAME").exits(1).prints("removed both the record and its dead letter", fix);
        run("dead-letters redrive NAME --all --execute").exits(1).prints(fix);
        assertThat(balances("ann")).isEmpty();
        assertThat(balances("bob")).containsExactly("7000", "7003");
        run("dead-letters " + fix + " --execute").exits(0);
        assertThat(balances("ann")).containsExactly("1", "3");
        assertThat(heldRows()).isZero();
    }

    private void removeRecords(String topic, long before) throws Exception {
        stack.admin
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(before)))
                .all()
                .get();
    }

    @Test
    void repeatsDismissalThatRestoreHasLost() throws Exception {
        bookAll("ann", 1, BAD, 2);
        deploy();
        awaitOffset(3);
        String dismiss = "dead-letters dismiss NAME --id ann-2 --execute";
        run(dismiss).exits(0);
        connect().stop(name);
        acceptAllAmounts();
        // The backup is from after the first event.
        sql("delete from NAME where number > 1; delete from NAME_claims where event_id <> 'ann-1';"
                + " update processed_offsets set next_offset = 1 where consumer = 'NAME' and topic = 'NAME'");

        run("replay NAME --from beginning").prints("although they were dismissed", name + ":0:1");
        run(dismiss).exits(0).prints("dismissed: 1");
        run(dismiss).exits(0).prints("No such dead letter is open");
        connect().resume(name);

        awaitCount("NAME where number = 3", 1);
        assertThat(balances("ann")).containsExactly("1", "3");
    }

    @Test
    void releasesRecordWithoutIdAlsoForReplay() throws Exception {
        stack.producer
                .send(new ProducerRecord<>(name, "ann", event("ann", 1, 9)))
                .get();
        book("ann", 2, 1).get();
        deploy();
        awaitOffset(2);

        run("dead-letters dismiss NAME --key ann --execute").exits(0);
        run("replay NAME --from beginning --execute").exits(0);
        book("ann", 3, 2).get();
        awaitOffset(3);
        assertThat(balances("ann")).containsExactly("1", "3");
    }

    @Test
    void rehearsesWithoutReleasingAnything() throws Exception {
        bookAll("ann", BAD, 1);
        deploy();
        awaitOffset(2);
        Database copy = stack.servers.postgres().database(name + "_copy");
        copy.run("create table " + name + " (wallet text, number int, amount int, balance int)");
        set("connection.url=" + copy.jdbcUrl());

        run("dead-letters redrive " + configFile() + " --key ann --rehearse --execute")
                .exits(0);
        assertThat(copy.rows("select balance from " + name + " order by number"))
                .containsExactly("7000", "7001");
        assertThat(heldRows()).isEqualTo(2);
        run("dead-letters list NAME").exits(1).prints("open: 2");
    }

    @Test
    void refusesToSkipPastEarlierRecordOfHeldKey() throws Exception {
        bookAll("ann", BAD);
        deploy();
        awaitOffset(1);
        connect().stop(name);
        book("ann", 2, 1).get();
        book("bob", 1, 1).get();

        run("skip NAME --record NAME:0:2 --force --execute").exits(1).prints(name + ":0:1", "its key is blocked");
        assertThat(balances("ann")).isEmpty();
    }

    @Test
    void leavesConnectorAsOperatorHasLeftIt() throws Exception {
        bookAll("ann", BAD, 1);
        bookAll("bob", BAD, 1);
        deploy();
        awaitOffset(4);

        connect().pause(name);
        book("ann", 3, 1).get();
        run("dead-letters dismiss NAME --key ann --execute").exits(0);
        assertThat(state()).isEqualTo("PAUSED");
        connect().stop(name);
        book("bob", 3, 1).get();
        run("dead-letters dismiss NAME --key bob --execute").exits(0);
        assertThat(state()).isEqualTo("STOPPED");
        connect().resume(name);
        awaitCount("NAME where number = 3 and balance = 2", 2);
    }

    /** The task has stopped at the limit, so the key's last event is certain to be unread during the repair. */
    @Test
    void resumesOnlyConnectorThatKilledRepairHasStopped() throws Exception {
        failAtLimit();

        try (StepKiller killer = new StepKiller(stack)) {
            List<String> steps = killer.finish("dead-letters dismiss " + name + " --key ann --execute", done -> {});
            assertThat(steps)
                    .containsExactly("PUT /connectors/" + name + "/stop", "PUT /connectors/" + name + "/resume");
        }
        awaitCount("NAME", 2);
        assertThat(balances("ann")).containsExactly("1", "2");

        connect().stop(name);
        run("dead-letters redrive NAME --all --execute").exits(0);
        assertThat(state()).isEqualTo("STOPPED");
    }

    @Test
    void resumesConnectorAfterFailedResume() throws Exception {
        failAtLimit();
        String dismiss = "dead-letters dismiss NAME --key ann --execute";

        try (FailingConnect failing = new FailingConnect(stack, "PUT /connectors/" + name + "/resume")) {
            run(dismiss + failing.option()).exits(3).prints("may still be stopped");
            run(dismiss + failing.option()).exits(3).prints("may still be stopped");
        }
        Run.of(("dead-letters dismiss " + configFile() + " --key ann --same-target --execute --worker-config "
                                + stack.plainWorkerConfig())
                        .split(" ", -1))
                .exits(1)
                .prints("run this command again with --connect");
        assertThat(state()).isEqualTo("STOPPED");
        run(dismiss).exits(0).prints("Resumed");

        awaitCount("NAME", 2);
        assertThat(balances("ann")).containsExactly("1", "2");
        run("decisions NAME").hides("stopped");
    }

    @Test
    void reportsEmptyOutcomesOfDismissalThatAppliesNothing() throws Exception {
        rejectCodes();
        bookWithCode("bob", 1, 1);
        set("holds.max.records=2");
        bookAll("ann", BAD, 1);
        deploy();
        awaitOffset(3);
        book("ann", 3, 1).get();
        awaitFailure();
        try (FailingConnect failing = new FailingConnect(stack, "PUT /connectors/" + name + "/resume")) {
            run("dead-letters dismiss NAME --key ann --execute" + WORKERS_JARS + failing.option())
                    .exits(3);
        }

        // This record blocks no key, but its dismissal resumes the connector.
        assertThat(dismissalOutcomes("bob")).isEqualTo("[]");
        bookAll("cem", BAD);
        awaitOffset(5);
        assertThat(dismissalOutcomes("cem")).isEqualTo("[]");
    }

    private String dismissalOutcomes(String wallet) {
        JsonNode result = run("dead-letters dismiss NAME --execute --json --key " + wallet + WORKERS_JARS)
                .exits(0)
                .json();
        assertThat(result.path("dismissed").asInt()).isOne();
        return result.path("outcomes").toString();
    }

    /**
     * Leaves a blocking record, a waiting record, and an unread record of the same key at which the task has failed.
     */
    private void failAtLimit() throws Exception {
        set("holds.max.records=2");
        bookAll("ann", BAD, 1);
        deploy();
        awaitOffset(2);
        book("ann", 3, 1).get();
        awaitFailure();
    }

    @Test
    void advisesRedriveAndRefusesSkipAtLimit() throws Exception {
        failAtLimit();
        String list = "dead-letters list " + name;

        run("status NAME")
                .exits(1)
                .prints("redrive or dismiss the blocked keys", list)
                .hides("skip " + name);
        run("trace NAME --record NAME:0:2").prints(list).hides("skip " + name);
        run("skip NAME").exits(1).prints("only waits", list).hides("safe");
        connect().stop(name);
        run("skip NAME --record NAME:0:2 --execute").exits(1).prints("only waits");

        connect().requestResume(name);
        awaitFailure();
        acceptAllAmounts();
        run("dead-letters redrive NAME --key ann --execute").exits(0);
        awaitCount("NAME", 3);
        assertThat(balances("ann")).containsExactly("7000", "7001", "7002");
    }
}
