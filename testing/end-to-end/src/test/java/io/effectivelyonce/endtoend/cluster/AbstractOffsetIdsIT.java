package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.CommandRun;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sinks whose event ids are offsets meet another topic of the same name, and the operator follows their advice. */
abstract class AbstractOffsetIdsIT {
    private final TwoClusters clusters;
    private Payments payments;
    private List<String> sinks;
    private ClusterMove move;

    AbstractOffsetIdsIT(TwoClusters clusters) {
        this.clusters = clusters;
    }

    @AfterEach
    void deleteConnectors() {
        clusters.deleteConnectors();
    }

    @Test
    @Tag("slow") // CI follows the same repair on an empty topic.
    void repairsSinksOnMirror() throws Exception {
        fillOldTopic("mirrored");
        mirror();
        Instant pause = redeployUntilStopped();

        move.assertLeadsToPage("status " + payments.bookings + " " + payments.receipts);
        move.assertLeadsToPage("skip " + payments.bookings);
        JsonNode verified = CommandRun.on(move.to().connect(), "verify --json --since beginning " + payments.bookings)
                .json();
        assertThat(verified.toString()).contains(ClusterMove.PAGE);
        assertThat(verified.at("/summary/correct").asText()).isEqualTo("0");
        assertRefusesSkipWhenStopped(payments.bookings);

        repair(pause.toString());
    }

    @Test
    void repairsSinksOnEmptyTopic() throws Exception {
        fillOldTopic("empty");
        move.to().kafka().createTopic(payments.topic, 1);
        Instant pause = redeployUntilStopped();

        assertRefusesSkipWhenStopped(payments.receipts);
        assertThat(CommandRun.on(move.to().connect(), "replay --from beginning " + payments.receipts)
                        .output())
                .contains(ClusterMove.PAGE);

        repair(pause.toString());
    }

    @Test
    @Tag("slow")
    void repairsSinksWithTranslatedOffsets() throws Exception {
        fillOldTopic("translated");
        mirror();
        move.translateOffsets(payments.topic, sinks);

        repair(redeployUntilStopped().toString());
    }

    @Test
    @Tag("slow")
    void movesSinksToHigherOffsets() throws Exception {
        fillOldTopic("planned");
        move.to().kafka().createTopic(payments.topic, 1);
        payments.abort(move.to(), 500);
        mirror();
        move.saveConfigs();
        move.follow("A planned move", 2);

        repair("end");
    }

    private void fillOldTopic(String topic) throws Exception {
        payments = new Payments(clusters, topic);
        sinks = List.of(payments.bookings, payments.receipts);
        move = clusters.move("", String.join(" ", sinks), topic);
        payments.startBookings("topic,partition,offset");
        payments.startReceipts("topic,partition,offset");
        payments.send(move.from(), 40);
        payments.send(move.from(), 10);
        sinks.forEach(move.oldTopic(topic)::awaitReadBy);
    }

    private void mirror() throws Exception {
        move.expire(payments.topic, 40);
        move.startMirror();
        move.awaitMirror();
    }

    /** Returns a time between the last payment on the old cluster and the first on the new one. */
    private Instant redeployUntilStopped() {
        Instant pause = Instant.now();
        payments.send(move.to(), 5);
        sinks.forEach(move::redeploy);
        sinks.forEach(move::awaitStop);
        return pause;
    }

    private void assertRefusesSkipWhenStopped(String sink) {
        String offset = move.newConnect().status(sink).toString().replaceFirst(".*?partition 0, offset (\\d+).*", "$1");
        move.newConnect().stop(sink);
        CommandRun run = CommandRun.on(
                move.to().connect(), "skip " + sink + " --execute --record " + payments.topic + ":0:" + offset);
        assertThat(run.objects()).as(run.toString()).isTrue();
        assertThat(run.output()).contains("would then lose a new event", ClusterMove.PAGE);
    }

    private void repair(String time) throws Exception {
        move.beginAnew(time, sinks);
        move.resumeRepaired(sinks);
        payments.send(move.to(), 5);
        sinks.forEach(move.newTopic(payments.topic)::awaitReadBy);
        payments.assertBookedOnce();
        payments.assertMailedOnce();
    }
}
