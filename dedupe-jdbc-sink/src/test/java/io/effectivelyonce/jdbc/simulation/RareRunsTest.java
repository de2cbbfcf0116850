package io.effectivelyonce.jdbc.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.Simulation;
import io.effectivelyonce.sink.simulation.WithoutLog;
import io.effectivelyonce.sink.testing.RandomRuns;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs that few seeds have. Each runs with many schedules, because a change to the sink moves its steps. */
@ExtendWith(WithoutLog.class)
@Tag("system")
class RareRunsTest {
    private static final int MAX_SCHEDULES_IN_BUILD = 30;

    private static void holds(int schedules, String text) {
        Simulation simulation = new Simulation(SimulatedScheduler.POOL);
        Scenario scenario = Scenario.parse(text);
        assertThat(IntStream.range(0, RandomRuns.count(Math.min(schedules, MAX_SCHEDULES_IN_BUILD), schedules))
                        .mapToObj(scenario::variant)
                        .filter(variant -> simulation.run(variant).isPresent())
                        .findFirst()
                        .map(Simulation::report))
                .isEmpty();
    }

    @Test
    void holdsKeyWhoseRowThePreviousOwnerHasCommittedLate() {
        holds(20, """
                Schedule[seed=682015]
                Setup[mode=ROWS, tasks=2, writers=1, batch=2, linger=0, offsets=false, retention=true, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=true, holds=true]
                Event[n=21, partition=0, key=0, kind=BREAKS_CHECK, parent=0, age=6]
                Event[n=24, partition=0, key=0, kind=VALID, parent=0, age=2]
                Fault[after=6, kind=SLOW_STANDBY, choice=11]
                Fault[after=5, kind=REBALANCE, choice=7]""");
    }

    @Test
    void countsHeldRecordsAfterRestartWithoutRecordsOrOffsetsTable() {
        holds(20, """
                Schedule[seed=472826]
                Setup[mode=ROWS, tasks=1, writers=1, batch=4, linger=0, offsets=false, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=true]
                Event[n=1, partition=0, key=0, kind=BREAKS_CHECK, parent=0, age=0]
                Fault[after=2, kind=MORE_PARTITIONS, choice=0]""");
    }

    @Test
    void countsHeldRecordWhoseCommitHadNoAnswer() {
        holds(100, """
                Schedule[seed=1]
                Setup[mode=STATEMENTS, tasks=1, writers=1, batch=1, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=true]
                Event[n=1, partition=0, key=0, kind=BREAKS_CHECK, parent=0, age=0]
                Fault[after=36, kind=LOST_COMMIT_ANSWER, choice=0]""");
    }

    @Test
    void resumesWriterAfterRevokedFailure() {
        holds(100, """
                Schedule[seed=-5134122069963288397]
                Setup[mode=ROWS, tasks=1, writers=1, batch=2, linger=0, offsets=true, retention=false, tolerant=false, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=6, kind=VALID, parent=0, age=0]
                Event[n=3, partition=0, key=0, kind=BREAKS_CHECK, parent=0, age=0]
                Event[n=4, partition=0, key=4, kind=VALID, parent=0, age=0]
                Event[n=6, partition=0, key=5, kind=BREAKS_CHECK, parent=0, age=0]
                Fault[after=2, kind=REBALANCE, choice=6]""");
    }

    @Test
    void anEventThatNoPartitionTakesFailsNoTaskBecauseItWasSentTwice() {
        holds(5, """
                Schedule[seed=1]
                Setup[mode=STATEMENTS, tasks=1, writers=1, batch=2, linger=20, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=1, kind=NO_PARTITION, parent=0, age=0]
                Event[n=1, partition=0, key=1, kind=NO_PARTITION, parent=0, age=0]""");
    }

    @Test
    void theCounterOfAReplacedTaskHidesNoLostCommit() {
        holds(300, """
                Schedule[seed=41]
                Setup[mode=STATEMENTS, tasks=1, writers=2, batch=1, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=2, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=3, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=4, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=5, partition=0, key=1, kind=VALID, parent=0, age=0]
                Fault[after=2, kind=FROZEN_WORKER, choice=4]
                Fault[after=42, kind=FAILOVER, choice=4]""");
    }

