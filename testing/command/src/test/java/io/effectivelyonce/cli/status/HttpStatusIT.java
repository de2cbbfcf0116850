package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.net.URI;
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
