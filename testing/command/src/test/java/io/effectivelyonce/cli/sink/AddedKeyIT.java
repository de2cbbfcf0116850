package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Previews edits that give an idempotency key to a sink whose requests have had none. */
class AddedKeyIT extends AbstractCommandIT {
    private static final String HEADER = "idempotency.key.header=Idempotency-Key";
    private static final String SECRET = "webhook.secrets=whsec_" + "A".repeat(32);
    private static final String HARM = "keys that the service has never seen";

    @Test
    void namesKeyUntilUnknownRequestIsSettled() throws Exception {
        try (Service service = new Service(Service.NO_ANSWER)) {
            httpSink(service);
            set("behavior.on.unknown=skip");
            pay(1);
            deploy();
            awaitOffset(1);

            preview(HEADER)
                    .prints(
                            "changed: idempotency.key.header from nothing",
                            HARM,
                            "#resolve-emails-and-requests-in-doubt");
            preview("idempotency.key.body.field=key").prints(HARM);
            preview(SECRET, "behavior.on.unknown=").prints("changed: webhook.secrets: ", HARM);
            preview(SECRET).exits(0).hides("changed:");

            run("unknown decide NAME sent --id NAME-k1 --execute").exits(0);
            preview(HEADER).exits(0).hides("changed:");
        }
    }

    private Run preview(String... edits) {
        Map<String, String> deployed = new HashMap<>(config);
        set(edits);
        String file = configFile();
        config.clear();
        config.putAll(deployed);
        return run("preview " + file + WORKERS_JARS);
    }
}
