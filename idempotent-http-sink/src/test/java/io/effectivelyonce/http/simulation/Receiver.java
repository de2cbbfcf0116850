package io.effectivelyonce.http.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.http.simulation.SimulatedSender.Request;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A payment service on the virtual clock. It remembers a key for exactly as long as it promises. */
final class Receiver {
    static final String KEY_HEADER = "Idempotency-Key";
    private static final HttpHeaders NO_HEADERS = HttpHeaders.of(Map.of(), (name, value) -> true);

    /** What happens to the requests of some time, and at least to the next one. */
    enum Trouble {
        /** No connection is possible. */
        RECEIVER_DOWN,
        /** The receiver responds with 429 and does nothing. */
        BUSY,
        /** A gateway responds with 502, and the receiver gets nothing. */
        LOST_REQUESTS,
        /** The receiver does the work, and the connection is lost. */
        LOST_RESPONSES,
        /** The receiver does the work, and responds with 500. */
        ERRORS_AFTER_WORK,
        /** A gateway responds with 504, and the receiver does the work afterwards. */
        LATE_WORK,
        /** The request times out, and the receiver does the work afterwards. */
        HANGING_REQUESTS,
        /** A gateway responds to requests and questions with a page that has status 200. */
        MAINTENANCE_PAGE,
        /** That page breaks off before the text by which the sink would recognise it. */
        CUT_PAGES,
        /** The receiver does the work, and the body of its response breaks off. */
        CUT_SUCCESSES
    }

    /** What the receiver knows under an idempotency key. */
    private static final class Remembered {
        final String body;
        final long until;
        boolean done;

        Remembered(String body, long until) {
            this.body = body;
            this.until = until;
        }
    }

    private final SimulatedScheduler scheduler;
    private final History history;
    private final Setup setup;
    private final Checks checks;
    private final SimulatedScheduler.Jvm jvm = new SimulatedScheduler.Jvm();
    private final Map<Trouble, Long> troubleUntil = new EnumMap<>(Trouble.class);
    private final Set<Trouble> hitsNext = EnumSet.noneOf(Trouble.class);
    private final Map<String, Remembered> keys = new HashMap<>();

    Receiver(SimulatedScheduler scheduler, History history, Setup setup, Checks checks) {
        this.scheduler = scheduler;
        this.history = history;
        this.setup = setup;
        this.checks = checks;
    }

    void begin(Trouble trouble, long nanos) {
        troubleUntil.merge(trouble, scheduler.now() + nanos, Math::max);
        hitsNext.add(trouble);
    }

    /** Takes a request from a task, and passes on its result later. */
    void receive(Request request, Consumer<HttpResult> respond) {
        history.note(request.task(), "sends " + request.method(), request.event());
        boolean isPayment = request.method().equals(setup.method().name());
        if (isPayment) {
            checks.sending(request);
        }
        scheduler.start(jvm, () -> {
            pass(SECOND / 200);
            Consumer<HttpResult> once = once(request, respond);
            Optional<Trouble> trouble = currentTrouble();
            boolean isUpload = request.method().equals(LateClaimSender.UPLOAD);
            trouble.filter(each -> !isUpload || refusal(each).isPresent()).ifPresent(each -> hitsNext.remove(each));
            trouble.flatMap(Receiver::refusal).ifPresentOrElse(once, () -> {
                if (isPayment) {
                    pay(request, trouble, once);
                } else if (isUpload) {
                    pass(setup.slow() ? SECOND : SECOND / 50);
                    once.accept(status(checks.isInvalid(request.event()) ? 422 : 200, ""));
                } else {
                    boolean found = request.method().equals("OPTIONS") || checks.hasEffect(request.event());
                    pass(SECOND / 50);
                    once.accept(status(found ? 200 : 404, ""));
                }
            });
            if (isPayment) {
                checks.ended(request);
            }
        });
    }

