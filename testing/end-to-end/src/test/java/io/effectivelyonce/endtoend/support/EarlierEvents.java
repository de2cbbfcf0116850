package io.effectivelyonce.endtoend.support;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.effectivelyonce.endtoend.setup.ShopDatabase;
import io.effectivelyonce.localstack.database.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The events that an application has written before its outbox has a connector. MySQL stores rows in the order of their
 * primary key, and PostgreSQL gives connections different pages, so the events have random ids and come from a pool.
 */
public final class EarlierEvents {
    private static final int AGGREGATES = 50;
    private static final int VERSIONS = 8;
    private static final int CONNECTIONS = 8;

    public static final int COUNT = AGGREGATES * VERSIONS;

    private EarlierEvents() {}

    /** Commits the events one by one. Each has its version as its payload. */
    public static void insert(Database database, String table, String aggregateType) throws SQLException {
        Random random = new Random(Long.getLong("seed", 22));
        List<Connection> pool = new ArrayList<>();
        try {
            while (pool.size() < CONNECTIONS) {
                pool.add(database.connection());
            }
            String idFormat =
                    ShopDatabase.of(pool.get(0)) == ShopDatabase.MYSQL ? "unhex(replace('%s', '-', ''))" : "'%s'";
            for (int event = 0; event < COUNT; event++) {
                String id = idFormat.formatted(new UUID(random.nextLong(), random.nextLong()));
                try (Statement insert = pool.get(random.nextInt(CONNECTIONS)).createStatement()) {
                    insert.execute("""
                            insert into %s (id, aggregatetype, aggregateid, type, version, payload)
                            values (%s, '%s', 'a-%d', 'Changed', %5$d, '%5$d')""".formatted(table, id, aggregateType, event / VERSIONS, event % VERSIONS + 1));
                }
            }
        } finally {
            for (Connection connection : pool) {
                connection.close();
            }
        }
    }

    /** Returns each aggregate whose records aren't exactly its versions in their order, with the versions found. */
    public static List<String> outOfOrder(List<ConsumerRecord<byte[], byte[]>> records) {
        List<String> expected =
                IntStream.rangeClosed(1, VERSIONS).mapToObj(Integer::toString).toList();
        Map<String, List<String>> found = records.stream()
                .collect(groupingBy(
                        record -> RawTopic.text(record.key()),
                        mapping(record -> RawTopic.text(record.value()), toList())));
        return IntStream.range(0, AGGREGATES)
                .mapToObj(number -> "a-" + number)
                .filter(aggregate -> !expected.equals(found.get(aggregate)))
                .map(aggregate -> aggregate + " " + found.get(aggregate))
                .toList();
    }
}