    @Test
    void aClockThatIsBehindThatOfTheLastOwnerHidesNoLostCommit() {
        holds(300, """
                Schedule[seed=1]
                Setup[mode=STATEMENTS, tasks=1, writers=2, batch=1, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=2, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=3, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=4, partition=0, key=1, kind=VALID, parent=0, age=0]
                Fault[after=22, kind=CRASH, choice=0]
                Fault[after=40, kind=FAILOVER, choice=2]""");
    }

    @Test
    void aRewindDoesNotPassAnOldEventWhoseDeadLetterIsOnItsWay() {
        holds(100, """
                Schedule[seed=998064]
                Setup[mode=STATEMENTS, tasks=1, writers=1, batch=16, linger=0, offsets=true, retention=true, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=10, partition=0, key=0, kind=WRONG_TYPE, parent=0, age=6]
                Event[n=14, partition=0, key=0, kind=VALID, parent=0, age=3]
                Event[n=15, partition=0, key=0, kind=BREAKS_CHECK, parent=0, age=3]
                Fault[after=35, kind=FAILOVER, choice=11]""");
    }

    @Test
    void deletionsDoNotShowThatATableTakesRows() {
        holds(10, """
                Schedule[seed=538537]
                Setup[mode=VERSIONS, tasks=1, writers=1, batch=1, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=4, partition=0, key=1, kind=VALID, parent=100, age=0]
                Event[n=5, partition=0, key=3, kind=DELETION, parent=0, age=0]
                Event[n=7, partition=0, key=5, kind=DELETION, parent=0, age=0]
                Fault[after=2, kind=REFUSING_TABLE, choice=11]""");
    }

    @Test
    void storesOffsetsOfRevokedRecords() {
        holds(10, """
                Schedule[seed=436634]
                Setup[mode=OVERWRITES, tasks=2, writers=2, batch=16, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=1, key=1, kind=VALID, parent=0, age=0]
                Event[n=5, partition=0, key=0, kind=VALID, parent=0, age=0]
                Fault[after=22, kind=CRASH, choice=2]
                Fault[after=7, kind=REBALANCE, choice=10]
                Fault[after=5, kind=REBALANCE, choice=0]""");
    }

    @Test
    void theOffsetOfARevokedPartitionIsNotStoredUnchecked() {
        holds(30, """
                Schedule[seed=103678]
                Setup[mode=ROWS, tasks=1, writers=1, batch=4, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=11, partition=2, key=2, kind=VALID, parent=0, age=0]
                Fault[after=28, kind=FAILOVER, choice=2]
                Fault[after=4, kind=CRASH, choice=7]
                Fault[after=5, kind=REBALANCE, choice=4]""");
    }

    @Test
    void keepsRowDeletedByAnotherTask() {
        holds(300, """
                Schedule[seed=141543]
                Setup[mode=VERSIONS, tasks=1, writers=1, batch=8, linger=0, offsets=false, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=13, partition=0, key=4, kind=VALID, parent=0, age=0]
                Event[n=14, partition=0, key=4, kind=DELETION, parent=0, age=0]
                Fault[after=6, kind=STUCK_TASK, choice=8]""");
    }

    @Test
    void noticesLossOfRewrittenRecords() {
        holds(60, """
                Schedule[seed=934172]
                Setup[mode=OVERWRITES, tasks=1, writers=1, batch=4, linger=0, offsets=true, retention=false, tolerant=false, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=100, kind=VALID, parent=0, age=0]
                Event[n=2, partition=0, key=2, kind=VALID, parent=0, age=0]
                Event[n=7, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=8, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=9, partition=0, key=2, kind=VALID, parent=0, age=0]
                Event[n=10, partition=0, key=1, kind=VALID, parent=100, age=0]
                Fault[after=31, kind=CRASH, choice=9]
                Fault[after=36, kind=FAILOVER, choice=0]""");
    }

