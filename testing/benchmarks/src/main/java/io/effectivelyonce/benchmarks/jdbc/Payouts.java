package io.effectivelyonce.benchmarks.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A ledger in which each payout debits its wallet and is approved, or would overdraw the wallet and is declined by a
 * fallback statement. A run fails unless every reply and every balance is the expected one.
 */
record Payouts(SinkConnector sink, Events events) implements Candidate {
    static final String REPLIES = "replies";

    private static final String DEBIT = "update wallets set balance = balance - :cents where id = :wallet";
    private static final String REPLY =
            "insert into replies (id, payout, type) values (:event.child.reply, :payout, '%s')";
    private static final String APPROVED = "PayoutApproved";
    private static final String DECLINED = "PayoutDeclined";
    private static final int WALLETS = 1_000;
    private static final long OPENING_BALANCE = 1_000_000_000;

    static final Map<String, String> STATEMENTS = Map.of(
            "statements",
            "debit,approve,decline",
            "statements.debit.sql",
            DEBIT,
            "statements.debit.rows",
            "one",
            "statements.approve.sql",
            REPLY.formatted(APPROVED),
            "statements.decline.on.constraint",
            "no_overdraft",
            "statements.decline.sql",
            REPLY.formatted(DECLINED));

    /** Versions without fallback statements and child IDs can run these too. */
    static final Map<String, String> WITHOUT_FALLBACK = Map.of(
            "statements",
            "debit,approve",
            "statements.debit.sql",
            DEBIT,
            "statements.debit.rows",
            "one",
            "statements.approve.sql",
            REPLY.formatted(APPROVED).replace(":event.child.reply", ":event.id"));

    private record Payout(UUID id, int wallet, long cents) {
        boolean isDeclined() {
            return cents > OPENING_BALANCE;
        }
    }

    /** Payouts from random wallets. This random percentage of them asks for more than any wallet has. */
    record Events(int percentDeclined) implements EventFormat {
        @Override
        public String title() {
            return "payouts-" + percentDeclined;
        }

        @Override
        public boolean withSchema() {
            return false;
        }

        private Payout payout(int number) {
            SplittableRandom random = new SplittableRandom(number);
            long excess = random.nextInt(100) < percentDeclined ? OPENING_BALANCE : 0;
            return new Payout(
                    new UUID(random.nextLong(), random.nextLong()),
                    random.nextInt(WALLETS),
                    excess + random.nextInt(1, 10_000));
        }

        @Override
        public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
            return number -> {
                Payout payout = payout(number);
                ProducerRecord<String, String> record = new ProducerRecord<>(
                        topic,
                        payout.wallet() % partitions,
                        Integer.toString(payout.wallet()),
                        "{\"payout\":%d,\"wallet\":%d,\"cents\":%d}"
                                .formatted(number, payout.wallet(), payout.cents()));
                record.headers().add("id", payout.id().toString().getBytes(StandardCharsets.UTF_8));
                return record;
            };
        }
    }

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(sink);
    }

    @Override
    public void prepare(BenchmarkEnvironment environment) throws SQLException {
        environment.clear();
        environment.execute("drop table if exists wallets, replies");
        environment.execute("create table wallets (id int primary key, balance bigint not null,"
                + " constraint no_overdraft check (balance >= 0))");
        environment.execute("create table replies (id varchar(36) primary key, payout int not null,"
                + " type varchar(20) not null, written_at timestamp(6) default current_timestamp(6))");
        environment.execute(IntStream.range(0, WALLETS)
                .mapToObj(wallet -> "(" + wallet + ", " + OPENING_BALANCE + ")")
                .collect(Collectors.joining(", ", "insert into wallets values ", "")));
        environment.flush();
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        double rate = sink.deliver(environment, name() + "-" + round);

        Map<Integer, String> replies = new HashMap<>();
        long[] debits = new long[WALLETS];
        for (int number = 0; number < sink.events(); number++) {
            Payout payout = events.payout(number);
            replies.put(number, payout.isDeclined() ? DECLINED : APPROVED);
            debits[payout.wallet()] += payout.isDeclined() ? 0 : payout.cents();
        }
        require(environment, "select payout, type from replies", replies);
        require(
                environment,
                "select id, balance from wallets",
                IntStream.range(0, WALLETS)
                        .boxed()
                        .collect(Collectors.toMap(
                                wallet -> wallet, wallet -> Long.toString(OPENING_BALANCE - debits[wallet]))));
        return rate;
    }

    /** Throws unless the query returns exactly one row with the expected value for each number. */
    private void require(BenchmarkEnvironment environment, String query, Map<Integer, String> expected)
            throws SQLException {
        Map<Integer, String> found = new HashMap<>();
        try (Connection connection = environment.connection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                found.merge(rows.getInt(1), rows.getString(2), String::concat);
            }
        }
        if (!found.equals(expected)) {
            throw new IllegalStateException(name() + " has left a wrong result: " + query);
        }
    }
}