    /** Passes on only the first result, as a connection does. */
    private Consumer<HttpResult> once(Request request, Consumer<HttpResult> respond) {
        boolean[] responded = {false};
        return result -> {
            if (!responded[0]) {
                responded[0] = true;
                Object what = result instanceof HttpResult.Response response ? response.status() : "nothing";
                history.note("receiver", "responds with " + what, request.event());
                respond.accept(result);
            }
        };
    }

    private Optional<Trouble> currentTrouble() {
        return troubleUntil.keySet().stream()
                .filter(trouble -> hitsNext.contains(trouble) || scheduler.now() < troubleUntil.get(trouble))
                .findFirst();
    }

    /** The result of a request that doesn't reach the service. */
    private static Optional<HttpResult> refusal(Trouble trouble) {
        return switch (trouble) {
            case RECEIVER_DOWN -> Optional.of(new HttpResult.NoResponse(Failure.NOT_CONNECTED, "no connection"));
            case BUSY -> Optional.of(status(429, ""));
            case LOST_REQUESTS -> Optional.of(status(502, ""));
            case MAINTENANCE_PAGE -> Optional.of(status(200, "<html>Back soon</html>"));
            case CUT_PAGES -> Optional.of(cut("<h"));
            default -> Optional.empty();
        };
    }

    private void pay(Request request, Optional<Trouble> trouble, Consumer<HttpResult> respond) {
        Optional<Remembered> known =
                request.key().map(keys::get).filter(remembered -> scheduler.now() < remembered.until);
        boolean works = known.isEmpty() && !checks.isInvalid(request.event());
        Remembered own = new Remembered(request.body(), scheduler.now() + setup.window() * SECOND);
        if (works) {
            checks.accepting(request);
            request.key().ifPresent(key -> keys.put(key, own));
        }
        takeTime(trouble, respond);
        if (works) {
            own.done = true;
            history.note("receiver", "pays", request.event());
            checks.paid(request);
        }
        HttpResult result =
                known.map(remembered -> repeat(request, remembered)).orElseGet(() -> status(works ? 200 : 422, ""));
        pass(SECOND / 200);
        if (trouble.equals(Optional.of(Trouble.LOST_RESPONSES))) {
            respond.accept(new HttpResult.NoResponse(Failure.CUT, "the connection is lost"));
        } else if (trouble.equals(Optional.of(Trouble.CUT_SUCCESSES)) && works) {
            respond.accept(cut("{"));
        } else {
            respond.accept(trouble.equals(Optional.of(Trouble.ERRORS_AFTER_WORK)) ? status(500, "") : result);
        }
    }

    private void takeTime(Optional<Trouble> trouble, Consumer<HttpResult> respond) {
        boolean hangs = trouble.equals(Optional.of(Trouble.HANGING_REQUESTS));
        if (hangs) {
            scheduler.sleep(Setup.TIMEOUT.toNanos());
            respond.accept(new HttpResult.NoResponse(Failure.TOO_LATE, "no response in time"));
        } else if (trouble.equals(Optional.of(Trouble.LATE_WORK))) {
            respond.accept(status(504, ""));
        } else {
            pass(setup.slow() ? SECOND : SECOND / 50);
            return;
        }
        pass(Setup.SETTLING_TIME.toNanos() * 9 / 10);
    }

    private HttpResult repeat(Request request, Remembered remembered) {
        history.note("receiver", "knows the key", request.event());
        if (!remembered.body.equals(request.body())) {
            checks.keyCameWithAnotherBody(request);
            return status(422, "the idempotency key was used with another body");
        }
        return status(remembered.done ? 200 : 409, "");
    }

    private void pass(long atMost) {
        history.step();
        scheduler.sleep(scheduler.random().nextLong(atMost));
    }

    static HttpResult status(int status, String body) {
        return new HttpResult.Response(status, NO_HEADERS, body.getBytes(StandardCharsets.UTF_8), true);
    }

    /** A response with status 200, of whose body only this beginning arrives. */
    private static HttpResult cut(String beginning) {
        return new HttpResult.Response(200, NO_HEADERS, beginning.getBytes(StandardCharsets.UTF_8), false);
    }
}
