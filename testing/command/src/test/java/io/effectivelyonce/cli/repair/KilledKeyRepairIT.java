package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A repair that is killed after the head of a held key, and run again, also applies the followers. */
@Tag("slow") // CI kills repairs in HeldKeysIT and KilledCommandsIT.
class KilledKeyRepairIT extends AbstractWalletsIT {
    @Test
    void appliesFollowersOfHeadThatKilledRunHasClosed() throws Exception {
        createLedger();
        try (StepKiller killer = new StepKiller(stack)) {
            String heads = "NAME_claims where event_id in ('ann-1', 'bob-1')";
            set("connection.url=" + killer.databaseUrl(() -> count(heads) + " heads"));
            bookAll("ann", BAD, 1, 2);
            bookAll("bob", BAD, 4, 8);
            deploy();
            awaitOffset(6);

            assertThat(finish(killer, "redrive NAME --record NAME:0:0" + correction("ann", 1, 10)))
                    .containsExactly("1 heads");
            assertThat(finish(killer, "dismiss NAME --id bob-1")).containsExactly("2 heads");
        }

        assertThat(balances("ann")).containsExactly("10", "11", "13");
        assertThat(balances("bob")).containsExactly("4", "12");
    }

    private List<String> finish(StepKiller killer, String repair) throws Exception {
        return killer.finish("dead-letters " + repair.replace("NAME", name) + " --execute", done -> {});
    }
}
