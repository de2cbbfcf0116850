package io.effectivelyonce.http.delivery;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.HttpResult;
import java.util.Arrays;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * Decides whether a DELETE that found nothing counts as complete. A wrong URL, or a gateway whose backend is down,
 * returns the same response. The response is therefore trusted only if it recurs after the endpoint has proved to be
 * available.
 */
final class Deletions {
    private final EndpointClient client;
    private final Scheduler clock;

    /** When the latest request was sent whose response showed that, on the clock of {@link System#nanoTime()}. */
    private long provedAt;

    /** When each deletion first found nothing. An entry goes with its record, whatever the record's outcome is. */
    private final Map<Delivery<DeliveryRequest>, Long> goneSince = new WeakHashMap<>();

    Deletions(EndpointClient client, Scheduler clock) {
        this.clock = clock;
        this.provedAt = clock.nanoTime();
        this.client = client;
    }

    /** Hands on the result of any request, unless it is a deletion that can't be trusted yet. */
    void confirm(Delivery<DeliveryRequest> delivery, AttemptResult result, long sent, Consumer<AttemptResult> then) {
        if (result.outcome() == AttemptOutcome.DELIVERED) {
            proved(sent);
        }
        long now = clock.nanoTime();
        boolean gone = result.outcome() == AttemptOutcome.DUPLICATE;
        if (gone) {
            goneSince.putIfAbsent(delivery, now);
        }
        if (!gone || provedAt - goneSince.get(delivery) >= 0) {
            then.accept(result);
            return;
        }
        AttemptResult unproved = AttemptResult.of(
                AttemptOutcome.UNRESOLVED,
                result.cause(),
                "status " + result.cause()
                        + " in response to a DELETE. The record counts as a duplicate once another request"
                        + " succeeds, or once the endpoint's header Allow shows that it accepts DELETE at this"
                        + " address. If neither happens, check " + RequestOptions.URL
                        + "; if that address is right, set " + DeliveryOptions.RULES
                        + "=success:404,410 until all deletions are done");
        client.ask(
                "OPTIONS",
                delivery.request().uri(),
                delivery,
                exchange -> {
                    if (allowsDelete(exchange.result())) {
                        proved(now);
                        String message =
                                "the endpoint accepts DELETE at this address, so the request is sent again to confirm status "
                                        + result.cause();
                        then.accept(AttemptResult.of(AttemptOutcome.UNRESOLVED, result.cause(), message)
                                .atOnceIf(true));
                    } else {
                        then.accept(unproved);
                    }
                },
                then);
    }

    private void proved(long sent) {
        provedAt = sent - provedAt > 0 ? sent : provedAt;
    }

    /** Servers that don't support OPTIONS respond with status 405 and also list the methods that they accept. */
    private static boolean allowsDelete(HttpResult result) {
        return result instanceof HttpResult.Response response
                && (response.status() / 100 == 2 || response.status() == 405)
                && response.headers().allValues("allow").stream()
                        .flatMap(methods -> Arrays.stream(methods.split(",", -1)))
                        .anyMatch(method -> method.trim().equals("DELETE"));
    }
}
