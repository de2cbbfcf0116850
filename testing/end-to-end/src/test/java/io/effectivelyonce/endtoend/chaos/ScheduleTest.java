package io.effectivelyonce.endtoend.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long SEED = Long.getLong("seed", 22);

    @Test
    void alternatesChosenKinds() {
        assertThat(new Schedule(1).steps(3, List.of("worker killed", "broker killed")))
                .map(step -> step.fault().kind())
                .containsExactly("worker killed", "broker killed", "worker killed");
    }

    @Test
    void theSeedDeterminesEveryFaultAndEveryPause() {
        assertThat(new Schedule(SEED).steps(100)).isEqualTo(new Schedule(SEED).steps(100));
        assertThat(new Schedule(SEED).steps(100)).isNotEqualTo(new Schedule(SEED + 1).steps(100));
    }

    @Test
    void aLongerScheduleBeginsLikeAShorterOne() {
        assertThat(new Schedule(SEED).steps(100))
                .startsWith(new Schedule(SEED).steps(30).toArray(Schedule.Step[]::new));
    }

    @Test
    void everyKindStrikesOnceBeforeAnyStrikesAgain() {
        int kinds = FaultCatalog.kinds().size();
        List<String> first = new Schedule(SEED)
                .steps(kinds).stream().map(step -> step.fault().kind()).toList();

        assertThat(first).doesNotHaveDuplicates().hasSizeGreaterThan(30);
    }

    /** Each of these kinds of faults occurs in every schedule that is long enough. */
    @Test
    void everyDocumentedKindOfFaultIsScheduled() {
        assertThat(new Schedule(SEED)
                        .steps(FaultCatalog.kinds().size()).stream()
                                .map(step -> step.fault().kind()))
                .contains(
                        "worker killed",
                        "worker stopped",
                        "worker frozen beyond its session",
                        "broker killed",
                        "broker restarted",
                        "broker frozen",
                        "business database killed",
                        "business database restarted",
                        "business database frozen",
                        "search server killed",
                        "search server restarted",
                        "search server frozen",
                        "connector restarted",
                        "connector paused",
                        "connector reconfigured",
                        "task count changed",
                        "connector deleted and created again",
                        "offsets reset to the beginning",
                        "operator replays",
                        "operator re-drives a rejected order",
                        "operator skips an order and reapplies it",
                        "operator decides unknown requests",
                        "servers slow",
                        "offset of one partition reset",
                        "events published again",
                        "events published again to another partition",
                        "events published again in reverse order",
                        "answer to COMMIT lost",
                        "answer to a bulk request lost",
                        "search server answers 429",
                        "business database shut down immediately during a batch",
                        "index moved behind its alias",
                        "poison of every kind",
                        "two owners of every partition",
                        "table of the sink renamed",
                        "table migrated while events flow",
                        "column widened between single events",
                        "invalid records near and above the producer's limit",
                        "business database stops reading in the middle of a COPY",
                        "password rotated behind a pooler",
                        "search server killed after requests were repeated",
                        "answers of the mail provider lost",
                        "answers of the mail provider stalled",
                        "mail provider answers 500",
                        "mail provider closes connections",
                        "mail provider answers 429",
                        "mail provider refuses the credentials",
                        "SMTP server killed",
                        "reply to an e-mail lost",
                        "worker killed while e-mails await their replies");
    }

    @Test
    void everyFaultHasADescription() {
        assertThat(new Schedule(SEED).steps(200))
                .allSatisfy(step -> assertThat(step.fault().description()).isNotBlank());
    }
}
