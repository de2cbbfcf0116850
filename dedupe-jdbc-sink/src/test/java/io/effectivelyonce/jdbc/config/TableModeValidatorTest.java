package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableModeValidatorTest {

    private static Map<String, String> right() {
        Map<String, String> config = new HashMap<>();
        config.put("name", "orders");
        config.put("dedupe.consumer", "orders");
        config.put("connector.class", DedupeJdbcSinkConnector.class.getName());
        config.put("topics", "orders");
        config.put("connection.url", "jdbc:postgresql://localhost/shop");
        config.put("connection.validate", "false");
        config.put("insert.mode", "upsert");
        config.put("pk.mode", "record_key");
        config.put("pk.fields", "id");
        config.put("delete.enabled", "true");
        config.put("version.from", "header.version");
        config.put("version.column", "version");
        return config;
    }

    private static List<ConfigValue> validate(Map<String, String> config) {
        return new DedupeJdbcSinkConnector()
                .validate(ReadCommitted.addedTo(config))
                .configValues();
    }

    private static String problems(Map<String, String> config, String key) {
        return validate(config).stream()
                .filter(value -> value.name().equals(key))
                .flatMap(value -> value.errorMessages().stream())
                .toList()
                .toString();
    }

    @Test
    void aValidConfigurationHasNoProblems() {
        assertThat(validate(right())).allMatch(value -> value.errorMessages().isEmpty());
        assertThat(JdbcSinkConfig.of(right()).table()).isPresent();
    }

    @Test
    void aConfigurationOfConfluentsSinkWorksUnchanged() {
        Map<String, String> config = right();
        config.keySet().removeIf(key -> key.startsWith("version"));
        config.put("auto.create", "true");
        config.put("auto.evolve", "true");
        config.put("quote.sql.identifiers", "ALWAYS");
        config.put("table.name.format", "app.${topic}");
        config.put("max.retries", "10");
        config.put("batch.size", "3000");
        assertThat(validate(config)).allMatch(value -> value.errorMessages().isEmpty());
    }

    @Test
    void tableModeWithoutAChoiceOfEventIdsCausesAWarning() {
        Map<String, String> config = right();
        assertThat(LogCapture.during(() -> validate(config))).contains("event.id.from=topic,partition,offset");
        config.put("event.id.from", "header.id");
        assertThat(LogCapture.during(() -> validate(config))).doesNotContain("event.id.from");
    }

    @ParameterizedTest
    @CsvSource({
        "truncate.enabled,false",
        "use.reduction.buffer,false",
        "table.name.normalize,FALSE",
        "schema.evolution,none",
        "quote.identifiers,true",
        "database.time_zone,UTC",
        "primary.key.fields,id",
        "topics.to.tables.mapping,''",
    })
    void aKeyOfAnotherSinkIsAcceptedIfItChangesNothing(String key, String value) {
        Map<String, String> config = right();
        config.put(key, value);
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put(key, value.equalsIgnoreCase("false") ? "true" : "false");
        assertThat(problems(config, key)).contains("not supported here");
    }

    @Test
    void offsetsOfSeveralTopicsCannotBeVersionsInOneTable() {
        Map<String, String> config = right();
        config.put("version.from", "offset");
        config.put("topics", "a,b");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put("table.name.format", "orders");
        assertThat(problems(config, "version.from")).contains("a connector for each topic");
        config.put("topics", "a");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
    }

    @Test
    void offsetsOfTopicsThatARouterMergesAreNeitherVersionsNorIds() {
        Map<String, String> config = right();
        config.putAll(Map.of(
                "topics", "shard-1.orders,shard-2.orders",
                "transforms", "merge",
                "transforms.merge.type", "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.merge.regex", "shard-.\\.(.*)",
                "transforms.merge.replacement", "$1"));
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put("version.from", "offset");
        config.put("event.id.from", "topic,partition,offset");
        assertThat(problems(config, "version.from")).contains("a connector for each topic");
        assertThat(problems(config, "event.id.from")).contains("remove the transform");
        config.put("transforms.merge.replacement", "$0-copy");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
        config.put("transforms.merge.replacement", "$7");
        assertThat(validate(config)).allMatch(one -> one.errorMessages().isEmpty());
    }

    @Test
    void namesAllEditsOfRefusedConfiguration() {
        Map<String, String> config = right();
        config.putAll(Map.of(
                "topics", "a,b",
                "table.name.format", "orders",
                "version.from", "offset",
                "errors.tolerance", "all",
                "table.name.normalize", "true"));

        assertThat(validate(config))
                .filteredOn(value -> !value.errorMessages().isEmpty())
                .extracting(ConfigValue::name)
                .containsExactlyInAnyOrder("version.from", "errors.tolerance", "table.name.normalize", "event.id.from");
        assertThat(problems(config, "event.id.from")).contains("event.id.from=topic,partition,offset");
    }

    @Test
    void withoutStatementsAndRowsNothingIsGuessed() {
        Map<String, String> config = right();
        config.keySet()
                .retainAll(List.of("name", "connector.class", "topics", "connection.url", "connection.validate"));
        assertThat(problems(config, "statements"))
                .contains("statements is missing")
                .contains("insert.mode");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pk.mode|none|requires a key",
                "pk.mode|kafka|must list three",
                "pk.mode|value|record_value",
                "insert.mode|merge|upsert",
                "insert.mode|insert|upsert or update",
                "pk.fields|id,id|twice",
                "pk.fields|version|version.column",
                "table.name.format|a.b.c.${topic}|4 names",
                "table.name.format|app.|empty",
                "table.name.format|app\".x|badly quoted",
                "topics|a..d|Quote",
                "topics|a.x.y,b.x.y|RegexRouter",
                "unavailable.value.placeholder|hex:abc|hexadecimal",
                "quote.sql.identifiers|sometimes|never",
                "delete.enabled|maybe|true or false",
                "delete.mode|lazy|soft",
                "soft.delete.column|gone|delete.mode is hard",
                "delete.when.from|value.x|delete.when.in is empty",
                "delete.when.from|nonsense|start with",
                "version.from|nonsense|start with",
                "version.column||version.from",
                "version.from||version.column",
                "guard.table.name|a.b.c|schema.table",
                "behavior.on.missing.row|skip|ignore",
                "field.exclude.list|x|fields.whitelist",
                "column.naming.strategy|x|after unwrap",
                "schema.evolution|basic|auto.create",
            })
    void anInvalidOptionIsReportedOnItsKey(String key, String value, String message) {
        Map<String, String> config = right();
        config.put(key, value == null ? "" : value);
        assertThat(validate(config).stream()
                        .flatMap(one -> one.errorMessages().stream())
                        .toList()
                        .toString())
                .contains(message);
        assertThatThrownBy(() -> JdbcSinkConfig.of(config)).isInstanceOf(ConfigException.class);
    }

    @Test
    void deletionsNeedAKeyThatTheyContain() {
        Map<String, String> config = right();
        config.put("pk.mode", "record_value");
        assertThat(problems(config, "delete.enabled")).contains("delete.when.in");
        config.put("delete.when.in", "OrderDeleted");
        assertThat(problems(config, "delete.enabled")).isEqualTo("[]");
    }

    @Test
    void requiresChoiceForTombstonesIfKeyIsInValue() {
        Map<String, String> config = right();
        config.put("pk.mode", "record_value");
        config.remove("delete.enabled");
        assertThat(problems(config, "behavior.on.unmatched"))
                .contains("behavior.on.unmatched=reject", "behavior.on.unmatched=ignore");

        config.put("delete.enabled", "false");
        assertThat(problems(config, "behavior.on.unmatched")).isEqualTo("[]");
        config.remove("delete.enabled");
        config.put("behavior.on.unmatched", "ignore");
        assertThat(problems(config, "behavior.on.unmatched")).isEqualTo("[]");
    }

    @Test
    void deleteOptionsAreRefusedIfNothingIsDeleted() {
        Map<String, String> config = right();
        config.remove("delete.enabled");
        config.put("delete.mode", "soft");
        assertThat(problems(config, "delete.mode")).contains("delete.enabled is false");
    }
}
