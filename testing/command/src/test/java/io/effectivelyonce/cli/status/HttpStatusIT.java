package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** What {@code status} says of an HTTP sink. */
class HttpStatusIT extends AbstractCommandIT {

    @Test
    void countsUnknownRequestOnce() throws Exception {
        try (Service service = new Service(Service.NO_ANSWER)) {
            httpSink(service);
            set("idempotency.key.header=", "behavior.on.unknown=skip");
            pay(1);
            deploy();
            awaitOffset(1);

            Run status = run("status NAME --json").exits(1).prints("requests in doubt: 1");
            assertThat(status.json().findValuesAsText("requests-in-doubt")).containsExactly("1");

            run("replay NAME --from beginning --force --execute").exits(0);
            awaitOffset(1);
            assertThat(service.received).hasSize(1);
            assertThat(run("unknown list NAME --json").json().findValuesAsText("attempt"))
                    .containsExactly("1");

            run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);
            assertThat(run("status NAME --json").hides("in doubt").json().findValuesAsText("requests-in-doubt"))
                    .containsExactly("0");
        }
    }

    @Test
    void aServerThatAnswersWith500IsNamedAndNotCalledDown() throws Exception {
        try (Service service = new Service(500)) {
            httpSink(service);
            set("idempotency.key.header=Idempotency-Key");
            pay(1);
            deploy();

            String server = URI.create(service.url()).getAuthority();
            awaitCommand()
                    .untilAsserted(() -> run("status NAME")
                            .exits(1)
                            .prints("stuck", "the server responds with a status of 500 or above: " + server)
                            .hides("is down"));
        }
    }

    @Test
    void namesServerThatRefusesCredentials() throws Exception {
        try (Service service = new Service(401)) {
            sql("create role NAME superuser login password '" + SecuredStack.PASSWORD + "'");
            httpSink(service);
            set("delivery.table=NAME", "idempotency.key.header=Idempotency-Key");
            set("delivery.connection.user=NAME", "delivery.connection.password=" + stack.secret("token"));
            pay(1);
            deploy();

            String refuses = "the server rejects the credentials: ";
            awaitStatus(refuses + URI.create(service.url()).getAuthority() + " (status 401)");
            service.status = 200;
            awaitOffset(1);

            sql("alter role NAME nologin");
            sql("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'NAME'");
            pay(2);
            awaitStatus(refuses + "127.0.0.1:" + stack.servers.postgres().port() + " (error code 28000)");
            sql("alter role NAME login");
            awaitOffset(2);
        }
    }

    @Test
    void namesTokenServerAndItsStatus() throws Exception {
        try (Service service = new Service(200);
                Service tokens = new Service(401)) {
            httpSink(service);
            set("auth.type=OAUTH2", "oauth2.token.url=" + tokens.url(), "oauth2.client.id=shop");
            set("oauth2.client.secret=" + stack.secret("token"));
            pay(1);
            deploy();

            String lacksToken = "can't obtain its OAuth token or secret for "
                    + URI.create(service.url()).getAuthority();
            awaitStatus(lacksToken + " (status 401)");
            tokens.status = 503;
            awaitStatus(lacksToken + " (status 503)");

            tokens.body = "{\"access_token\":\"new\",\"expires_in\":3600}";
            tokens.status = 200;
            awaitOffset(1);
        }
    }

    @Test
    void namesTokenServerThatIsDown() throws Exception {
        try (Service service = new Service(200)) {
            String tokenUrl;
            try (Service tokens = new Service(200)) {
                tokenUrl = tokens.url();
            }
            httpSink(service);
            set("auth.type=OAUTH2", "oauth2.token.url=" + tokenUrl, "oauth2.client.id=shop");
            set("oauth2.client.secret=" + stack.secret("token"), "connection.validate=false");
            pay(1);
            deploy();

            awaitStatus("the server is down or can't be reached: "
                    + URI.create(tokenUrl).getAuthority());
        }
    }

    @Test
    void namesDatabaseOfDeliveryTable() throws Exception {
        try (Service service = new Service(200);
                Connection other = stack.database.connection()) {
            httpSink(service);
            set("delivery.table=NAME");
            pay(1);
            deploy();
            awaitOffset(1);
            String database = "127.0.0.1:" + stack.servers.postgres().port();

            // The commit hangs without an error, as on MySQL while the binary log's disk is full.
            Sql.text(other, "select pg_advisory_lock(hashtext(?))", name);
            atEachCommit("while not pg_try_advisory_xact_lock(hashtext('NAME')) loop perform pg_sleep(0.1); end loop");
            sql("create constraint trigger trouble after insert on NAME initially deferred"
                    + " for each row execute function NAME()");
            pay(2);
            awaitWaitAtSecondRecord();
            run("status NAME").exits(1).prints("stuck", "is blocking the transaction on " + database);

            atEachCommit("raise disk_full");
            sql("select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'"
                    + " and query ilike '%commit%'");
            awaitStatus("a table on " + database + " accepts no writes");
            run("status NAME")
                    .exits(1)
                    .prints("a renamed column, a missing privilege or a full disk")
                    .hides("is down", URI.create(service.url()).getAuthority());
            assertThat(service.received).hasSize(1);

            atEachCommit("null");
            awaitOffset(2);
        }
    }

    private void atEachCommit(String statement) throws SQLException {
        sql("create or replace function NAME() returns trigger language plpgsql as $$ begin " + statement
                + "; return null; end $$");
    }

    private void awaitWaitAtSecondRecord() {
        awaitCommand()
                .until(() ->
                        stack
                                .admin
                                .listConsumerGroupOffsets(group())
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .values()
                                .stream()
                                .anyMatch(commit -> commit.metadata().contains("WAITING")));
    }

    @Test
    void namesLookupHostThatIsDown() throws Exception {
        try (Service service = new Service(Service.NO_ANSWER);
                TcpProxy lookup = new TcpProxy(URI.create(service.url()).getPort())) {
            lookup.disconnect();
            String host = "127.0.0.1:" + lookup.port();
            httpSink(service);
            set("idempotency.key.header=", "behavior.on.unknown=reconcile");
            set("reconcile.url=http://" + host + "/${header.id}");
            pay(1);
            deploy();

            awaitStatus("the server is down or can't be reached: " + host);
        }
    }

    @Test
    void namesUntrustedCertificate() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
        }
        // The worker's own REST API has a certificate of an authority that the sink doesn't know.
        set("http.api.url=" + stack.connectUrl());
        pay(1);
        deploy();

        awaitCommand()
                .untilAsserted(() -> run("status NAME")
                        .exits(1)
                        .prints("stuck", "https.ssl.truststore.location: ")
                        .hides("is down"));
    }
}
