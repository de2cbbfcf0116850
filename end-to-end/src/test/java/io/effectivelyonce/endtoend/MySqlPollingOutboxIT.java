package io.effectivelyonce.endtoend;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.localstack.Database;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.MySqlVersion;
import io.effectivelyonce.localstack.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample of outbox-source for MySQL beside that of Debezium, on a worker with exactly-once support. */
@Tag("slow")
class MySqlPollingOutboxIT {
    private static final MySqlVersion VERSION = MySqlVersion.MYSQL_8_4;
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Each supported type, with a usual and an extreme value. */
    private static final List<String[]> TYPES =
            """
            longtext|'Grüße 🙂'|''
            varchar(9) charset latin1|'ü'|' b '
            char(36)|uuid()|'a '
            json|'{"b":1,  "a":[1.10, null, "x, y: ü"]}'|json_array('" \\\\', ' ', json_object())
            binary(16)|x'ff00'|''
            blob|x'00ff'|''
            bit(1)|1|0
            boolean|true|false
            tinyint|1|-128
            tinyint unsigned|1|255
            smallint|1|-32768
            smallint unsigned|1|65535
            mediumint|1|-8388608
            int|1|-2147483648
            int unsigned|1|4294967295
            bigint|1|9223372036854775807
            bigint unsigned|1|9223372036854775807
            float|0.1|1.2345678e30
            double|0.1|-1.7976931348623157e308
            date|'2026-01-02'|'0000-00-00'
            datetime|'2026-01-02 03:04:05'|'0000-00-00'
            datetime(3)|'2026-01-02 03:04:05.12'|'1969-12-31 23:59:59.999'
            datetime(6)|'2026-01-02 03:04:05.123456'|'9999-12-31 23:59:59.999999'
            timestamp|'2026-01-02 03:04:00'|'1970-01-01 00:00:01'
            timestamp(3)|'2026-01-02 03:04:05.12'|'2026-01-02'
            timestamp(6)|'2026-01-02 03:04:05.12'|'2038-01-01 00:00:00.000001'""".lines().map(line -> line.split("\\|", -1)).toList();

    private final Checkout checkout = Checkout.find();

    @Test
    void recordsEqualThoseOfDebeziumForEachSupportedType() throws Exception {
        Prerequisites.require(VERSION.isAvailable(), VERSION.missing());
        try (LocalStack stack = LocalStack.in(Folder.emptied(checkout.target().resolve("tests/mysql-polling")))
                .mysql(VERSION)
                .kafka()
                .connect(worker -> worker.properties(checkout.configs().resolve("worker.properties"))
                        .plugin("debezium-mysql")
                        .plugin(checkout.bundle()))
                .start()) {
            Database shop = stack.mysql().database("shop");
            shop.run(sql("shop"), sql("polling/outbox"), "set sql_mode = ''");
            shop.run("alter table outbox " + eachColumn(i -> "add c" + i + " " + TYPES.get(i)[0]));
            insert(shop, 0, i -> "null");
            RawTopic captured = register(stack, "source-outbox", "captured");
            captured.records(1);
            RawTopic polled = register(stack, "polling/source-outbox", "polled");
            insert(shop, 1, i -> TYPES.get(i)[1]);
            insert(shop, 2, i -> TYPES.get(i)[2]);

            assertThat(polled.parts(3))
                    .containsExactlyElementsOf(captured.parts(3))
                    .containsAll(shop.rows("select concat('id=', bin_to_uuid(id)) from outbox"))
                    .hasSizeGreaterThan(3 * TYPES.size());
            await().atMost(LIMIT)
                    .until(() -> shop.rows("select seq from outbox where published_at is null")
                            .isEmpty());
        }
    }

    private RawTopic register(LocalStack stack, String sample, String topic) {
        Map<String, String> config = checkout.config("mysql/" + sample);
        config.put("transforms.outbox.route.topic.replacement", topic);
        config.put("transforms.outbox.table.fields.additional.placement", eachColumn(i -> "c" + i + ":envelope"));
        config.put("transforms.outbox.table.field.event.timestamp", "created_at");
        config.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        config.put("value.converter.schemas.enable", "true");
        stack.kafka().createTopic(topic, 1);
        stack.connect().rest().put(topic, config);
        stack.connect().rest().awaitRunning(topic, LIMIT);
        return new RawTopic(stack.kafka().bootstrapServers(), topic);
    }

    private static void insert(Database shop, int version, IntFunction<String> value) throws SQLException {
        shop.run(
                "insert into outbox set aggregatetype = 'order', aggregateid = 'o', type = 'Paid', payload = '{}', version = "
                        + version + ", " + eachColumn(i -> "c" + i + " = " + value.apply(i)));
    }

    private static String eachColumn(IntFunction<String> text) {
        return IntStream.range(0, TYPES.size()).mapToObj(text).collect(joining(","));
    }

    private String sql(String name) throws IOException {
        return Files.readString(checkout.configs().resolve("mysql/" + name + ".sql"));
    }
}
