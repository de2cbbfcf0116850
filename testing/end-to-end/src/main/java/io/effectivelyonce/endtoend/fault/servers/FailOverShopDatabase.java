package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.Standby;
import java.io.IOException;
import java.sql.SQLException;
import java.util.UUID;

/**
 * A standby replaces the shop's database while the source holds a batch that Kafka has and the standby lacks. Other
 * events then have the keys of its rows, and must be published. They are of an aggregate of their own, because the
 * audit would take lost orders for effects without a cause.
 */
public record FailOverShopDatabase(int rows) implements Fault {
    private static final String TOPIC = "outbox.event.failover";
    private static final String INSERT = """
            insert into outbox (id, aggregatetype, aggregateid, type, version, payload)
            select md5('%1$s' || n)::uuid, 'failover', '%2$s %1$s', 'Written', n, '{}' from generate_series(1, %3$d) n""";

    @Override
    public String kind() {
        return "shop database fails over and gives out keys again";
    }

    @Override
    public String description() {
        return kind() + ", those of " + rows + " rows";
    }

    /** Debezium would lose its slot, and the fault's SQL is PostgreSQL's. */
    @Override
    public boolean fits(OutboxSource source, ShopDatabase shop) {
        return source == OutboxSource.POLLING && shop == ShopDatabase.POSTGRESQL;
    }

    @Override
    public boolean strike(ShopRun run) {
        Environment environment = run.environment();
        Database shop = environment.pipeline().shop();
        String strike = UUID.randomUUID().toString();
        try (Standby standby = environment.pipeline().stack().postgres().startStandby("shop-standby")) {
            run.load().pause();
            // an order whose mark is lost would be published again, which the audit of the topics doesn't allow
            environment.await(() -> isDrained(environment), () -> "the outbox of the shop is not published");
            standby.fallBehind();
            // keeps the next batch unmarked, and is lost with it
            shop.run("alter table outbox add constraint unmarked check (published_at is null) not valid");
            shop.run(INSERT.formatted(strike, "lost", rows));
            awaitEvents(environment, "lost " + strike);

            standby.promote();
            Database promoted = standby.server().database(shop.name());
            promoted.run(INSERT.formatted(strike, "new", rows));
            promoted.disconnect();
            standby.replacePrimary();
            awaitEvents(environment, "new " + strike);
            return true;
        } catch (SQLException | IOException e) {
            throw new IllegalStateException("The standby could not replace the shop's database", e);
        } finally {
            run.load().resume();
        }
    }

    private static boolean isDrained(Environment environment) {
        try {
            return environment
                    .pipeline()
                    .shop()
                    .rows("select id from outbox where published_at is null limit 1")
                    .isEmpty();
        } catch (SQLException e) {
            return false;
        }
    }

    private void awaitEvents(Environment environment, String key) {
        environment.await(
                () -> environment.watch().records(TOPIC).stream()
                                .filter(record -> record.key().equals(key))
                                .count()
                        >= rows,
                () -> "lost: not all " + rows + " events with the key " + key + " were published");
    }
}
