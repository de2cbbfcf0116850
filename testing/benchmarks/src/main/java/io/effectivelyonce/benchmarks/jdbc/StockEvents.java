package io.effectivelyonce.benchmarks.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Events that each reserve one piece of a random article, so the reserved pieces show how many events are written. */
enum StockEvents implements EventFormat {
    /** Each event has the pieces to add. Every partition has all articles, so the tasks change the same rows. */
    RESERVATIONS,
    /** Each event has the article's new total. The events of an article are in one partition, to keep their order. */
    TOTALS;

    static final int ARTICLES = 200;

    private static final String VALUE = """
            {"schema":{"type":"struct","optional":false,"fields":[\
            {"field":"id","type":"int32","optional":false},\
            {"field":"reserved","type":"int64","optional":false}]},"payload":{"id":%d,"reserved":%d}}""";

    @Override
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean withSchema() {
        return true;
    }

    @Override
    public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
        Random random = new Random(OrderEvents.SEED);
        int[] totals = new int[ARTICLES];
        return number -> {
            int article = random.nextInt(ARTICLES);
            totals[article]++;
            String id = new UUID(random.nextLong(), random.nextLong()).toString();
            ProducerRecord<String, String> record = this == TOTALS
                    ? new ProducerRecord<>(
                            topic,
                            article % partitions,
                            Integer.toString(article),
                            VALUE.formatted(article, totals[article]))
                    : new ProducerRecord<>(topic, number % partitions, id, VALUE.formatted(article, 1));
            record.headers().add("id", id.getBytes(StandardCharsets.UTF_8));
            return record;
        };
    }
}
