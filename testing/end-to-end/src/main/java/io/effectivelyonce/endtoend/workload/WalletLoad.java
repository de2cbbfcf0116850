package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.environment.WalletTables;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Publishes the events of wallets until it is closed, some of them twice, and bad amounts when it is told to. */
public final class WalletLoad implements AutoCloseable {
    /** A statement line as it must be in the end. The lines of a wallet are numbered from 1. */
    public record Line(String wallet, int number, long amount, long balance) {
        /** The value of the event with the right amount. */
        public String value() {
            return value(Long.toString(amount));
        }

        private String value(String writtenAmount) {
            return "{\"number\": " + number + ", \"amount\": " + writtenAmount + "}";
        }
    }

    /**
     * The sink rejects the first before it writes, the database rejects the second, and the third is malformed JSON.
     */
    private static final List<String> BAD_AMOUNTS =
            List.of("\"12,50\"", Integer.toString(WalletTables.TOO_MUCH), "12,50");

    private static final int ACTIVE_WALLETS = 8;
    private static final int EVENTS_PER_REPEAT = 10;

    private final Publisher publisher;
    private final Random random;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Line> lastLines = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> load;
    private RuntimeException failure;
    private int firstActive;

    /** Starts the load, with this time between two events. */
    public WalletLoad(Publisher publisher, Random random, Duration pause) {
        this.publisher = publisher;
        this.random = random;
        load = thread.scheduleWithFixedDelay(this::publishAny, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void publishAny() {
        try {
            if (!thread.isShutdown()) {
                publishValid(wallet(random.nextInt(ACTIVE_WALLETS)));
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /**
     * Publishes each kind of bad amount, followed by a valid event of its wallet. No wallet gets a second bad amount,
     * and each one stays active for a while afterwards.
     *
     * @return the lines that the corrected events must give
     */
    public synchronized List<Line> publishBadAmounts() {
        firstActive += BAD_AMOUNTS.size();
        List<Line> spoilt = new ArrayList<>();
        for (String amount : BAD_AMOUNTS) {
            Line line = nextLine(wallet(ACTIVE_WALLETS / 2 + spoilt.size()));
            publisher.publish(List.of(event(line.wallet(), line.value(amount))));
            publishValid(line.wallet());
            spoilt.add(line);
        }
        return spoilt;
    }

    private String wallet(int amongActive) {
        return "wallet-" + (firstActive + amongActive);
    }

    private void publishValid(String wallet) {
        ProducerRecord<String, String> event = event(wallet, nextLine(wallet).value());
        publisher.publish(lines.size() % EVENTS_PER_REPEAT == 0 ? List.of(event, event) : List.of(event));
    }

    private Line nextLine(String wallet) {
        Line last = lastLines.getOrDefault(wallet, new Line(wallet, 0, 0, 0));
        long amount = 1L + random.nextInt(1000);
        Line line = new Line(wallet, last.number() + 1, amount, last.balance() + amount);
        lastLines.put(wallet, line);
        lines.add(line);
        return line;
    }

    private static ProducerRecord<String, String> event(String wallet, String value) {
        ProducerRecord<String, String> event = new ProducerRecord<>(TopicWatch.WALLETS, wallet, value);
        event.headers().add("id", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        return event;
    }

    /** The lines of all events that were published so far. */
    public synchronized List<Line> lines() {
        if (failure != null) {
            throw new IllegalStateException("The load of the wallets has failed", failure);
        }
        return List.copyOf(lines);
    }

    /** Returns when the last event is published. */
    @Override
    public synchronized void close() {
        load.cancel(false);
        thread.shutdown();
    }
}
