package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.SecuredStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the manual's steps after status 500, with the sample for Stripe and a service that stores its responses. */
class StoredFailureIT extends AbstractCommandIT {
    private static final Pattern COMMAND = Pattern.compile("`effectively-once ([^`]+)`");
    private static final String PAYMENT = """
            {"orderId": "o-1", "amountCents": 500, "customer": "cus_1", "paymentMethod": "pm_1"}""";

    private final Map<String, Integer> statusByKey = new ConcurrentHashMap<>();
    private final List<String> charges = new CopyOnWriteArrayList<>();
    private volatile boolean charging;
    private volatile int status = 500;
    private HttpServer service;

    @BeforeEach
    void deploySample() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", this::respond);
        service.start();
        new ObjectMapper()
                .readTree(SecuredStack.ROOT
                        .resolve("connect-configs/receivers/stripe.json")
                        .toFile())
                .path("config")
                .properties()
                .forEach(option ->
                        config.putIfAbsent(option.getKey(), option.getValue().asText()));
        set(
                "http.api.url=http://127.0.0.1:" + service.getAddress().getPort() + "/v1/payment_intents",
                "bearer.token=" + stack.secret("token"),
                "when.in=",
                "delivery.table=NAME",
                "delivery.table.create=true",
                "delivery.consumer=NAME");
        useDatabase("delivery.connection.");
        useQueue();
        deploy();
    }

    @AfterEach
    void stopService() {
        service.stop(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void chargesOnceAfterStatus500(boolean chargedBeforeFailure) throws Exception {
        charging = chargedBeforeFailure;
        String id = UUID.randomUUID().toString();
        send("o-1", id, PAYMENT);
        awaitOffset(1);
        assertThat(run("dead-letters list NAME").exits(1).out())
                .containsSubsequence("why: the request has failed, but", "check with the endpoint", "status 500")
                .doesNotContain("compare the record");
        charging = true;
        status = 200;

        List<String> steps = commandsOnPage(id);
        assertThat(steps).hasSize(3);
        run(steps.get(0)).exits(1).prints(id, "o-1");
        boolean found = !charges.isEmpty();
        if (found) {
            run(steps.get(1)).exits(0);
        } else {
            run(steps.get(1).replace(" sent ", " not-done ")).exits(0);
            run(steps.get(2)).exits(0);
            send("o-1", UUID.randomUUID().toString(), PAYMENT);
            awaitOffset(2);
        }
        assertThat(charges).hasSize(1);

        // When the service has forgotten its keys, only the sink can keep the first event from being charged.
        statusByKey.clear();
        send("o-1", id, PAYMENT);
        awaitOffset(found ? 2 : 3);
        assertThat(charges).hasSize(1);
        run("status NAME").exits(0);
    }

    private static List<String> commandsOnPage(String id) throws IOException {
        String section = Files.readString(SecuredStack.ROOT.resolve("docs/reference/http-rules.md"))
                .split("\n### Retry a declined payment", 2)[1]
                .split("\n#", 2)[0];
        assertThat(section).containsSubsequence("unknown list", "Only if", "under a new ID");
        return COMMAND.matcher(section)
                .results()
                .map(command -> command.group(1).replace("SINK", "NAME").replace("ID", id))
                .toList();
    }

    /** Returns the first status of a key again, whether or not its request has made a charge. */
    private void respond(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (key == null) {
            exchange.sendResponseHeaders(400, -1);
        } else {
            if (statusByKey.putIfAbsent(key, status) != null) {
                exchange.getResponseHeaders().add("Idempotent-Replayed", "true");
            } else if (charging) {
                charges.add(body);
            }
            exchange.sendResponseHeaders(statusByKey.get(key), -1);
        }
        exchange.close();
    }
}
