package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The part of the repair simulation that covers {@code preserve.key.order}. In a seeded history, the database, a
 * transform and the converter each reject some events of a key. An operator then runs random repairs without a flag.
 * None may apply an event ahead of an open one of its key, and repairing each key's first open event must finish the
 * key.
 */
@Tag("slow") // HeldKeysIT has the single cases in CI.
class KeyOrderPlansIT extends AbstractWalletsIT {
    private static final int EVENTS = 4;

    private enum Fate {
        VALID,
        REJECTED_BY_DATABASE,
        REJECTED_BY_TRANSFORM,
        REJECTED_BY_CONVERTER
    }

    private final Random random = new Random(Long.getLong("seed", 22));
    private final Map<String, List<Fate>> fates = new LinkedHashMap<>();

    @Test
    void appliesEventsOfEachKeyInOrder() throws Exception {
        createLedger();
        rejectCodes();
        int wallets = Integer.getInteger("runs", 6);
        for (int i = 0; i < wallets; i++) {
            bookHistory("w" + i);
        }
        deploy();
        awaitOffset((long) wallets * EVENTS);
        acceptAllAmounts();
        acceptAllCodes();

        for (String wallet : fates.keySet()) {
            for (int attempt = 0; attempt < 3; attempt++) {
                String choice = random.nextInt(3) == 0
                        ? " --key " + wallet
                        : " --id " + wallet + "-" + (1 + random.nextInt(EVENTS));
                repair(wallet, (random.nextBoolean() ? "dead-letters redrive NAME" : "reapply NAME") + choice);
            }
            while (applied(wallet).size() < EVENTS) {
                int next = applied(wallet).size() + 1;
                boolean isUnreadable = fates.get(wallet).get(next - 1) == Fate.REJECTED_BY_CONVERTER;
                repair(
                        wallet,
                        "dead-letters redrive NAME --id " + wallet + "-" + next
                                + (isUnreadable ? correction(wallet, next, 1) : ""));
                assertThat(applied(wallet)).as("%s", fates.get(wallet)).contains(next);
            }
        }

        run("dead-letters list NAME").exits(0).prints("open: 0");
    }

    /** Only the database's rejection blocks a key, so no valid event comes before the first such rejection. */
    private void bookHistory(String wallet) throws Exception {
        List<Fate> history = new ArrayList<>();
        for (int number = 1; number <= EVENTS; number++) {
            int first = history.contains(Fate.REJECTED_BY_DATABASE) ? 0 : 1;
            Fate fate = Fate.values()[random.nextInt(first, Fate.values().length)];
            history.add(fate);
            switch (fate) {
                case VALID -> book(wallet, number, 1).get();
                case REJECTED_BY_DATABASE -> book(wallet, number, BAD).get();
                case REJECTED_BY_TRANSFORM -> bookWithCode(wallet, number, 1);
                case REJECTED_BY_CONVERTER -> send(wallet, wallet + "-" + number, "no JSON");
            }
        }
        fates.put(wallet, history);
    }

    private void repair(String wallet, String command) throws SQLException {
        assertThat(run(command + " --execute").err()).doesNotContain("unexpected");
        List<Integer> applied = applied(wallet);
        assertThat(applied)
                .as("after %s for %s", command, fates.get(wallet))
                .isEqualTo(IntStream.rangeClosed(1, applied.size()).boxed().toList());
    }

    /** All amounts are positive, so the balances show the order in which the events were applied. */
    private List<Integer> applied(String wallet) throws SQLException {
        return rows("select number from NAME where wallet = '" + wallet + "' order by balance").stream()
                .map(Integer::valueOf)
                .toList();
    }
}
