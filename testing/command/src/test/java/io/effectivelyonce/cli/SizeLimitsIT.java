package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.sink.RecordException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tries the CLI's limits in docs/reference/size-limits.md with that page's heap: a command works at the limit, and
 * fails with a fix beyond it. The tests write the queues themselves, which is far quicker than a sink.
 */
@Tag("slow")
class SizeLimitsIT extends AbstractCommandIT {
    private static final String REFUSAL = "half of the CLI's heap";
    private static final String VALUE = "{\"amount\":100}";
    private static final String LARGE_VALUE = "{\"amount\":1,\"text\":\"" + "x".repeat(500_000) + "\"}";

    @Test
    void limitsDeadLetters() throws Exception {
        deployWithDeadLetters(160_000);
        inPagesHeap("dead-letters list NAME").exits(1).prints("open: 160000");

        produce(160_000, 450_000, this::deadLetter);
        inPagesHeap("dead-letters list NAME").exits(3).prints(REFUSAL, "select fewer");
        inPagesHeap("replay NAME --from beginning").hides(REFUSAL, "OutOfMemoryError");
        produce(450_000, 500_000, this::deadLetter);
        inPagesHeap("replay NAME --from beginning").exits(3).prints(REFUSAL, "close the old ones");
        inPagesHeap("dead-letters list NAME --record NAME:0:499999").exits(1).prints("open: 1");
    }

    /** Each write waits for Kafka and for a commit, so only the dry run has the full size. */
    @Test
    void redrivesThousandDeadLettersAndPlansHundredThousand() throws Exception {
        int planned = 100_000;
        int count = planned + 1_000;
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "dedupe.table.name=NAME_claims", "preserve.key.order=true");
        produce(0, count, offset -> event(name, offset));
        deployAt(count);
        produce(planned, count, this::deadLetter);
        produce(count, count + 1, offset -> event(name, offset));
        awaitOffset(count + 1);
        connect().stop(name);
        // The unread record belongs to the blocked key, which makes the command read the DLQ and the decisions again.
        send(idOf(count), idOf(count + 1), VALUE);
        sql("alter table NAME drop constraint small");

        String redrive = "dead-letters redrive NAME --all --force";
        inPagesHeap(redrive + " --execute").exits(0).prints("1001 of 1001");
        assertThat(amounts()).hasSize(1_001);

        produce(0, planned, this::deadLetter);
        inPagesHeap(redrive).exits(0).prints("apply these 100000 records");
    }

    @Test
    void limitsDecisions() throws Exception {
        deployWithDeadLetters(1_000);
        produce(0, 200_000, this::dismissal);
        inPagesHeap("dead-letters list NAME").exits(0).prints("open: 0");

        produce(200_000, 220_000, this::dismissal);
        inPagesHeap("decisions NAME").exits(3).prints("the decisions in", REFUSAL);
    }

    private void deployWithDeadLetters(int count) throws Exception {
        jdbcSink();
        useQueue();
        set("event.id.from=header.id", "dedupe.table.name=NAME_claims");
        deploy();
        stack.servers.kafka().createTopic("dead." + name + ".resolved", 1);
        connect().awaitRunning(name, LIMIT);
        produce(0, count, this::deadLetter);
    }

    @Test
    void limitsRequestsInDoubt() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            set("delivery.table=NAME");
            deploy();
            pay(1);
            awaitOffset(1);

            addRequestsInDoubt(1, 250_000);
            inPagesHeap("status NAME").exits(1).prints("in doubt: 250000");
            addRequestsInDoubt(250_001, 270_000);
            inPagesHeap("unknown list NAME").exits(3).prints("too many for the CLI's heap");
        }
    }

    @Test
    void limitsRecordsThatAreKept() throws Exception {
        jdbcSink();
        String topic = name + ".wide";
        stack.servers.kafka().createTopic(topic, 300);
        set("topics=" + topic);
        IntFunction<ProducerRecord<String, String>> large =
                number -> new ProducerRecord<>(topic, number, number < 115 ? "early" : "late", LARGE_VALUE);

        produce(0, 240, large);
        inPagesHeap("trace " + configFile() + " --key early").hides(REFUSAL, "OutOfMemoryError");
        inPagesHeap("status " + configFile()).hides(REFUSAL, "OutOfMemoryError");
        produce(240, 300, large);
        inPagesHeap("trace " + configFile() + " --key late").exits(3).prints(REFUSAL, "narrow the search");
        inPagesHeap("status " + configFile()).exits(3).prints("the first records of", REFUSAL);
    }

    private void addRequestsInDoubt(int first, int last) throws Exception {
        sql("insert into NAME (consumer, event_id, status, attempt, claim, lease_until)"
                + " select 'NAME', gen_random_uuid(), 'unknown', 1, gen_random_uuid(), now()"
                + " from generate_series(" + first + ", " + last + ")");
    }

    private static ProducerRecord<String, String> event(String topic, int offset) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, idOf(offset), VALUE);
        record.headers().add("id", idOf(offset).getBytes(UTF_8));
        return record;
    }

    private ProducerRecord<String, String> deadLetter(int offset) {
        ProducerRecord<String, String> record = event("dead." + name, offset);
        // Connect adds the header for the topic first.
        record.headers().add("__connect.errors.topic", name.getBytes(UTF_8));
        Map.of(
                        "partition", "0",
                        "offset", Integer.toString(offset),
                        "connector.name", name,
                        "exception.class.name", RecordException.class.getName(),
                        "exception.message",
                                "topic %s, partition 0, offset %d: event %s: too much"
                                        .formatted(name, offset, idOf(offset)))
                .forEach((header, text) -> record.headers().add("__connect.errors." + header, text.getBytes(UTF_8)));
        return record;
    }

    private ProducerRecord<String, String> dismissal(int offset) {
        String fingerprint = DeadLetter.fingerprint(
                new ConsumerRecord<>(name, 0, offset, idOf(offset).getBytes(UTF_8), VALUE.getBytes(UTF_8)));
        String decision = """
                {"connector": "%s", "decision": "dismissed", "finished": true, "at": "%s", "record": "%s", "id": "%s",
                 "by": "ann", "note": "", "queue": {"dead.%1$s-0": 500000}}""";
        return new ProducerRecord<>(
                "dead." + name + ".resolved",
                idOf(offset),
                decision.formatted(name, Instant.EPOCH, fingerprint, idOf(offset)));
    }

    private static String idOf(int offset) {
        return new UUID(1, offset).toString();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The commands count the records.
    private void produce(int from, int until, IntFunction<ProducerRecord<String, String>> record) {
        IntStream.range(from, until).mapToObj(record).forEach(stack.producer::send);
        stack.producer.flush();
    }

    private Run inPagesHeap(String line) {
        return stack.runWithOptions(
                line.replace("NAME", name) + " --worker-config " + stack.plainWorkerConfig(), "-Xmx256m");
    }
}
