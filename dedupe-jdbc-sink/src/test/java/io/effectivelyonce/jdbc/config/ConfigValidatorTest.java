package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.postgres.PostgresDriver;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigValidatorTest {

    private static Map<String, String> right() {
        Map<String, String> config = new HashMap<>();
        config.put("name", "orders");
        config.put("dedupe.consumer", "orders");
        config.put("connector.class", DedupeJdbcSinkConnector.class.getName());
        config.put("topics", "orders");
        config.put("connection.url", "jdbc:postgresql://localhost/shop");
        config.put("connection.validate", "false");
        config.put("statements", "one");
        config.put("statements.one.sql", "INSERT INTO t VALUES (:a)");
        return config;
    }

    private static List<ConfigValue> validate(Map<String, String> config) {
        return new DedupeJdbcSinkConnector()
                .validate(ReadCommitted.addedTo(config))
                .configValues();
    }

    private static List<String> problems(Map<String, String> config, String key) {
        return validate(config).stream()
                .filter(value -> value.name().equals(key))
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void advisesStatementOrderOnlyWhereItIsValid(String preservesKeyOrder, boolean isAdvised) {
        Map<String, String> config = right();
        config.put("preserve.key.order", preservesKeyOrder);
        config.put("errors.tolerance", "all");
        config.put("errors.deadletterqueue.topic.name", "dead");

        String advice = JdbcSinkConfig.of(JdbcSinkOptions.INSTANCE.parse(ReadCommitted.addedTo(config)))
                .batchOrderAdvice();

        assertThat(advice.contains("batch.order=statement")).isEqualTo(isAdvised);
    }

    @ParameterizedTest
    @CsvSource({
        "dedupe.mode, none, requires stored event IDs",
        "batch.order, statement, can't be combined with batch.order=statement",
        "statements.decline.on.constraint, '', is empty",
        "statements.one.on.constraint, other, all statements are fallbacks"
    })
    void rejectsAFallbackThatCannotKeepItsGuarantees(String key, String value, String problem) {
        Map<String, String> config = right();
        config.put("statements", "one,decline");
        config.put("statements.decline.sql", "INSERT INTO declined VALUES (:a)");
        config.put("statements.decline.on.constraint", "no_overdraft");
        assertThat(validate(config)).allMatch(each -> each.errorMessages().isEmpty());

        config.put(key, value);

        assertThat(problems(config, "statements.decline.on.constraint"))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void aValidConfigurationHasNoProblems() {
        assertThat(validate(right())).allMatch(value -> value.errorMessages().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "statements.one.wen.in|a|did you mean",
                "statements.one.sqk|SELECT 1|did you mean 'statements.one.sql'",
                "statements.one.rows|two|at-least-one",
                "statements.one.order.by|item.sku|for.each",
                "statements.one.order.by|value.a,item|for.each",
                "statements.one.order.by|nonsense|must start with key",
                "statements.one.retries|1|unknown key",
                "batch.order|key|statement",
                "behavior.on.lock|skip|give-way, wait",
                "statements.two.sql|SELECT 1|unknown key",
                "statements.one.when.in|''|every record",
                "statements.one.may.be.missing|b|no parameter :b",
                "connection.password|${env:SECRET}|config provider named 'env'",
                "dedupe.consumer|${file:/a/b:c}|config provider named 'file'",
                "consumer.override.max.poll.records|20000|10000",
                "db.timezone|GMT+2|Europe/Berlin",
                "db.timezone|UTC'; DROP|Europe/Berlin",
                "dedupe.retention.ms|5|one day",
                "dedupe.table.layout|hourly|daily",
                "event.time.from|timestamp|a new timestamp",
                "event.time.from|offset|must start with",
                "behavior.on.too.old|ignore|apply",
                "insert.mode|upsert|either statements or these options",
                "pk.mode|record_key|either statements or these options",
                "version.from|header.version|either statements or these options",
                "primary.key.mode|record_key|use pk.mode",
                "connection.sslmod|require|driver has no such property",
                "connection.reWriteBatchedInserts|true|is not allowed",
                "connection.autosave|conservative|is not allowed",
                "connection.preferQueryMode|simple|is not allowed",
                "connection.readOnly|true|is not allowed",
                "connection.defaultRowFetchSize|5|stop after the first",
                "connection.adaptiveFetch|true|stop before its end",
                "batch.size|0|at least 1",
                "batch.size|100001|no more than 100000",
                "linger.ms|3600001|no more than 3600000",
                "retry.backoff.ms|9223372036854775807|no more than 3600000",
                "retry.backoff.max.ms|9223372036854775807|no more than 3600000",
                "connection.url|jdbc:sqlserver://localhost/shop|must start with jdbc:postgresql:",
                "connection.url|jdbc:postgresql://localhost/shop?autosave=always|sets autosave",
                "connection.url|jdbc:postgresql://localhost/shop?reWriteBatchedInserts=true|sets reWriteBatchedInserts",
                "connection.url|jdbc:postgresql://localhost/shop?defaultRowFetchSize=5|sets defaultRowFetchSize",
                "connection.url|jdbc:postgresql://localhost/shop?preferQueryMode=simple|sets preferQueryMode",
                "statements.one.sql|SELECT :item.a|for.each",
                "statements.one.sql|COMMIT|position 1",
                "statements.one.when.from|value.kind|when.in",
                "statements.one.for.each|nonsense|must start with key",
                "statements|one,one|twice",
                "statements|a b|letters",
                "event.id.from|item.id|must start with",
                "event.id.from|''|remove the option",
                "event.id.type|number|uuid",
                "dedupe.mode|off|table",
                "dedupe.table.name|a.b.c|schema.table",
                "behavior.on.unmatched|skip|ignore",
                "batch.size|0|at least 1",
            })
    void anInvalidOptionIsReportedOnItsKey(String key, String value, String message) {
        Map<String, String> config = right();
        config.put(key, value);
        assertThat(String.join(" ", problems(config, key))).contains(message);
        assertThatThrownBy(() -> JdbcSinkConfig.of(config)).isInstanceOf(ConfigException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://localhost/shop?user=me&password=s3cret",
                "jdbc:postgresql://localhost/shop?sslpassword=s3cret",
                "jdbc:postgresql://me:s3cret@localhost/shop",
                "postgres://me:s3cret@localhost/shop",
                "jdbc:postgresql://localhost/shop?%70assword=s3cret",
            })
    void credentialsInTheUrlAreRefusedAndNotEchoed(String url) {
        Map<String, String> config = right();
        config.put("connection.url", url);
        assertThat(problems(config, "connection.url")).isNotEmpty();
        assertThat(validate(config).toString()).doesNotContain("s3cret");
        assertThatThrownBy(() -> JdbcSinkConfig.of(config))
                .isInstanceOf(ConfigException.class)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void ifStatementsIsMissingOnlyThatIsReported() {
        Map<String, String> config = right();
        config.remove("statements");
        assertThat(validate(config).stream().flatMap(value -> value.errorMessages().stream()))
                .hasSize(1);
        assertThat(problems(config, "statements")).hasSize(1);
    }

    /** Like Connect: gets the definitions, validates, and reads the definitions again. */
    @Test
    void repeatedOptionsAreDefinedOnlyInTheResultOfTheirOwnValidation() {
        DedupeJdbcSinkConnector connector = new DedupeJdbcSinkConnector();
        ConfigDef shown = connector.config();
        List<ConfigValue> values =
                connector.validate(ReadCommitted.addedTo(right())).configValues();
        assertThat(values).allMatch(value -> shown.configKeys().containsKey(value.name()));
        assertThat(shown.configKeys().get("statements.one.sql").documentation).isNotBlank();
        assertThat(connector.config().names()).noneMatch(name -> name.startsWith("statements."));
    }

    @Test
    void secretsAreNotShown() {
        Map<String, String> config = right();
        config.put("connection.password", "s3cret");
        config.put("connection.sslpassword", "s3cret");
        assertThat(validate(config).toString()).doesNotContain("s3cret");
        assertThat(JdbcSinkConfig.of(config).connection().toString()).doesNotContain("s3cret");
    }

    @Test
    void theServersErrorDetailIsLeftOutWhateverTheUserSets() {
        Map<String, String> config = right();
        config.put("connection.logServerErrorDetail", "true");
        config.put("connection.ApplicationName", "mine");
        assertThat(PostgresDriver.properties(JdbcSinkConfig.of(config).connection()))
                .containsEntry("logServerErrorDetail", "false")
                .containsEntry("ApplicationName", "mine")
                .containsEntry("socketTimeout", "90");
    }

    @ParameterizedTest
    @CsvSource({"dedupe.retention.ms,86400000", "dedupe.table.layout,daily"})
    void aRetentionNeedsClaimsAndATimeThatIsTheSameOnRedelivery(String key, String value) {
        Map<String, String> config = right();
        config.put(key, value);
        assertThat(problems(config, "event.time.from"))
                .singleElement()
                .asString()
                .contains("uuidv7");
        config.put("event.time.from", "uuidv7");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put("event.id.type", "text");
        assertThat(problems(config, "event.time.from"))
                .singleElement()
                .asString()
                .contains("text");
        config.put("event.time.from", "value.at");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put("dedupe.mode", "none");
        assertThat(problems(config, "dedupe.mode")).singleElement().asString().contains("no stored event IDs");
    }

    @ParameterizedTest
    @CsvSource({"plain", "daily"})
    void acceptsTimestampOnlyForIdsFromOffsets(String layout) {
        Map<String, String> config = right();
        config.put("dedupe.table.layout", layout);
        config.put("dedupe.retention.ms", "86400000");
        config.put("event.time.from", "timestamp");
        config.put("event.id.from", "topic, partition, offset");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());

        for (String ids : List.of("header.id", "key,value.offset", "topic,partition,timestamp")) {
            config.put("event.id.from", ids);
            assertThat(problems(config, "event.time.from"))
                    .singleElement()
                    .asString()
                    .contains("requires IDs from offsets");
        }
    }

    @Test
    void aCallCannotHaveAnExpectedNumberOfRows() {
        Map<String, String> config = right();
        config.put("statements.one.sql", "-- SELECT\ncall reserve(:a)");
        assertThat(problems(config, "statements.one.rows")).isEmpty();
        config.put("statements.one.rows", "one");
        assertThat(problems(config, "statements.one.rows"))
                .singleElement()
                .asString()
                .contains("CALL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | update accounts set paid = paid + :a where id = :id
            true  | merge into t using u on t.id = :id when matched then delete
            true  | insert into t select id, :a from accounts where id = :id on conflict do nothing
            true  | insert into t (id) (select id from accounts where id = :id)
            true  | insert into t select :a where exists (select from u where id = :id) on conflict do nothing
            true  | insert into t select :a where not exists (select from t) and :id in (select id from u)
            true  | insert into t select :a where not exists (select from t) or exists (select from u)
            false | insert into t select :a where :a > 0 on conflict (id) do update set a = 1 where exists (select from u)
            true  | with found as (select :a::int) update t set a = 1
            true  | with paid as (update t set a = :a returning id) insert into log values (1)
            false | insert into t values (:a) on conflict (id) do update set a = 1 where t.a is distinct from :a
            false | insert into t values ((select max(a) from u), extract(day from now()))
            false | insert into t select :a where not exists (select from u)
            false | select a from t where id = :id for update
            false | delete from t where id = :id
            """)
    void requiresRowsIfStatementCanMissItsRow(boolean required, String sql) {
        Map<String, String> config = right();
        config.put("statements.one.sql", sql);
        if (required) {
            assertThat(problems(config, "statements.one.rows"))
                    .singleElement()
                    .asString()
                    .contains("statements.one.rows=one", "statements.one.rows=any");
            assertThatThrownBy(() -> JdbcSinkConfig.of(config)).hasMessageContaining("statements.one.rows");
            config.put("statements.one.rows", "any");
        }
        assertThat(problems(config, "statements.one.rows")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | postgresql | insert into t values (:event.id, :a) on conflict (id) do nothing
            true  | postgresql | insert into t select :event.child.reply, :a on conflict do nothing returning id
            true  | postgresql | with sent as (insert into t values (:event.id) on conflict do nothing) select 1
            true  | postgresql | insert into t select :event.id where not exists (select from t where id = :event.id)
            true  | mysql      | insert into t values (unhex(replace(:event.id, '-', ''))) on duplicate key update id = id
            true  | mysql      | insert shop.t set id = :event.id on duplicate key update t.id = ID, `a` = t.a
            false | postgresql | insert into t values (:event.id, :a)
            false | postgresql | insert into t values (:a) on conflict do nothing
            false | postgresql | insert into t values (:a, :event.id) on conflict (a) do update set id = excluded.id
            false | postgresql | insert into t select :a where not exists (select from u where id = :event.id)
            false | postgresql | insert into t select :event.id where not exists (select from blocked where a = :a)
            false | mysql      | insert into t values (:a, :event.id) on duplicate key update a = a, id = values(id)
            false | mysql      | insert into t values (:a, :event.id) as new on duplicate key update id = new.id
            false | mysql      | insert into t values (:event.id, 1) on duplicate key update n = n + 1
            """)
    void requiresRowsIfStatementInsertsEventIdAndIgnoresConflicts(boolean required, String database, String sql) {
        Map<String, String> config = right();
        config.put("connection.url", "jdbc:" + database + "://localhost/shop");
        config.put("statements.one.sql", sql);
        if (required) {
            assertThat(problems(config, "statements.one.rows"))
                    .singleElement()
                    .asString()
                    .contains("ignores conflicts", "Remove the clause", "statements.one.rows=any");
            assertThatThrownBy(() -> JdbcSinkConfig.of(config)).hasMessageContaining("statements.one.rows");
            config.put("statements.one.rows", "any");
        }
        assertThat(problems(config, "statements.one.sql")).isEmpty();
        assertThat(problems(config, "statements.one.rows")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {":event.child", ":event.child.a.b", ":event.child.`a b`", ":event.child.größe"})
    void rejectsChildIdWithoutValidLabel(String parameter) {
        Map<String, String> config = right();
        config.put("statements.one.sql", "insert into t values (" + parameter + ")");
        assertThat(problems(config, "statements.one.sql"))
                .singleElement()
                .asString()
                .containsIgnoringCase("label");
    }

    @Test
    void aSmallBatchWorksWithTheDefaultPoll() {
        Map<String, String> config = right();
        config.put("batch.size", "7");
        assertThat(validate(config)).allMatch(value -> value.errorMessages().isEmpty());
    }

    @Test
    void maxRetriesOfOtherSinksIsAccepted() {
        Map<String, String> config = right();
        config.put("max.retries", "10");
        assertThat(validate(config)).allMatch(value -> value.errorMessages().isEmpty());
    }

    private static Map<String, String> withQueue(String further) {
        Map<String, String> config = right();
        config.put("errors.tolerance", "all");
        config.put("errors.deadletterqueue.topic.name", "dead");
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        for (String option : further.split(" ", -1)) {
            String[] parts = option.split("=", 2);
            config.put(parts[0], parts[1]);
        }
        config.values().removeIf(String::isEmpty);
        return config;
    }

    @Test
    void requiresChoiceOfKeyOrderTogetherWithOtherMissingLines() {
        Map<String, String> config = withQueue("dedupe.consumer= errors.deadletterqueue.context.headers.enable=");

        assertThat(problems(config, "preserve.key.order"))
                .singleElement()
                .asString()
                .contains("set preserve.key.order=true", "set preserve.key.order=false");
        assertThat(JdbcSinkOptions.INSTANCE
                        .checkInWorker(ReadCommitted.addedTo(config))
                        .refusedKeys())
                .containsExactlyInAnyOrder("preserve.key.order", "dedupe.consumer", ErrorTolerance.HEADERS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "preserve.key.order=true",
                "preserve.key.order=false batch.order=statement",
                "preserve.key.order=true errors.tolerance=none",
                "errors.tolerance=none",
                "dedupe.mode=none",
                "statements= statements.one.sql= insert.mode=insert",
                "statements= statements.one.sql= insert.mode=insert preserve.key.order=true"
            })
    void acceptsKeyOrderThatIsChosenOrNotNeeded(String further) {
        assertThat(validate(withQueue(further)))
                .flatMap(ConfigValue::errorMessages)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dedupe.mode=none                   | preserve.key.order | can't be true with dedupe.mode=none
            batch.order=statement              | preserve.key.order | can't be true with batch.order=statement
            statements= statements.one.sql= version.from=offset | preserve.key.order | can't be true with version.from
            holds.table.name=Processed_Events  | holds.table.name   | same table as dedupe.table.name
            holds.table.name=processed_offsets | holds.table.name   | same table as offsets.table.name
            holds.max.records=0                | holds.max.records  | at least 1
            """)
    void refusesKeyOrderThatCannotBeKept(String further, String option, String message) {
        assertThat(problems(withQueue("preserve.key.order=true " + further), option))
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void nullMeansNotSet() {
        Map<String, String> config = right();
        config.put("dedupe.table.name", null);
        config.put("errors.deadletterqueue.topic.name", null);
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        config.put("insert.mode", null);
        assertThat(validate(config)).allMatch(value -> value.errorMessages().isEmpty());
        DedupeJdbcSinkConnector connector = new DedupeJdbcSinkConnector();
        connector.start(config);
        assertThat(connector.taskConfigs(3))
                .hasSize(3)
                .allMatch(task -> task.get("name").equals("orders"));
    }

    @Test
    void requiresConsumerNameForClaims() {
        Map<String, String> config = right();
        config.put("dedupe.consumer", "billing");
        assertThat(JdbcSinkConfig.of(config).claims().orElseThrow().consumer()).isEqualTo("billing");

        config.remove("dedupe.consumer");
        assertThatThrownBy(() -> JdbcSinkConfig.of(config))
                .hasMessageContainingAll("were applied so far", "dedupe.consumer=orders");

        config.put("dedupe.mode", "none");
        assertThat(JdbcSinkConfig.of(config).offsets().orElseThrow().consumer()).isEqualTo("orders");
    }

    @Test
    void everyOptionIsDocumentedIncludingRepeatedOnes() {
        ConfigDef options = JdbcSinkOptions.INSTANCE.definitions(right());
        assertThat(options.names()).contains("statements.one.sql", "statements.one.for.each");
        assertThat(options.configKeys().values()).allMatch(key -> !key.documentation.isBlank() && key.group != null);
    }

    @Test
    void tableNamesAreParsedAsInSql() {
        assertThat(TableName.parse("App.Claims").sql()).isEqualTo("\"app\".\"claims\"");
        assertThat(TableName.parse("\"A\"\"b\".t").sql()).isEqualTo("\"A\"\"b\".\"t\"");
    }

    @Test
    void oneTableCannotStoreBothClaimsAndOffsets() {
        Map<String, String> config = new HashMap<>();
        config.put("offsets.table.name", "Processed_Events");
        assertThat(problems(config, "offsets.table.name"))
                .singleElement()
                .asString()
                .contains("dedupe.table.name");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "statemnts|one|did you mean 'statements'",
                "batch.sise|1|did you mean 'batch.size'",
                "dedupe.ttl.days|7|did you mean 'dedupe",
                "event.identifier.header|id|did you mean 'event.",
                "behavior.on.malformed.documents|ignore|did you mean 'behavior.",
                "offsets.table.schema|app|did you mean 'offsets.",
            })
    void aMisspeltKeyIsRefused(String key, String value, String message) {
        Map<String, String> config = right();
        config.put(key, value);
        assertThat(String.join(" ", problems(config, key))).contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "statements|one,",
                "event.id.type|UUID",
                "event.time.from|UUIDv7",
                "statements.one.rows|ANY",
                "connection.url|' postgresql://localhost/shop '"
            })
    void anotherSpellingGivesTheSameConfiguration(String key, String value) {
        Map<String, String> config = right();
        config.put(key, value);
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        JdbcSinkConfig read = JdbcSinkConfig.of(config);
        assertThat(read.connection().url()).isEqualTo("jdbc:postgresql://localhost/shop");
        assertThat(read.claims()).isEqualTo(JdbcSinkConfig.of(right()).claims());
        assertThat(read.statements()).hasSize(1);
    }

    @Test
    void typesWithoutCommasCauseAWarning() {
        Map<String, String> config = right();
        config.put("statements.one.when.in", "A|B");
        assertThat(LogCapture.during(() -> validate(config))).contains("statements.one.when.in is matched literally");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '!', quoteCharacter = '`', textBlock = """
            :orderId, :value.a.b # insert into t values (':orderId', :a, ':value.a.b', ':orderId')
            :name                # select 1 from t where name like '%:name%'
            :name                # select 1 from t where name like '%' || ':name' || '%'
            :days                # select now() + interval ':days days'
            :id                  # select upper('Order :id is paid')
            :id                  # select '{"id": ":id"}'::jsonb
            :id                  # select concat(':id', 'x')
            :id                  # insert into t values (:id, '/orders/:id', 'Order :id.', ':id-paid')
            :event.id            # select 'order-:event.id!'
                                 # insert into t values (:id, '/orders/:orderId', 'user:id', ':id:')
                                 # select 'a:b', '1'::int, to_char(:at, 'HH:MI'), ':', ':heart:', '[[:alpha:]]', '(?:a)'
                                 # select '{"a":true, "b" :null }'
                                 # select :id::text || ':reply', concat(:id::text, ':lock')
                                 # select :payload::jsonb ->> 'id' || ':reply', concat(doc->>'$.id', ':lock')
                                 # select replace(replace(:key, ':retry', ''), ':name', :name)
            :name                # select replace(body, 'NAME', ':name')
                                 # select concat(':', 'orderId')
                                 # select 1 -- ':orderId'
            """)
    void rejectsParametersInQuotes(String quoted, String sql) {
        Map<String, String> config = right();
        config.put("statements.one.sql", sql);

        assertThat(problems(config, "statements.one.sql"))
                .hasSize(quoted == null ? 0 : 1)
                .allMatch(problem -> problem.contains("has " + quoted + " in quotes"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            u | WITH_U insert into payments values (:id, :a)
            u | WITH_U insert into payments values ((select id from u), :a)
            u | WITH_U update accounts set a = a - :a where id = :other
            u | WITH_U select coalesce(sum(id), 0) from u
            u | WITH_U insert into payments select t.id from t left join u using (id)
            u | WITH_U insert into payments select t.id from u right outer join t on true
            u | WITH_U select id from u union all select 1
            u | WITH_U, p as (insert into payments select id from u) select 1
            p | WITH_U, p as (insert into payments select id from customers) select * from u
            p | with p as (insert into payments values (:event.id) on conflict do nothing) select 1
              | WITH_U insert into payments select id, :a from u
              | WITH_U insert into payments (id) (select id from u)
              | WITH_U insert into payments select :id where exists (select from u) on conflict do nothing
              | WITH_U insert into payments select t.id from t left join v on true join u as w on w.id = t.id
              | WITH_U update t set a = 1 from u where t.id = u.id
              | WITH_U delete from t using u where t.id = u.id
              | WITH_U select id, (select max(a) from t), count(*) over () from (select * from u) found
              | WITH_U select id, count(*) from u group by id
              | WITH_U, p (id) as materialized (insert into payments select id from u returning id) table p
              | WITH_U, p as (insert into payments select id from u) insert into log select id from u
              | with p as (insert into lines select * from unnest(:lines::int[])) update t set a = 1 where id = :id
              | WITH_U, p as (insert into lines select id, n from u cross join lateral unnest(:n::int[]) n) table u
              | with o as (insert into t values (1) returning id), p as (insert into lines select id from o) select 1
            p | with o as (insert into t values (1) on conflict do nothing returning id), p as (insert into v select id from o) select 1
              | with p as (insert into payments values (:id)), d as (delete from t) update t set a = 1 where id = :id
            """)
    void rejectsRowCountThatIgnoresWithQuery(String uncounted, String sql) {
        Map<String, String> config = right();
        config.put(
                "statements.one.sql",
                sql.replace("WITH_U", "with u as (update accounts set a = a + :a where id = :id returning id)"));
        for (String rows : List.of("one", "at-least-one")) {
            config.put("statements.one.rows", rows);
            assertThat(problems(config, "statements.one.rows"))
                    .hasSize(uncounted == null ? 0 : 1)
                    .allMatch(problem -> problem.contains("the WITH query " + uncounted + " finds no row"));
        }
        config.put("statements.one.rows", "any");
        assertThat(problems(config, "statements.one.rows")).isEmpty();
    }
}
