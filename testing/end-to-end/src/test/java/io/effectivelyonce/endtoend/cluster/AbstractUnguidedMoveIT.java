package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sink with the producer's ids is deployed on a mirror by an operator who hasn't read the runbook. */
abstract class AbstractUnguidedMoveIT {
    private final TwoClusters clusters;
    private Payments payments;
    private ClusterMove move;
    private Path backupBeforeMove;

    AbstractUnguidedMoveIT(TwoClusters clusters) {
        this.clusters = clusters;
    }

    @AfterEach
    void deleteConnectors() {
        clusters.deleteConnectors();
    }

    @Test
    void rewritesLostCommitsAtLowerOffsets() throws Exception {
        mirror("lower", 0);
        failOverWithDatabase();
        restoreBackups();
    }

    @Test
    @Tag("slow")
    void rewritesLostCommitsAtHigherOffsets() throws Exception {
        mirror("higher", 500);
        failOverWithDatabase();
        restoreBackups();
    }

    @Test
    @Tag("slow")
    void rewritesLostCommitsAfterReadingWholeMirror() throws Exception {
        mirror("whole", 0);
        move.redeploy(payments.bookings);
        sendAndAssertBookedOnce(5);
        restoreBackups();
    }

    /** The sink's claims begin above all offsets of the mirror, and its offset is set as for a skip. */
    @Test
    void repairsOffsetThatWasSetForward() throws Exception {
        payments = new Payments(clusters, "late");
        move = clusters.move("", payments.bookings, payments.topic);
        payments.abort(move.from(), 200);
        move.expire(payments.topic, 200);
        payments.send(move.from(), 10);
        payments.startBookings("header.id");
        payments.assertBookedOnce();
        Path standby = clusters.postgres().dump(payments.database);
        payments.send(move.from(), 10);
        move.oldTopic(payments.topic).awaitReadBy(payments.bookings);
        move.startMirror();
        move.saveConfigs();
        move.awaitMirror();
        move.oldConnect().stop(payments.bookings);
        clusters.postgres().restore(payments.database, standby);
        move.follow("An unplanned failover", 1);
        payments.abort(move.to(), 300);
        move.paste("begin_at " + payments.bookings + " end");
        assertThat(payments.database.rows("select topic from processed_offsets where next_offset between 200 and 999"))
                .containsExactlyInAnyOrder("late", "late (claims begin)");

        payments.database.run(ClusterMove.block("Prepare the new cluster", "sql", 0));
        move.follow("Translated offsets", 0);
        move.startConnectors();

        sendAndAssertBookedOnce(5);
    }

    private void mirror(String topic, int offsetsBeforeMirror) throws Exception {
        payments = new Payments(clusters, topic);
        move = clusters.move("", payments.bookings, topic);
        payments.startBookings("header.id");
        payments.send(move.from(), 100);
        payments.assertBookedOnce();
        backupBeforeMove = clusters.postgres().dump(payments.database);
        payments.abort(move.from(), 3);
        payments.send(move.from(), 20);
        move.oldTopic(topic).awaitReadBy(payments.bookings);
        move.expire(topic, 90);
        move.to().kafka().createTopic(topic, 1);
        payments.abort(move.to(), offsetsBeforeMirror);
        move.startMirror();
        move.awaitMirror();
    }

    /** The translated offsets say that everything was read, but the database lacks the last payments. */
    private void failOverWithDatabase() throws Exception {
        move.translateOffsets(payments.topic, List.of(payments.bookings));
        move.oldConnect().stop(payments.bookings);
        clusters.postgres().restore(payments.database, backupBeforeMove);
        move.redeploy(payments.bookings);
        payments.assertBookedOnce();
    }

    private void restoreBackups() throws Exception {
        Path backupAfterMove = clusters.postgres().dump(payments.database);
        sendAndAssertBookedOnce(10);
        restore(backupAfterMove);
        restore(backupBeforeMove);
        // The new topic grows past the offset that the backup has from the old topic.
        sendAndAssertBookedOnce(150);
        restore(backupBeforeMove);
    }

    /** The task is stopped meanwhile, so that only the database can show what was lost. */
    private void restore(Path backup) throws Exception {
        move.newConnect().stop(payments.bookings);
        clusters.postgres().restore(payments.database, backup);
        move.newConnect().resume(payments.bookings);
        sendAndAssertBookedOnce(1);
    }

    private void sendAndAssertBookedOnce(int count) {
        payments.send(move.to(), count);
        move.newTopic(payments.topic).awaitReadBy(payments.bookings);
        payments.assertBookedOnce();
    }
}
