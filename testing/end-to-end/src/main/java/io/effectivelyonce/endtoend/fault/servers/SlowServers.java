package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.proxy.SlowQueue;
import java.time.Duration;
import java.util.List;

/**
 * Every server that a sink writes to is so slow that work piles up and requests time out, and each finishes them all
 * the same.
 */
public record SlowServers(Duration length) implements Outage {
    private static final Duration PER_ITEM = Duration.ofMillis(400);
    private static final String DELAY = """
            create or replace function delay() returns trigger language plpgsql as $$
            begin perform pg_sleep(%d / 1000.0) from slow; return new; end $$""".formatted(PER_ITEM.toMillis());

    @Override
    public String kind() {
        return "servers slow";
    }

    @Override
    public boolean begin(ShopRun run) {
        run.faultPoints()
                .alter(
                        "create table if not exists slow as select true as is_slow with no data",
                        "grant select on slow to public",
                        "insert into slow values (true)",
                        DELAY,
                        "create trigger delay before insert on ledger for each row execute function delay()");
        boolean met = run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
        for (SlowQueue queue : queues(run)) {
            met &= queue.slowDown(PER_ITEM, PATIENCE);
        }
        return met;
    }

    @Override
    public void end(ShopRun run) {
        queues(run).forEach(SlowQueue::speedUp);
        // the trigger can be dropped only when the batch in progress has ended
        run.faultPoints().alter("delete from slow", "drop trigger delay on ledger");
    }

    private static List<SlowQueue> queues(ShopRun run) {
        return List.of(
                run.faultPoints().searchProxy().queue(),
                run.environment().pipeline().mail().queue(),
                run.environment().mailWithoutKeys().queue());
    }
}
