package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs each command once: as the runbook prints it, but with the test's names. */
class RunbookCommandsIT extends AbstractCommandIT {
    private static final String TROUBLESHOOTING = "operating/troubleshooting.md";
    private static final String DEAD_LETTERS = "runbook/dead-letters.md";

    @BeforeEach
    void secureTheBroker() {
        logInToKafka();
    }

    @Test
    @Tag("smoke")
    void deadLettersAreRedrivenOrDismissedAndAReplayRepeatsNone() throws Exception {
        jdbcSink();
        useQueue();
        pay(1, 701, 702);
        deploy();
        awaitStatus("idle");
        // An archive of the classes would cost more than it saves in this one process.
        stack.runWithOptions(printed(TROUBLESHOOTING, "status").replace("NAME", name), "")
                .exits(1)
                .prints("idle", "open dead letters: 2");
        run(printed(DEAD_LETTERS, "list")).exits(1).prints("23514");
        sql("alter table NAME drop constraint small");

        run(printed(DEAD_LETTERS, "dismiss")).exits(0);
        run(printed(DEAD_LETTERS, "redrive")).exits(0);
        run(printed("runbook/replay.md", "replay") + " --execute").exits(0).prints("verdict: safe");

        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "702");
    }

    @Test
    void aTransformInACopyOfTheConfigurationRepairsDeadLetters() throws Exception {
        jdbcSink();
        useQueue();
        send("k1", "{\"sum\":1}");
        send("k2", "{\"sum\":2}");
        deploy();
        awaitStatus("idle", "open dead letters: 2");
        set(
                "transforms=repair",
                "transforms.repair.type=org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.repair.renames=sum:amount");

        run(printed(DEAD_LETTERS, "redrive repair.json").replace("repair.json", configFile()) + WORKERS_JARS)
                .exits(0);

        assertThat(amounts()).containsExactly("1", "2");
        run("dead-letters list NAME").exits(0);
    }

    @Test
    void theRecordThatStoppedATaskIsSkippedAndAppliedLater() throws Exception {
        jdbcSink();
        pay(1, 701, 2);
        deploy();
        awaitStatus("failed");
        run(printed(TROUBLESHOOTING, "trace")).exits(0).prints("failed", "it fails its task", "23514");

        String plan = run(printed(DEAD_LETTERS, "skip")).exits(0).out();
        run(plan.substring(plan.lastIndexOf("skip ")).strip()).exits(0);
        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "2");

        sql("alter table NAME drop constraint small");
        String reapply = printed(DEAD_LETTERS, "reapply sink-business");
        run(reapply).exits(1).prints("the later record " + name + ":0:2", "add --out-of-order");
        run(reapply + " --out-of-order").exits(0);
        String again = confirmed("reapply NAME --key k2");
        run(again).exits(0);
        run(again).exits(0).prints("left out");
        assertThat(amounts()).containsExactly("1", "2", "2", "701");
    }

    @Test
    void aRequestInDoubtIsListedWithoutItsSecretAndDecided() throws Exception {
        try (Service service = new Service(Service.NO_ANSWER)) {
            httpSink(service);
            set(
                    "idempotency.key.header=",
                    "behavior.on.unknown=fail",
                    "request.body.format=form",
                    "request.body=amount=${amount}&key=" + stack.secret("token"));
            pay(701);
            deploy();
            awaitStatus("failed");
            run("unknown list NAME").exits(1).hides("amount");
            run(printed(DEAD_LETTERS, "unknown list")).exits(1).prints("amount=701&key=" + stack.secret("token"));

            run(printed(DEAD_LETTERS, "decide")).exits(0);

            awaitStatus("idle");
            assertThat(service.received).containsExactly("amount=701&key=" + SecuredStack.PASSWORD);
        }
    }

    @Test
    void thePreviewedDocumentMovesWithItsVersion() throws Exception {
        searchSink();
        send("a", "{\"v\":7}");
        deploy();
        awaitStatus("idle");
        String previewed =
                run("preview NAME --json").exits(0).json().at("/effects/0/body").asText();
        String changes = stack.file("{\"mappings\":{\"properties\":{\"price\":{\"type\":\"double\"}}}}");

        run(printed("guides/elasticsearch.md", "move-index").replace("changes.json", changes))
                .exits(0);

        assertThat(get(name + "-2/_doc/a")).contains("\"_version\":7", "\"_source\":" + previewed);
        assertThat(get(name + "-2/_mapping")).contains("double");
    }

    private static String printed(String page, String command) throws IOException {
        return Files.readAllLines(SecuredStack.ROOT.resolve("docs/" + page)).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("effectively-once ") && line.contains(" " + command))
                .findFirst()
                .orElseThrow()
                .replaceAll("^effectively-once ", "")
                .replaceAll("sink-\\w+|products", "NAME")
                .replace("order-17", "k701")
                .replace("order-19", "k702")
                .replace("outbox.event.order:0:2", "NAME:0:1")
                .replace("ID", "NAME-k701");
    }
}
