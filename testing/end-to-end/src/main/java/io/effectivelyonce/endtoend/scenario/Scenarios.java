package io.effectivelyonce.endtoend.scenario;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.environment.EmailStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What time and an operator do to a sink. */
final class Scenarios {
    private static final String TOO_OLD = "behavior.on.too.old";
    private static final int EVENTS = 20;

    private Scenarios() {}

    /** Each kind once. */
    static List<Scenario> few(Duration silence) {
        return List.of(
                new Scenario("re-drive twice, then replay", Sample.MAIL, trial -> redriveTwice(trial, true)),
                new Scenario("a refusal, silence, a restart", Sample.MAIL, trial -> silence(trial, silence)),
                new Scenario("a corrected template", Sample.MAIL, Scenarios::correctedTemplate),
                new Scenario("rename, then replay", Sample.BUSINESS, Scenarios::rename),
                new Scenario("a recreated topic", Sample.MAIL, Scenarios::recreatedTopic),
                new Scenario("replay after the window, without a table", Sample.PAYMENTS, Scenarios::afterTheWindow),
                new Scenario("keys are forgotten, then replay", Sample.PAYMENTS, Scenarios::forgottenKeys),
                new Scenario("work finishes after its 504", Sample.PAYMENTS, Scenarios::lateWork));
    }

    /** Those, and the same with other sinks. */
    static List<Scenario> all(Duration silence) {
        List<Scenario> all = new ArrayList<>(few(silence));
        all.add(new Scenario("re-drive twice, then replay", Sample.BUSINESS, trial -> redriveTwice(trial, true)));
        for (Sample sample : List.of(Sample.MAIL, Sample.BUSINESS)) {
            all.add(new Scenario("re-drive twice by REST, then replay", sample, trial -> redriveTwice(trial, false)));
        }
        all.add(new Scenario("rename, then replay", Sample.MAIL, Scenarios::rename));
        all.add(new Scenario("a recreated topic", Sample.BUSINESS, Scenarios::recreatedTopic));
        all.add(new Scenario("switch from a sink without claims, then replay", Sample.BUSINESS, Scenarios::switchOver));
        all.add(new Scenario("work finishes after its 504, without keys", Sample.MAIL, Scenarios::lateWorkWithoutKeys));
        return all;
    }

    private static void forgottenKeys(Trial trial) {
        weakenControl(trial);
        deliver(trial);
        passKeyWindow(trial);
        replay(trial);
        trial.sink.awaitEnd();
    }

    private static void afterTheWindow(Trial trial) {
        removeTable(trial);
        weakenControl(trial);
        deliver(trial);
        passKeyWindow(trial);
        replay(trial);
        skipTooOld(trial);
    }

    /** The control never gives up on the refused record, so its offset stays before all others. */
    private static void silence(Trial trial, Duration silence) throws SQLException {
        weakenControl(trial);
        if (trial.isControl) {
            trial.config.put("response.rules", "retry:422");
        }
        trial.refuse(Trial.order(0));
        trial.start(EVENTS);
        OperatedSink.LIMIT.await(
                () -> trial.provider.effects().size() >= EVENTS - 1, () -> "one refusal holds up other keys");
        if (!trial.isControl) {
            trial.sink.awaitEnd();
        }
        new Limit(silence).reaches(() -> trial.provider.effects().size() >= EVENTS);
        trial.provider.forgetKeys();
        trial.sink.restartWith(trial.isControl ? Map.of("response.rules", "reject:422") : Map.of());
        trial.publish(1);
        trial.sink.awaitEnd();
    }

    private static void rename(Trial trial) {
        deliver(trial);
        trial.provider.forgetKeys();
        trial.sink.rename(!trial.isControl);
        trial.publish(1);
        trial.sink.awaitEnd();
        replay(trial);
        trial.sink.awaitEnd();
    }

    /** With the hardest setting: the id is the record's place. */
    private static void redriveTwice(Trial trial, boolean byCommand) throws SQLException {
        trial.config.put("event.id.from", "topic,partition,offset");
        if (trial.isControl && trial.sample == Sample.MAIL) {
            // Without this option, the replay wouldn't send the rejected mail under its first id.
            trial.config.put("delivery.resend.rejected", "true");
        }
        trial.refuse(Trial.order(3));
        deliver(trial);
        redrive(trial, ".dead", byCommand);
        trial.acceptAll();
        redrive(trial, ".dead.again", byCommand);
        replay(trial);
        trial.sink.awaitEnd();
    }

