package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.Attempt.CommitKind;
import io.effectivelyonce.jdbc.writer.LockContention.Stage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Chooses how a writer tries to write its next records. {@link #choose} is a pure function. */
final class AttemptPolicy {
    /**
     * Describes the records that are next in a writer's batch.
     *
     * @param commitOf returns, for the position of a record, the kind of commit that the record itself needs
     */
    record Records(int count, IntFunction<CommitKind> commitOf) {}

    /**
     * Describes a writer's use of the server's commit loop.
     *
     * @param messageSize how many records the next message may have
     * @param unconfirmed whether a message with the first record has failed, and may have committed some records
     * @param takesSingleRecords whether a record that needs the loop is sent there even if no other record follows
     */
    record Loop(int messageSize, boolean unconfirmed, boolean takesSingleRecords) {}

    private AttemptPolicy() {}

    /** @param limit how many records the server's speed allows for this writer */
    static Attempt choose(Records records, int limit, Loop loop, LockContention.State contention) {
        int size = countTogether(records, Math.min(limit, contention.batchLimit()));
        boolean takesTurn = contention.stage() != Stage.FREE;
        if (loop.unconfirmed()) {
            // Only the loop can find out which records its failed message has committed.
            return new Attempt(size, CommitKind.LOOP, takesTurn);
        }
        boolean needsLoop = (size > 1 || loop.takesSingleRecords())
                && IntStream.range(0, size).mapToObj(records.commitOf()).anyMatch(CommitKind.LOOP::equals);
        boolean backsOffInLoop = size > 1 && contention.stage() == Stage.EACH_EVENT;
        if (needsLoop || backsOffInLoop) {
            return new Attempt(Math.min(size, loop.messageSize()), CommitKind.LOOP, takesTurn);
        }
        return size == 1 ? Attempt.ALONE : new Attempt(size, CommitKind.SHARED, takesTurn);
    }

    /** Returns how many of the leading records may share a transaction, or a message to the server's commit loop. */
    private static int countTogether(Records records, int limit) {
        int most = Math.min(limit, records.count());
        for (int i = 0; i < most; i++) {
            if (records.commitOf().apply(i) == CommitKind.ALONE) {
                return Math.max(1, i);
            }
        }
        return most;
    }
}
