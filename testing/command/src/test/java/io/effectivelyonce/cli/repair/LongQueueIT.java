package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code bin/bench values} runs the same commands on larger queues. */
class LongQueueIT extends AbstractCommandIT {
    private static final String SMALL_HEAP = "-Xmx64m";

    @Test
    void redrivesMoreBytesThanTheHeapHas() throws Exception {
        rejectRecords(140, "x".repeat(500_000));
        set("statements.pay.sql=insert into NAME values (:n)");
        sql("alter table NAME drop constraint small, add column place serial");
        deploy();

        inSmallHeap("trace NAME --key k").exits(3).prints("half of the CLI's heap; narrow the search");
        Run redriven =
                inSmallHeap("dead-letters redrive NAME --all --execute --json").exits(0);

        assertThat(redriven.json().get("events")).hasSize(140);
        assertThat(redriven.json().get("outcomes")).hasSize(140);
        assertThat(stack.database.rows("select amount from " + name + " order by place"))
                .isEqualTo(IntStream.range(0, 140).mapToObj(Integer::toString).toList());
    }

    @Test
    @Tag("slow")
    void redrivesHeldKeyWithMoreBytesThanTheHeapHas() throws Exception {
        set("preserve.key.order=true", "dedupe.table.name=NAME_claims");
        rejectRecords(140, "x".repeat(500_000));
        set("statements.pay.sql=insert into NAME values (:n)");
        sql("alter table NAME drop constraint small");
        deploy();

        inSmallHeap("verify NAME --verbose --values --json").prints("\"rejected\":140");
        inSmallHeap("dead-letters redrive NAME --key k --execute").exits(0).prints("140 of 140");
        inSmallHeap("dead-letters list NAME --all --values").exits(0).prints("open: 0");
    }

    @Test
    @Tag("slow") // CI reads a large queue in redrivesMoreBytesThanTheHeapHas.
    void checksSinkWithManyClosedDeadLetters() throws Exception {
        rejectRecords(5_001, "x".repeat(14_000));
        set("statements.pay.sql=insert into NAME values (:n)");
        sql("alter table NAME drop constraint small");
        deploy();

        run("replay NAME --from beginning --execute").exits(0);

        awaitCommand().untilAsserted(() -> run("status NAME").exits(0));
        inSmallHeap("verify NAME").exits(0).prints("5001 applied");
    }

    /** The records lack the field {@code amount}. */
    private void rejectRecords(int count, String padding) throws Exception {
        jdbcSink();
        useQueue();
        Future<?> last = CompletableFuture.completedFuture(null);
        for (int n = 0; n < count; n++) {
            last = stack.producer.send(
                    new ProducerRecord<>(name, "k", "{\"n\":" + n + ",\"text\":\"" + padding + "\"}"));
        }
        last.get();
        deploy();
        awaitOffset(count);
    }

    private Run inSmallHeap(String line) {
        return stack.runWithOptions(
                line.replace("NAME", name) + " --worker-config " + stack.plainWorkerConfig(), SMALL_HEAP);
    }
}
