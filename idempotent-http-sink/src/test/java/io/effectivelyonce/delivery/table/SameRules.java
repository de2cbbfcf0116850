package io.effectivelyonce.delivery.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.sink.EarlierRecords;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Gives a real delivery table and the simulation's table the same random attempts and results, and requires the same
 * responses. So what the simulation shows also holds for PostgreSQL, which has the rules in SQL.
 */
public final class SameRules {
    private static final int TRANSACTIONS = 300;

    /**
     * Transactions with the same events, after which new events begin, since a row that is sent never changes again.
     */
    private static final int SAME_EVENTS = 12;

    private static final RequestStatus[] RESULTS = {
        RequestStatus.NOT_DONE, RequestStatus.UNKNOWN, RequestStatus.REJECTED
    };

    private final SplittableRandom random;
    private final DeliveryTableConfig options;
    private final TableConnection real;
    private final Map<String, List<DeliveryAttempt>> attemptsByEvent = new HashMap<>();

    public SameRules(HttpSinkConfig config, long seed) {
        this.random = new SplittableRandom(seed);
        this.options = config.deliveryTable().orElseThrow();
        this.real = TableConnection.to(
                config, new RefreshableConnectionConfig(options.connection("test")), EarlierRecords.NONE);
    }

    public void check() throws DatabaseException {
        MemoryTable model = new MemoryTable();
        try {
            for (int number = 0; number < TRANSACTIONS; number++) {
                TableWork work = randomWork(number / SAME_EVENTS);
                // A negative lease has ended already, so no time has to pass.
                Duration lease = Duration.ofDays(random.nextBoolean() ? 1 : -1);
                TableWork lookUp = new TableWork(List.of(), work.claimRequests(), true);
                if (work.results().isEmpty()) {
                    assertThat(kinds(real.write(lookUp, lease)))
                            .as("look-up %d", number)
                            .isEqualTo(
                                    kinds(model.copy().write(work, lease, options.resendsRejected(), Instant.EPOCH)));
                }
                DeliveryTable.Written expected = model.write(work, lease, options.resendsRejected(), Instant.EPOCH);
                DeliveryTable.Written actual = real.write(work, lease);

                assertThat(actual.results()).as("transaction %d", number).isEqualTo(expected.results());
                assertThat(answers(actual)).as("transaction %d", number).isEqualTo(answers(expected));
            }
        } finally {
            real.close();
        }
    }

    private TableWork randomWork(int group) {
        TableWork work = TableWork.nothing();
        for (String event : List.of(group + "a", group + "b", group + "c")) {
            List<DeliveryAttempt> earlier = attemptsByEvent.computeIfAbsent(event, absent -> new ArrayList<>());
            if (random.nextInt(3) > 0) {
                RequestStatus status = random.nextInt(12) == 0 ? RequestStatus.SENT : RESULTS[random.nextInt(3)];
                work.results()
                        .add(new TableWork.Result(
                                attemptToFinish(event, earlier, status), status, Optional.empty(), any -> {}));
            }
            if (work.size() == 0 || random.nextInt(3) > 0) {
                boolean repeated = !earlier.isEmpty() && random.nextInt(5) == 0;
                earlier.add(repeated ? earlier.get(earlier.size() - 1) : newAttempt(event));
                work.claimRequests().add(new TableWork.ClaimRequest(earlier.get(earlier.size() - 1), any -> {}));
            }
        }
        return work;
    }

    /** Mostly the latest attempt, sometimes an older one, and at first one that the table has lost. */
    private DeliveryAttempt attemptToFinish(String event, List<DeliveryAttempt> earlier, RequestStatus status) {
        if (earlier.isEmpty()) {
            return newAttempt(event);
        }
        DeliveryAttempt attempt =
                earlier.get(random.nextInt(4) > 0 ? earlier.size() - 1 : random.nextInt(earlier.size()));
        return (status == RequestStatus.UNKNOWN || status == RequestStatus.REJECTED) && random.nextBoolean()
                ? attempt.notSent()
                : attempt;
    }

    private DeliveryAttempt newAttempt(String event) {
        UUID id = new UUID(0, random.nextLong());
        DeliveryRequest request = new DeliveryRequest(
                "POST",
                URI.create("http://receiver.invalid"),
                List.of(),
                id.toString().getBytes(UTF_8),
                event,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new DeliveryAttempt(options.consumer(), "mails", request, id, true, false);
    }

    /** What the sink uses of each response to an attempt, apart from times. */
    private Map<String, String> answers(DeliveryTable.Written written) {
        Map<String, String> answers = new TreeMap<>();
        written.answers().forEach((event, answer) -> answers.put(event, describe(event, answer)));
        return answers;
    }

    private String describe(String event, ClaimResponse answer) {
        if (answer instanceof ClaimResponse.Given given) {
            List<DeliveryAttempt> attempts = attemptsByEvent.get(event);
            byte[] own = attempts.get(attempts.size() - 1).request().body();
            Optional<String> doubt = given.doubt()
                    .map(found -> "in doubt with " + new String(found.body().orElse(own), UTF_8));
            // PostgreSQL doesn't look for a rejection at the first attempt, which can follow one only after lost
            // commits.
            boolean wasRejected = given.attemptNumber() > 1 && given.wasRejected();
            return "attempt " + given.attemptNumber() + ", " + doubt + ", rejected before: " + wasRejected;
        }
        return answer.getClass().getSimpleName();
    }

    /** A look-up reads no bodies, so only the kind of each answer, its number and its doubt can be compared. */
    private static Map<String, String> kinds(DeliveryTable.Written written) {
        Map<String, String> kinds = new TreeMap<>();
        written.answers()
                .forEach((event, answer) -> kinds.put(
                        event,
                        answer instanceof ClaimResponse.Given given
                                ? given.attemptNumber() + " " + given.doubt().isPresent()
                                : answer.getClass().getSimpleName()));
        return kinds;
    }
}
