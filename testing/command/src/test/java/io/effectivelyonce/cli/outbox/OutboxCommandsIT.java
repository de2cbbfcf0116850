package io.effectivelyonce.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.cli.AbstractCommandIT;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code status} and {@code trace} say of an outbox that outbox-source polls. */
class OutboxCommandsIT extends AbstractCommandIT {
    @BeforeEach
    void configureSource() throws SQLException {
        sql("""
                create table NAME (id text primary key, topic text default 'NAME', payload jsonb, status text default 'new',
                  due_at timestamptz, created_at timestamptz not null default now(), seq bigserial)""");
        config.remove("topics");
        useDatabase("connection.");
        set(
                "connector.class=PollingOutboxSourceConnector",
                "errors.retry.timeout=-1",
                "table.name=NAME",
                "order.column=seq",
                "pending.condition=status = 'new'",
                "published.assignments=status = 'sent'",
                "due.column=due_at",
                "transforms=outbox",
                "transforms.outbox.type=io.effectivelyonce.outbox.OutboxEventRouter",
                "transforms.outbox.table.field.event.key=payload.order",
                "transforms.outbox.route.by.field=topic",
                "transforms.outbox.route.topic.replacement=$1",
                "transforms.outbox.behavior.on.invalid.row=quarantine",
                "transforms.outbox.quarantine.topic=NAME.quarantine");
    }

    @Test
    void whateverKeepsRowsWaitingIsStuckWithItsCause() throws Exception {
        deploy();
        awaitStatus("idle", "advice: Each poll may read all");
        run("status NAME --verbose").prints("CREATE INDEX CONCURRENTLY");

        connect().pause(name);
        run("status NAME").exits(1).prints("paused");
        sql(
                "insert into NAME (id, topic, payload, created_at) values ('a', 'NAME.missing', '{\"order\": 1}', now() - interval '1 hour')");
        assertThat(run("status NAME --json")
                        .exits(1)
                        .prints("paused", "1 unpublished row", "/resume")
                        .json()
                        .at("/connectors/0/lag")
                        .asInt())
                .isOne();
        connect().stop(name);
        run("status NAME").exits(0).prints("stopped", "1 unpublished row", "/resume");

        connect().resume(name);
        awaitStatus("stuck", "the topic " + name + ".missing doesn't exist");

        try (Connection other = stack.database.connection()) {
            other.createStatement().execute("begin; select from " + name + " for update");
            stack.servers.kafka().createTopic(name + ".missing", 1);
            awaitStatus("stuck", "lock", "pg_stat_activity");
            assertThat(traced("--id a")).containsExactly("published");
        }
        awaitStatus("idle");
    }

    @Test
    void rowsThatNoTaskTakesAreStuckHoweverYoungTheyAre() throws Exception {
        sql("insert into NAME (id) values ('a')");

        run("status " + configFile()).exits(1).prints("stuck", "no task has picked up a row", "1 unpublished row");
    }

    @Test
    void aBacklogFromWhichRowsLeaveIsMovingOrBehind() throws Exception {
        sql("insert into NAME (id, payload) select n, '{\"order\": 1}' from generate_series(1, 2) n");
        // Each published row brings a new one, so the backlog lasts on any machine. The pause only spares the servers.
        sql("""
                create table NAME_age as select interval '0' as age;
                create function NAME() returns trigger language plpgsql as $$ begin
                  insert into NAME (id, payload, created_at) values (gen_random_uuid(), new.payload, now() - (select age from NAME_age));
                  perform pg_sleep(0.1); return new; end $$;
                create trigger refill before update of status on NAME for each row execute function NAME()""");
        set("batch.size=1");
        deploy();
        awaitStatus("moving", "unpublished rows");

        sql("update NAME_age set age = interval '1 hour'");
        awaitStatus("behind");
    }

    @Test
    void aTraceBeginsAtTheOutbox() throws Exception {
        logInToKafka();
        stack.servers.kafka().createTopic(name + ".quarantine", 1);
        sql("""
                insert into NAME (id, topic, payload, status, due_at) values
                  ('sent', 'NAME', '{"order": "o-1"}', 'new', null), ('invalid', 'no topic', '{"order": "o-1"}', 'new', null),
                  ('later', 'NAME', '{"order": "o-1"}', 'new', '2100-01-01'), ('cancelled', 'NAME', '{"order": "o-1"}', 'cancelled', null),
                  ('deleted', 'NAME', '{"order": "o-2", "follows": "o-1"}', 'new', null), ('other', 'NAME', '{"order": "o-10"}', 'new', null)""");
        deploy();
        await().atMost(LIMIT)
                .until(() -> stack.database
                                .rows("select id from " + name + " where status = 'sent'")
                                .size()
                        == 4);
        connect().pause(name);
        sql(
                "delete from NAME where id = 'deleted'; insert into NAME (id, payload) values ('waiting', '{\"order\": \"o-1\"}')");

        awaitCommand()
                .untilAsserted(() -> assertThat(traced("--key o-1"))
                        .containsExactlyInAnyOrder("published", "quarantined", "not-due", "not-pending", "waiting"));
        run("trace --key o-1").exits(0).prints(name + ":0:0", name + ".quarantine:0:0", "valid topic name");
        run("trace NAME --id deleted").exits(0).prints("published", name + ":0:1");
        run("trace NAME --id unknown").exits(1).prints("No such event");
    }

    private List<String> traced(String choice) {
        return run("trace NAME --json " + choice).exits(0).json().path("outbox").findValuesAsText("state");
    }
}
