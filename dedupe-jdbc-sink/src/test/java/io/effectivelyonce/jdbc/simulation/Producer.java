package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.jdbc.simulation.MemoryDatabase.SECOND;

import io.effectivelyonce.jdbc.holds.HeldRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Sends the events of a run. With holds, some of them arrive later, and keys move to other partitions. */
final class Producer {
    private final Run run;
    private final Scenario scenario;
    private final Deque<Event> unsent;
    private final List<Event> sent = new ArrayList<>();
    private final Map<Integer, Integer> partitionByKey = new TreeMap<>();
    private int highestNumber;

    Producer(Run run, Scenario scenario) {
        this.run = run;
        this.scenario = scenario;
        this.unsent = new ArrayDeque<>(scenario.events());
        for (Event event : scenario.events()) {
            partitionByKey.put(event.key(), event.partition());
            highestNumber = Math.max(highestNumber, event.n());
        }
    }

    /** Returns the events that the topic has before the sink starts. */
    List<Event> takeFirstEvents() {
        boolean sendsLater = scenario.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.MORE_EVENTS);
        int first = sendsLater ? scenario.setup().begin() + 1 + unsent.size() / 3 : unsent.size();
        while (sent.size() < first && !unsent.isEmpty()) {
            sent.add(unsent.remove());
        }
        return List.copyOf(sent);
    }

    void send(int atMost) {
        for (int i = 0; i < atMost && !unsent.isEmpty(); i++) {
            send(unsent.remove());
        }
    }

    private void send(Event event) {
        Event placed = event.inPartition(partitionByKey.get(event.key()));
        run.history.note("producer", "sends", placed);
        sent.add(placed);
        run.append(placed);
        run.connect.recordsArrived();
    }

    void sendToEachKey() {
        for (int key : partitionByKey.keySet()) {
            Event event = Event.valid(++highestNumber, key);
            run.checks.expect(event);
            send(event);
        }
    }

    void correctHead(int choice) {
        List<Event> heads = run.holds.firstRows().stream()
                .filter(row ->
                        row.state() == HeldRow.State.REJECTED && row.eventId().isPresent())
                .map(run.sink::eventOf)
                // An old event may have had its effect already, which its missing claim wouldn't show.
                .filter(event -> !run.checks.mayBeTooOld(event) && event.age() == 0)
                .toList();
        if (!heads.isEmpty()) {
            run.history.note("producer", "corrects a head", "");
            send(heads.get(choice % heads.size()).corrected());
        }
    }

    /**
     * Kafka keeps no order between partitions, so a key moves only if the sink has safely applied or held its events.
     * And a task learns of other tasks' holds at an assignment, so a key moves to an old partition only with a restart.
     */
    void addPartition(int choice) {
        run.scheduler.await(run.holds::hasHadHead, SECOND);
        run.scheduler.sleep(SECOND / 2);
        boolean restarts = choice % 2 == 0;
        if (restarts) {
            run.connect.stop();
        }
        TopicPartition added = run.addPartition();
        run.connect.partitionAdded(added);
        run.database.replicate();
        for (int key : List.copyOf(partitionByKey.keySet())) {
            if (isCaughtUp(key)) {
                partitionByKey.put(key, restarts ? (key + choice / 2) % (added.partition() + 1) : added.partition());
                run.history.note("producer", "moves a key", key);
            }
        }
        if (restarts) {
            run.connect.start();
        }
    }

    private boolean isCaughtUp(int key) {
        return sent.stream()
                .filter(event -> event.key() == key)
                .allMatch(event -> run.checks.isClosed(event) || run.holds.isHeld(event));
    }
}
