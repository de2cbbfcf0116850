package io.effectivelyonce.http.simulation;

import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.delivery.table.RequestStatus;
import io.effectivelyonce.delivery.table.SimulatedDatabase;
import io.effectivelyonce.http.simulation.SimulatedSender.Request;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The guarantees of the HTTP sink. It is told what happens in a run, and throws an {@link AssertionError} as soon as
 * one is broken.
 */
final class Checks implements SimulatedDatabase.Observer {
    /** An event that was paid before the run, by which the sink can test {@code reconcile.url}. */
    static final String EARLIER_EVENT = "e0";

    /** What has happened to one event. */
    private static final class Story {
        /** The requests for which the receiver has begun a payment. */
        int accepted;

        boolean paid;
        int requestsAtReceiver;
        int recordsRead;
        boolean wasUnknown;
        boolean wasRecordedAsSent;
        boolean lostInFailover;
        boolean hadOtherBody;

        /** When the lease of each task's last attempt ends. */
        final Map<String, Long> leaseEndByTask = new HashMap<>();
    }

    private final SimulatedScheduler scheduler;
    private final Scenario scenario;
    private final Setup setup;
    private final Map<String, Story> stories = new HashMap<>();

    Checks(SimulatedScheduler scheduler, Scenario scenario) {
        this.scheduler = scheduler;
        this.scenario = scenario;
        this.setup = scenario.setup();
        story(EARLIER_EVENT).paid = true;
    }

    private Story story(String event) {
        return stories.computeIfAbsent(event, absent -> new Story());
    }

    private static void require(boolean condition, String guarantee, Object detail) {
        if (!condition) {
            throw new AssertionError(guarantee + ": " + detail);
        }
    }

    boolean isInvalid(String event) {
        return scenario.events().stream().anyMatch(each -> each.id().equals(event) && each.invalid());
    }

    boolean hasEffect(String event) {
        return story(event).paid;
    }

    boolean isAtReceiver(String event) {
        return story(event).requestsAtReceiver > 0;
    }

    /** Whether an offset may pass the event's records without a dead letter. */
    boolean hasOutcome(String event) {
        return story(event).paid || (setup.onUnknown() == OnUnknown.SKIP && story(event).wasUnknown);
    }

    void read(String event) {
        story(event).recordsRead++;
    }

    void lostInFailover(String event) {
        story(event).lostInFailover = true;
    }

    /**
     * A table that has lost commits protects no longer. But a task that has read the event only once still knows its
     * own attempts.
     */
    private static boolean isForgotten(Story story) {
        return story.lostInFailover && story.recordsRead > 1;
    }

    /**
     * Whether the user has chosen to risk a second effect of requests in doubt. Without a table, records that are too
     * old are rejected.
     */
    private boolean resends() {
        return setup.hasTable() && setup.onUnknown() == OnUnknown.RESEND;
    }

    @Override
    public void claimed(String task, String event, long leaseEnd) {
        Story story = story(event);
        require(!story.wasRecordedAsSent || story.lostInFailover, "a request that was sent is claimed again", event);
        story.leaseEndByTask.put(task, leaseEnd);
    }

    @Override
    public void recorded(String event, RequestStatus status) {
        Story story = story(event);
        switch (status) {
            case SENT -> {
                require(story.paid, "a request without an effect is recorded as sent", event);
                story.wasRecordedAsSent = true;
            }
            case UNKNOWN -> {
                require(!scenario.faults().isEmpty(), "a request is unknown without a cause", event);
                story.wasUnknown = true;
            }
            default ->
                require(
                        story.accepted == 0 || resends() || isForgotten(story),
                        "a request with an effect is recorded as not done",
                        event);
        }
    }

    /** A task hands a request to the network. */
    void sending(Request request) {
        Story story = story(request.event());
        story.requestsAtReceiver++;
        require(request.key().isPresent() == setup.hasKeys(), "a request lacks its key", request);
        if (setup.hasTable()) {
            Long leaseEnd = story.leaseEndByTask.get(request.task());
            require(leaseEnd != null, "a request is sent without a claim", request);
            // Without a key, no other task may take over while the request can be in flight.
            long needed = setup.hasKeys() ? 0 : Setup.TIMEOUT.toNanos();
            require(scheduler.now() + needed <= leaseEnd, "a request outlasts the lease of its claim", request);
        }
    }

    /** The receiver begins the work for a request. */
    void accepting(Request request) {
        Story story = story(request.event());
        story.accepted++;
        require(story.accepted == 1 || resends() || isForgotten(story), "an effect happens twice", request);
        requireOrder(request.event());
    }

    /** Earlier events with the same key have their outcome, unless a copy without a key lets this one overtake them. */
    private void requireOrder(String event) {
        List<Event> copies = scenario.events().stream()
                .filter(each -> each.id().equals(event))
                .toList();
        if (copies.stream().anyMatch(copy -> copy.key() == Event.NO_KEY)) {
            return;
        }
        for (Event earlier : scenario.events().subList(0, scenario.events().indexOf(copies.get(0)))) {
            boolean mayBeRejected = earlier.invalid() || story(earlier.id()).hadOtherBody || mayBeTooOld();
            require(
                    earlier.key() != copies.get(0).key() || hasOutcome(earlier.id()) || mayBeRejected,
                    "an event overtakes an earlier one with its key",
                    event + " before " + earlier.id());
        }
    }

    void paid(Request request) {
        story(request.event()).paid = true;
    }

    void ended(Request request) {
        story(request.event()).requestsAtReceiver--;
    }

    void keyCameWithAnotherBody(Request request) {
        Story story = story(request.event());
        story.hadOtherBody = true;
        require(!setup.hasTable() || isForgotten(story), "a key is repeated with another body", request);
    }

    /** The clock of a worker may be three seconds ahead. */
    private boolean mayBeTooOld() {
        Duration age = Duration.between(Event.TIME, SimulatedScheduler.BEGIN).plusNanos(scheduler.now());
        return !setup.hasTable() && age.plusSeconds(3).toSeconds() >= setup.window();
    }

    void rejected(String event, Throwable error) {
        boolean tooOld = mayBeTooOld() && error.getMessage().contains("key.window.ms");
        boolean rejectedBefore = error.getMessage().contains("was rejected before");
        require(
                isInvalid(event)
                        || tooOld
                        || (story(event).hadOtherBody
                                && (rejectedBefore || error.getMessage().contains(RecordException.PROBABLY_DELIVERED))),
                "a valid record is rejected",
                event + ", " + error.getMessage());
    }

    void taskFailed(Throwable error) {
        require(
                setup.onUnknown() == OnUnknown.FAIL
                        && error.getMessage().contains("it is unknown whether the request was processed"),
                "a task fails without a reason",
                error.getMessage());
    }
}