    private static void redrive(Trial trial, String queue, boolean byCommand) {
        if (byCommand && !trial.isControl) {
            trial.sink.redriveByCommand();
        } else {
            trial.sink.redrive(queue, !trial.isControl);
        }
    }

    private static void recreatedTopic(Trial trial) {
        trial.config.put("event.id.from", "topic,partition,offset");
        weakenControl(trial);
        deliver(trial);
        trial.sink.recreateTopic();
        trial.publish(EVENTS + 5);
        if (trial.sink.stopsWith("runbook/another-cluster.md")) {
            trial.sink.restartWith(
                    trial.sample == Sample.BUSINESS
                            ? Map.of(
                                    "dedupe.consumer",
                                    "second",
                                    EmailStatement.SQL,
                                    EmailStatement.withNewLabel(trial.config))
                            : Map.of("delivery.consumer", "second", "idempotency.key.prefix", "second-"));
        }
        trial.sink.awaitEnd();
    }

    /** The control takes each refusal for the record's fault, so the correction comes too late. */
    private static void correctedTemplate(Trial trial) {
        String correct = trial.config.get("request.body");
        trial.config.put("request.body", correct.replace("\"subject\"", "\"subjcet\""));
        if (trial.isControl) {
            trial.config.put("response.rules", "reject:422");
        }
        trial.provider.refuse(Optional.of("subjcet"));
        trial.start(EVENTS);
        OperatedSink.LIMIT.await(() -> trial.provider.refusals() >= 5, () -> "the wrong template is not sent");
        if (trial.isControl) {
            trial.sink.awaitEnd();
        }
        trial.sink.restartWith(Map.of("request.body", correct));
        trial.sink.awaitEnd();
    }

    private static void lateWork(Trial trial) {
        weakenControl(trial);
        if (trial.isControl) {
            removeKeys(trial);
        }
        deliver(trial);
        trial.provider.finishLate(Trial.order(EVENTS));
        trial.publish(3);
        trial.sink.awaitEnd();
    }

    private static void lateWorkWithoutKeys(Trial trial) {
        removeKeys(trial);
        trial.config.put("behavior.on.unknown", "reconcile");
        trial.config.put("reconcile.url", trial.provider.url() + "/${value.orderId}");
        trial.config.put("reconcile.settle.ms", Long.toString(3 * ForgetfulProvider.SLOW_WORK.toMillis()));
        lateWork(trial);
    }

    private static void switchOver(Trial trial) {
        trial.config.putAll(Map.of("dedupe.mode", "none", "offsets.mode", "none", "preserve.key.order", "false"));
        deliver(trial);
        String offsets = trial.isControl ? "none" : "table";
        // Without dedupe.table.create, the task would treat the empty dedupe table as lost state.
        trial.sink.restartWith(Map.of("dedupe.mode", "table", "offsets.mode", offsets, "dedupe.table.create", "true"));
        trial.publish(EVENTS);
        trial.sink.awaitEnd();
        replay(trial);
        skipTooOld(trial);
    }

    private static void deliver(Trial trial) {
        trial.start(EVENTS);
        trial.sink.awaitEnd();
    }

    /** Where the command refuses, the replay is done by REST all the same, because the sink itself must hold too. */
    private static void replay(Trial trial) {
        trial.provider.forgetKeys();
        if (trial.isControl || !trial.sink.replayByCommand()) {
            trial.sink.replay(!trial.isControl);
        }
    }

    private static void passKeyWindow(Trial trial) {
        trial.sink.restartWith(Map.of("key.window.ms", Long.toString(Trial.AGE.toMillis() / 2)));
    }

    private static void skipTooOld(Trial trial) {
        if (trial.sink.stopsWith(TOO_OLD)) {
            trial.sink.restartWith(Map.of(TOO_OLD, "skip"));
        }
        trial.sink.awaitEnd();
    }

    /** Leaves a control with nothing but its claims, or the provider's keys. */
    private static void weakenControl(Trial trial) {
        if (trial.isControl && trial.sample == Sample.BUSINESS) {
            trial.config.put("offsets.mode", "none");
        } else if (trial.isControl) {
            removeTable(trial);
            trial.config.put(TOO_OLD, "apply");
            trial.config.put("accept.risks", "repeated-requests");
        }
    }

    private static void removeTable(Trial trial) {
        trial.config
                .keySet()
                .removeIf(key -> key.startsWith("delivery.")
                        || key.startsWith("reconcile.")
                        || key.equals("behavior.on.unknown"));
    }

    private static void removeKeys(Trial trial) {
        trial.config.keySet().removeAll(Set.of("idempotency.key.header", "key.window.ms"));
    }
}