    /** Rows of that partition may keep older values: see {@link Checks#begunAnew}. */
    @Test
    void aRebalanceBeforeItNoticesThatLossCostsOnlyWhatTheRunbookSays() {
        holds(60, """
                Schedule[seed=934172]
                Setup[mode=OVERWRITES, tasks=1, writers=1, batch=4, linger=0, offsets=true, retention=false, tolerant=false, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=100, kind=VALID, parent=0, age=0]
                Event[n=2, partition=0, key=2, kind=VALID, parent=0, age=0]
                Event[n=7, partition=0, key=1, kind=VALID, parent=0, age=0]
                Event[n=8, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=9, partition=0, key=2, kind=VALID, parent=0, age=0]
                Event[n=10, partition=0, key=1, kind=VALID, parent=100, age=0]
                Fault[after=31, kind=CRASH, choice=9]
                Fault[after=36, kind=FAILOVER, choice=0]
                Fault[after=1, kind=REBALANCE, choice=8]""");
    }

    @Test
    void anIdleSinkPausesBetweenItsAttemptsToReachADatabaseThatIsDown() {
        holds(5, """
                Schedule[seed=1]
                Setup[mode=STATEMENTS, tasks=1, writers=1, batch=2, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=1, kind=VALID, parent=0, age=0]
                Fault[after=100, kind=OUTAGE, choice=11]""");
    }

    @Test
    void theNextOwnerReliesOnNoDeleteThatTheStandbyLacks() {
        holds(20, """
                Schedule[seed=1]
                Setup[mode=VERSIONS, tasks=2, writers=1, batch=1, linger=0, offsets=false, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=true, holds=false]
                Event[n=1, partition=0, key=1, kind=DELETION, parent=0, age=0]
                Fault[after=0, kind=SLOW_STANDBY, choice=11]
                Fault[after=0, kind=REBALANCE, choice=0]""");
    }

    @Test
    void replaysUnseenNewerRecordsWithoutScan() {
        holds(20, """
                Schedule[seed=200000]
                Setup[mode=STATEMENTS, tasks=1, writers=1, batch=2, linger=0, offsets=true, retention=true, tolerant=true, slow=false, begin=2, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=2, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=3, partition=0, key=0, kind=VALID, parent=0, age=6]
                Event[n=4, partition=0, key=2, kind=VALID, parent=0, age=2]
                Fault[after=22, kind=REPLAY, choice=5]""");
    }

    @Test
    void commitsRewindToEndAfterSlowCommit() {
        holds(5, """
                Schedule[seed=-7625596976572684868]
                Setup[mode=VERSIONS, tasks=1, writers=2, batch=8, linger=0, offsets=true, retention=false, tolerant=true, slow=false, begin=0, first=0, renames=false, standby=false, holds=false]
                Event[n=1, partition=0, key=0, kind=UNREADABLE, parent=0, age=0]
                Event[n=2, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=3, partition=0, key=4, kind=UNREADABLE, parent=0, age=0]
                Event[n=4, partition=0, key=2, kind=VALID, parent=0, age=0]
                Event[n=5, partition=0, key=4, kind=VALID, parent=0, age=0]
                Event[n=6, partition=1, key=1, kind=BREAKS_CHECK, parent=0, age=0]
                Event[n=7, partition=0, key=0, kind=VALID, parent=0, age=0]
                Event[n=8, partition=0, key=0, kind=UNREADABLE, parent=0, age=0]
                Event[n=3, partition=0, key=4, kind=UNREADABLE, parent=0, age=0]
                Event[n=10, partition=1, key=3, kind=VALID, parent=0, age=0]
                Event[n=11, partition=0, key=4, kind=VALID, parent=0, age=0]
                Event[n=12, partition=1, key=3, kind=VALID, parent=0, age=0]
                Event[n=13, partition=0, key=2, kind=VALID, parent=0, age=0]
                Fault[after=9, kind=REPLAY, choice=11]
                Fault[after=7, kind=SLOW_OFFSET_COMMITS, choice=10]
                Fault[after=7, kind=SLOW_OFFSET_COMMITS, choice=9]
                Fault[after=5, kind=FROZEN_WORKER, choice=8]
                Fault[after=3, kind=CRASH, choice=1]""");
    }
}
