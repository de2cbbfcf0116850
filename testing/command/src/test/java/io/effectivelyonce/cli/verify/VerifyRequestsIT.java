package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that {@code verify} tells an HTTP request that is on its way from one that is in doubt. */
class VerifyRequestsIT extends AbstractCommandIT {
    private Service service;

    @BeforeEach
    void startService() throws IOException {
        service = new Service(200);
        httpSink(service);
        set("idempotency.key.header=", "http.request.timeout.ms=600000");
    }

    @AfterEach
    void stopService() {
        service.close();
    }

    @Test
    void acceptsRequestOnItsWay() throws Exception {
        holdRequest();

        run("verify NAME").exits(0).prints("1 unknown");

        service.releaseResponses();
        awaitOffset(1);
        run("verify NAME").exits(0).prints("1 applied");
    }

    /** With keys, the lease is shorter than the time that the service has for its response. */
    @Test
    void acceptsSlowRequestWithKey() throws Exception {
        set("idempotency.key.header=Idempotency-Key");
        holdRequest();

        updateDelivery("lease_until = now() - interval '1 second'");
        run("verify NAME").exits(0);
        run("unknown list NAME").exits(0);

        updateDelivery("lease_until = now() - interval '1 hour'");
        assertInDoubt();
    }

    @Test
    void failsAtSkippedRequest() throws Exception {
        service.status = Service.NO_ANSWER;
        set("behavior.on.unknown=skip");
        pay(1);
        deploy();
        awaitOffset(1);
        assertInDoubt();

        connect().pause(name);
        assertInDoubt();

        connect().stop(name);
        assertInDoubt();
    }

    @Test
    void failsAtRequestThatStopsTask() throws Exception {
        service.status = Service.NO_ANSWER;
        pay(1);
        deploy();
        awaitFailure();
        assertInDoubt();

        // A task that is killed leaves its row in this state, and no task runs that could still record a result.
        updateDelivery("status = 'sending', lease_until = now() + interval '1 hour'");
        assertInDoubt();
        connect().stop(name);
        assertInDoubt();
    }

    /** Connect still reports a killed worker's task as running, so only the end of the lease shows that it is gone. */
    @Test
    void failsWhenLeaseEnds() throws Exception {
        holdRequest();

        updateDelivery("lease_until = now() - interval '1 second'");

        assertInDoubt();
    }

    private void holdRequest() throws Exception {
        service.holdResponses();
        pay(1);
        deploy();
        connect().awaitRunning(name, LIMIT);
        awaitCommand().until(() -> service.received.size() == 1);
    }

    private void updateDelivery(String assignments) throws SQLException {
        sql("update deliveries set " + assignments + " where consumer = 'NAME'");
    }

    private void assertInDoubt() {
        run("verify NAME").exits(1).prints("1 unknown", name + "-k1", "unknown list");
    }
}
