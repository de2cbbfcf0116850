package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A command that is killed after each of its steps, and run again, has the result of one whole run. */
class KilledCommandsIT extends AbstractCommandIT {
    private static final String CLAIMS_AND_ROWS =
            "select count(*) || ' claims ' || array(select amount from NAME order by 1)::text"
                    + " from processed_events where consumer = 'NAME'";

    /** More than a search returns. The server copies 1,000 at a time. */
    private static final int DOCUMENTS = 10_500;

    private StepKiller killer;
    private Connection observer;

    @BeforeEach
    void startProxies() throws SQLException {
        killer = new StepKiller(stack);
        observer = stack.database.connection();
    }

    @AfterEach
    void stopProxies() throws SQLException {
        killer.close();
        observer.close();
    }

    @Test
    @Tag("slow")
    void skipLosesNoEarlierRecordAndReplayReadsAgain() throws Exception {
        jdbcSink();
        set("connection.url=" + killer.databaseUrl(() -> query(CLAIMS_AND_ROWS)));
        pay(1);
        deploy();
        awaitStatus("idle");
        connect().stop(name); // so that the next two come in one batch
        pay(2);
        send("broken", "no JSON");
        connect().requestResume(name);
        awaitStatus("failed");

        assertThat(finish("skip NAME --record NAME:0:2 --execute"))
                .containsExactly("PUT stop", "2 claims {1,2}", "PATCH offsets", "PUT resume");
        useQueue();
        deploy();
        pay(700);
        awaitStatus("idle");
        sql("alter table NAME drop constraint small");
        assertThat(finish("replay NAME --from beginning --force --execute"))
                .contains("PUT stop", "PATCH offsets", "PUT resume");

        awaitStatus("idle");
        assertThat(amounts()).containsExactly("1", "2", "700");
    }

    @Test
    @Tag("slow")
    void reapplyRepeatsOnceAndGivesARejectedEventItsClaimBack() throws Exception {
        jdbcSink();
        set("connection.url=" + killer.databaseUrl(() -> query(CLAIMS_AND_ROWS)));
        sql("create unique index on NAME (amount) where amount = 1");
        pay(1, 2);
        deploy();
        awaitStatus("idle");

        assertThat(finish(confirmed("reapply NAME --key k1 --key k2 --out-of-order")))
                .containsExactly("1 claims {1,2}", "2 claims {1,2,2}");

        assertThat(query(CLAIMS_AND_ROWS)).isEqualTo("2 claims {1,2,2}");
    }

    /** The converter fails before the sink has committed anything, so a stopped connector shows no trace of it. */
    @Test
    @Tag("slow") // RepairInPlaceIT interrupts a correction in CI.
    void correctsInPlaceOnce() throws Exception {
        jdbcSink();
        set("connection.url=" + killer.databaseUrl(() -> query(CLAIMS_AND_ROWS)));
        set("statements.pay.sql=insert into NAME values (:amount::int + (select count(*) from NAME))");
        send("ann", "{\"amount\":10}");
        send("ann", "no JSON");
        send("ann", "{\"amount\":30}");
        deploy();
        awaitFailure();

        assertThat(finish("reapply NAME --record NAME:0:1 --execute --value-file " + stack.file("{\"amount\":20}")))
                .containsSubsequence("PUT stop", "1 claims {10}", "2 claims {10,21}", "PATCH offsets", "PUT resume");

        awaitOffset(3);
        assertThat(amounts()).containsExactly("10", "21", "32");
        run("decisions NAME").prints("corrected").hides("interrupted");
    }

    /** A request that a killed run has left in doubt is sent again under its idempotency key. */
    @Test
    @Tag("slow")
    void correctsRequestInPlace() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            String statuses = "select array(select status from deliveries where consumer = 'NAME' order by 1)::text";
            set(
                    "idempotency.key.header=Idempotency-Key",
                    "delivery.connection.url=" + killer.databaseUrl(() -> query(statuses)));
            pay(1);
            deploy();
            awaitOffset(1);
            connect().stop(name); // so that the next records come in one batch
            send("ann", "first", "{\"amount\":10}");
            send("ann", "second", "no JSON");
            send("ann", "third", "{\"amount\":30}");
            connect().requestResume(name);
            awaitFailure();

            finish("reapply NAME --record NAME:0:2 --execute --value-file " + stack.file("{\"amount\":20}"));

            awaitOffset(4);
            assertThat(service.received.stream().distinct())
                    .containsExactly("{\"amount\":1}", "{\"amount\":10}", "{\"amount\":20}", "{\"amount\":30}");
        }
    }

    @Test
    void dismissesAndRedrivesOnce() throws Exception {
        rejectTwoPayments();

        assertThat(finish("dead-letters dismiss NAME --key k701 --execute"))
                .containsExactly("0 claims {}", "1 claims {}");
        assertThat(finish("dead-letters redrive NAME --all --execute")).containsExactly("2 claims {702}");

        assertThat(trace("--key k701 --key k702")).containsExactly("dismissed", "applied");
        run("dead-letters list NAME").exits(0);
    }

    @Test
    @Tag("slow")
    void reappliesDismissedDeadLetterOnce() throws Exception {
        rejectTwoPayments();
        run("dead-letters dismiss NAME --key k701 --execute").exits(0);
        run("dead-letters redrive NAME --all --execute").exits(0);

        assertThat(finish(confirmed("reapply NAME --record NAME:0:0 --out-of-order")))
                .containsExactly("1 claims {702}", "2 claims {701,702}");

        assertThat(trace("--key k701")).containsExactly("applied");
        run("dead-letters list NAME").exits(0);
    }

    /** Afterwards the table accepts them. */
    private void rejectTwoPayments() throws Exception {
        jdbcSink();
        useQueue();
        set("connection.url="
                + killer.databaseUrl(() -> query(CLAIMS_AND_ROWS)
                        + (stack.admin.listTopics().names().get().contains("dead." + name + ".resolved")
                                ? ""
                                : " before any decision")));
        pay(701, 702);
        deploy();
        awaitStatus("idle");
        sql("alter table NAME drop constraint small");
    }

    @Test
    @Tag("slow")
    void decideRestartsTheTaskAndTheRequestIsSentOnceMore() throws Exception {
        try (Service service = new Service(Service.NO_ANSWER)) {
            httpSink(service);
            set(
                    "idempotency.key.header=",
                    "behavior.on.unknown=fail",
                    "delivery.connection.url="
                            + killer.databaseUrl(
                                    () -> query(
                                            "select count(*) || ' unknown' from deliveries where consumer = 'NAME' and status = 'unknown'")));
            pay(1);
            deploy();
            awaitStatus("failed");
            service.status = 200;

            assertThat(finish("unknown decide NAME not-done --id NAME-k1 --execute", this::awaitRestartedTask))
                    .containsExactly("0 unknown", "POST tasks/0/restart");

            awaitStatus("idle");
            assertThat(service.received).hasSize(2);
        }
    }

    @Test
    @Tag("slow")
    void moveIndexKeepsAllPagesWithTheirVersionsAndDeletions() throws Exception {
        searchSink();
        set("connection.url=" + killer.searchUrl(), "version.from=header.version", "delete.mode=soft");
        List<Future<?>> sent = IntStream.rangeClosed(1, DOCUMENTS)
                .<Future<?>>mapToObj(number -> change("d" + number, number, "{\"n\":" + number + "}"))
                .toList();
        sent.get(DOCUMENTS - 1).get();
        change("gone", 1, "{\"title\":\"first\"}").get();
        change("gone", 9, null).get();
        deploy();
        awaitStatus("idle");

        assertThat(finish("move-index NAME --from NAME --to NAME-2 --remove-old --execute"))
                .containsSubsequence(
                        "PUT /" + name + "-2",
                        "PUT stop",
                        "POST /_reindex",
                        "PUT config",
                        "PUT resume",
                        "POST /_aliases");

        change("gone", 8, "{\"title\":\"late\"}").get();
        change("new", 1, "{}").get();
        awaitStatus("idle");
        assertThat(get(name + "/_doc/gone"))
                .contains(name + "-2", "\"_version\":9")
                .doesNotContain("title");
        assertThat(get(name + "-2/_doc/new")).contains("\"found\":true");
        for (String half : List.of("%3C%3D", "%3E")) {
            assertThat(new ObjectMapper()
                            .readTree(get(name + "-2/_search?version=true&size=9999&q=n:" + half + DOCUMENTS / 2))
                            .at("/hits/hits"))
                    .hasSize(DOCUMENTS / 2)
                    .allMatch(hit -> hit.path("_version").equals(hit.at("/_source/n")));
        }
    }

    /** No decision is taken while the request is being sent. */
    private void awaitRestartedTask(Set<String> steps) {
        if (steps.stream().anyMatch(step -> step.endsWith("/restart"))) {
            awaitStatus("idle");
        }
    }

    private Future<?> change(String id, int version, String value) {
        ProducerRecord<String, String> record = new ProducerRecord<>(name, id, value);
        record.headers().add("version", Integer.toString(version).getBytes(UTF_8));
        return stack.producer.send(record);
    }

    private List<String> finish(String line) throws Exception {
        return finish(line, steps -> {});
    }

    private List<String> finish(String line, Consumer<Set<String>> beforeEachRun) throws Exception {
        return killer.finish(line.replace("NAME", name), beforeEachRun).stream()
                .map(step -> step.replace("/connectors/" + name + "/", ""))
                .toList();
    }

    private String query(String sql) throws SQLException {
        try (Statement statement = observer.createStatement();
                ResultSet row = statement.executeQuery(sql.replace("NAME", name))) {
            row.next();
            return row.getString(1);
        }
    }
}
