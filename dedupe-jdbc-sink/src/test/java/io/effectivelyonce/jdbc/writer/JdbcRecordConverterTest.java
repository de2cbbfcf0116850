package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.Unions;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcRecordConverterTest {
    private static final Map<String, Object> ORDER =
            Map.of("no", 5, "lines", List.of(Map.of("sku", "a"), Map.of("sku", "b")));

    private final Map<String, String> config = new HashMap<>(Map.of(
            "name", "orders",
            "dedupe.consumer", "orders",
            "connection.url", "jdbc:postgresql://localhost/shop",
            "statements.order.sql", "INSERT INTO orders VALUES (:no, :event.id, :missing)",
            "statements.order.when.in", "Placed,Paid",
            "statements.order.may.be.missing", ":missing,event.id",
            "statements.line.sql", "INSERT INTO lines VALUES (:item.sku)",
            "statements.line.when.in", "Placed",
            "statements.line.for.each", "value.lines",
            "statements.all.sql", "INSERT INTO log VALUES (:key)"));

    @BeforeEach
    void names() {
        config.put("statements.all.when.in", "Placed,Noted");
        config.put("statements", "order,line,all");
    }

    private RecordConverter.Conversion<JdbcEvent> read(SinkRecord record) {
        return new JdbcRecordConverter(JdbcSinkConfig.of(config)).convert(record);
    }

    private JdbcEvent event(SinkRecord record) {
        return ((RecordConverter.Converted<JdbcEvent>) read(record)).event();
    }

    private static List<String> names(JdbcEvent event) {
        return Change.Executions.in(event.change()).stream()
                .map(call -> call.statement().name())
                .toList();
    }

    private static List<Object> values(JdbcEvent event) {
        return Change.Executions.in(event.change()).stream()
                .flatMap(call -> call.arguments().stream())
                .map(SelectedValue::value)
                .toList();
    }

    @Test
    void anEventRunsTheMatchingStatementsInOrderAndOncePerElement() {
        JdbcEvent event = event(SinkRecords.event(0, SinkRecords.id(1), "Placed", ORDER));
        assertThat(names(event)).containsExactly("order", "line", "line", "all");
        assertThat(values(event)).containsExactly(5, SinkRecords.id(1).toString(), null, "a", "b", "key");
        assertThat(names(event(SinkRecords.event(0, SinkRecords.id(1), "Paid", ORDER))))
                .containsExactly("order");
    }

    @Test
    void anEmptyArrayRunsNothingAndAMissingOneIsInvalid() {
        Map<String, Object> empty = new HashMap<>(Map.of("no", 1, "lines", List.of()));
        assertThat(names(event(SinkRecords.event(0, SinkRecords.id(1), "Placed", empty))))
                .containsExactly("order", "all");
        empty.put("lines", null);
        assertThat(names(event(SinkRecords.event(0, SinkRecords.id(1), "Placed", empty))))
                .containsExactly("order", "all");
        assertThatThrownBy(() -> read(SinkRecords.event(0, SinkRecords.id(1), "Placed", Map.of("no", 1))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("value.lines");
        assertThatThrownBy(() ->
                        read(SinkRecords.event(0, SinkRecords.id(1), "Placed", Map.of("no", 1, "lines", "secret"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("not an array")
                .hasMessageNotContaining("secret");
    }

    @Test
    void anUnmatchedRecordIsHandledAsConfiguredWithOrWithoutAnId() {
        SinkRecord unwanted = SinkRecords.event(0, null, "Shipped", ORDER);
        assertThat(read(unwanted)).isInstanceOf(RecordConverter.Filtered.class);
        config.put("behavior.on.unmatched", "fail");
        assertThatThrownBy(() -> read(unwanted))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL));
        config.put("behavior.on.unmatched", "reject");
        assertThatThrownBy(() -> read(unwanted))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.REJECT));
    }

    @Test
    void logsEachUnmatchedTypeOnce() {
        RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(JdbcSinkConfig.of(config));
        try (LogCapture log = new LogCapture()) {
            converter.convert(SinkRecords.event(0, null, "Shipped", ORDER));
            converter.convert(SinkRecords.event(1, null, "Shipped", ORDER));
            converter.convert(SinkRecords.event(2, null, "Returned", ORDER));
            assertThat(log.text())
                    .containsOnlyOnce("'Shipped'")
                    .containsOnlyOnce("'Returned'")
                    .contains("offset 0: the record is counted as filtered", "statements.NAME.when.in");
        }
    }

    @Test
    void refusesUntypedRecordBesideUnconditionalStatement() {
        config.remove("statements.all.when.in");
        SinkRecord untyped = SinkRecords.topic("orders").id(SinkRecords.id(1)).value(ORDER);

        assertThat(refusal(untyped, Reaction.REJECT)).contains("no type", "set statements.order.when.from");
        config.put("behavior.on.unmatched", "fail");
        assertThat(refusal(untyped, Reaction.FAIL)).contains("no type");
        config.put("accept.risks", "untyped-records");
        assertThat(names(event(untyped))).containsExactly("all");
    }

    private String refusal(SinkRecord record, Reaction expected) {
        RecordException error = catchThrowableOfType(RecordException.class, () -> read(record));
        assertThat(error).extracting(RecordException::reaction).isEqualTo(expected);
        return error.getMessage();
    }

    @Test
    void refusesValueWithoutFieldsAlthoughTheyMayBeMissing() {
        config.put("statements.order.may.be.missing", "*");

        for (Object value : List.of(5, "{\"no\": 1}", List.of(ORDER), new byte[] {1})) {
            assertThat(refusal(SinkRecords.event(0, SinkRecords.id(1), "Paid", value), Reaction.REJECT))
                    .contains("value.no can't be read");
        }
        assertThat(values(event(SinkRecords.event(0, SinkRecords.id(1), "Paid", null))))
                .startsWith((Object) null);

        config.put("statements.order.sql", "INSERT INTO orders VALUES (:value.no.digits, :value.lines.sku)");
        assertThat(refusal(SinkRecords.event(0, SinkRecords.id(1), "Paid", ORDER), Reaction.REJECT))
                .contains("value.no is not an object");
    }

    @Test
    void namesOptionForJsonInText() {
        assertThatThrownBy(
                        () -> read(SinkRecords.event(0, SinkRecords.id(1), "Placed", Map.of("no", 1, "lines", "[]"))))
                .hasMessageContaining("'lines' in value.converter.expand.json.fields");
        config.put("statements.order.sql", "INSERT INTO orders VALUES (:value.payload.no)");
        config.remove("statements.order.may.be.missing");
        SinkRecord record = SinkRecords.event(0, SinkRecords.id(1), "Paid", Map.of("no", 1, "payload", "{\"no\": 1}"));
        assertThatThrownBy(() -> read(record))
                .hasMessageContaining("expand.json.fields")
                .hasMessageNotContaining("may.be.missing");

        config.put("statements.order.may.be.missing", "value.payload.no");
        assertThat(refusal(record, Reaction.REJECT)).contains("expand.json.fields");
    }

    @Test
    void aStringValueIsReportedInsteadOfAMissingField() {
        assertThatThrownBy(() -> read(SinkRecords.event(0, SinkRecords.id(1), "Paid", "{\"no\": 1}")))
                .hasMessageContaining("it is text")
                .hasMessageContainingAll("ExactJsonConverter", "expand.json.fields=.")
                .hasMessageNotContaining("may.be.missing");
        config.put("statements.order.sql", "INSERT INTO notes VALUES (:value, :header.trace)");
        config.remove("statements.order.may.be.missing");
        assertThatThrownBy(() -> read(SinkRecords.event(0, SinkRecords.id(1), "Paid", "a note")))
                .hasMessageContaining("no header.trace")
                .hasMessageContaining("may.be.missing");
    }

    @Test
    void aMissingIdIsHandledAsConfiguredAndNotNeededWithoutClaims() {
        SinkRecord without = SinkRecords.event(0, null, "Paid", ORDER);
        assertThatThrownBy(() -> read(without))
                .hasMessageContainingAll("no event ID in header.id;", "no transform removes it")
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.REJECT));
        config.put("behavior.on.missing.id", "fail");
        assertThatThrownBy(() -> read(without))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL));
        config.put("dedupe.mode", "none");
        assertThat(names(event(without))).containsExactly("order");
    }

    @Test
    void idsThatTwoPartitionsShareStopTheTaskUnlessNothingIsClaimed() {
        SinkRecord one = SinkRecords.event(0, null, "Paid", ORDER);
        SinkRecord other = SinkRecords.at(new TopicPartition("orders", 1), one);
        config.put("event.id.from", "topic,offset");
        for (String claims : List.of("none", "table")) {
            config.put("dedupe.mode", claims);
            RecordConverter<JdbcEvent> converter = new JdbcRecordConverter(JdbcSinkConfig.of(config));
            converter.convert(one);
            if (claims.equals("none")) {
                converter.convert(other);
            } else {
                assertThatThrownBy(() -> converter.convert(other))
                        .hasMessageContaining("set event.id.from=topic,partition,offset");
            }
        }
    }

    @Test
    void aMissingFieldIsInvalidUnlessItMayBeMissingAndNullIsNull() {
        assertThatThrownBy(() -> read(SinkRecords.event(0, SinkRecords.id(1), "Paid", Map.of("other", 1))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("no value.no")
                .hasMessageContaining("statements.order.may.be.missing");
        assertThatThrownBy(() -> read(SinkRecords.event(0, SinkRecords.id(1), "Paid", null)))
                .hasMessageContaining("a tombstone");
        Map<String, Object> present = new HashMap<>();
        present.put("no", null);
        assertThat(values(event(SinkRecords.event(0, SinkRecords.id(1), "Paid", present))))
                .containsExactly(null, SinkRecords.id(1).toString(), null);
        config.put("statements.order.may.be.missing", "*");
        assertThat(values(event(SinkRecords.event(0, SinkRecords.id(1), "Paid", null))))
                .containsExactly(null, SinkRecords.id(1).toString(), null);
    }

    @Test
    void theEstimatedSizeIncludesTheRunsForElements() {
        List<Map<String, String>> lines = Collections.nCopies(1_000, Map.of("sku", "a"));
        assertThat(((RecordConverter.Converted<JdbcEvent>) read(
                                SinkRecords.event(0, SinkRecords.id(1), "Placed", Map.of("no", 1, "lines", lines))))
                        .bytes())
                .isGreaterThan(1_000 * (100 + 100));
    }

    @Test
    void ignoresInvalidIdThatNothingUses() {
        config.put("dedupe.mode", "none");
        SinkRecords records = SinkRecords.topic("orders");
        assertThat(names(event(records.header("id", "\uFFFD")
                        .header("eventType", "Noted")
                        .value(ORDER))))
                .containsExactly("all");
        assertThatThrownBy(() -> read(records.header("id", "\uFFFD")
                        .header("eventType", "Paid")
                        .value(ORDER)))
                .hasMessageContaining("header.converter");
    }

    @Test
    void namesQuotesOfUnmatchedType() {
        config.put("behavior.on.unmatched", "reject");
        assertThatThrownBy(() -> read(SinkRecords.event(0, null, "\"Paid\"", ORDER)))
                .hasMessageContaining("quotes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO files VALUES (:no, :header.file)",
                "INSERT INTO files (no, name) VALUES (:no, lower(:header.file)) ON CONFLICT (no) DO NOTHING",
                "INSERT INTO files (no, name) VALUES (:no, :header.file) ON DUPLICATE KEY UPDATE name = VALUES(name)",
                "UPDATE files SET name = :header.file WHERE no = :no",
                "INSERT INTO files (name) VALUES (:header.file) ON CONFLICT (name) DO NOTHING",
                "INSERT INTO files (name) VALUES (:header.file) ON DUPLICATE KEY UPDATE name = name",
                "UPDATE files SET title = :header.file WHERE name = :header.file",
                "CALL remove(:header.file)"
            })
    void refusesHeaderThatIsNotUtf8(String sql) {
        config.put("statements.all.sql", sql);
        config.put("statements.all.rows", "any");
        assertThatThrownBy(() -> read(withFile("M\uFFFDller.pdf"))).hasMessageContaining("header.converter");
    }

    private static SinkRecord withFile(String name) {
        SinkRecord record = SinkRecords.event(0, SinkRecords.id(1), "Noted", ORDER);
        record.headers().addString("file", name);
        return record;
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "value", "topic", "partition", "offset", "timestamp", "event.id", "header.id"})
    void stopsAtShadowedField(String name) {
        Object value = Map.of(name.replace(".id", ""), name.endsWith(".id") ? Map.of("id", "secret") : "secret");
        SinkRecord record = SinkRecords.event(0, SinkRecords.id(1), "Noted", value);

        config.put("statements.all.sql", "INSERT INTO log VALUES (:" + name + ")");
        assertThat(refusal(record, Reaction.FAIL))
                .contains("write :value." + name)
                .doesNotContain("secret");
        List<Object> withoutField =
                values(event(SinkRecords.event(0, SinkRecords.id(1), "Noted", Map.of("key", "key"))));
        assertThat(withoutField).hasSize(1);

        config.put("accept.risks", "shadowed-fields");
        Object ofRecord = values(event(record)).get(0);
        config.remove("accept.risks");
        config.put("statements.all.sql", "INSERT INTO log VALUES (:" + name + ", :value." + name + ")");
        assertThat(values(event(record))).containsExactly(ofRecord, "secret");
        if (!name.equals("event.id")) {
            config.put("statements.all.sql", "INSERT INTO log VALUES (:" + name + ")");
            assertThat(refusal(record, Reaction.FAIL)).contains("for the other");
            config.put("statements.all.sql", "INSERT INTO log VALUES (:kafkaRecord." + name + ")");
            assertThat(values(event(record))).containsExactly(ofRecord);
        }
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"'No ${key}', :key", "'No {{no}}', :value.no", "'No #{no}', :value.no", "@no, :value.no"})
    void warnsOfAForeignPlaceholder(String foreign, String right) {
        assertThat(logOf(foreign, ORDER)).containsOnlyOnce("for a value from the record, write " + right);
        assertThat(logOf("1 /* (" + foreign + ") */", ORDER)).doesNotContain("for a value from the record");
    }

    @Test
    void warnsOfOtherRowsInRemedyForTombstone() {
        config.keySet().removeIf(option -> option.startsWith("statements"));
        config.putAll(Map.of(
                "insert.mode", "upsert",
                "pk.mode", "record_value",
                "pk.fields", "no",
                "behavior.on.unmatched", "reject"));

        assertThat(refusal(SinkRecords.event(0, SinkRecords.id(1), "Noted", null), Reaction.REJECT))
                .contains("pk.mode=record_key, but only if each record's key equals its row's key");
    }

    private String logOf(String values, Object value) {
        config.put("statements.all.sql", "INSERT INTO log VALUES (" + values + ")");
        JdbcRecordConverter converter = new JdbcRecordConverter(JdbcSinkConfig.of(config));
        return LogCapture.during(() -> {
            JdbcSinkOptions.INSTANCE.logWarnings(JdbcSinkOptions.INSTANCE.parse(config));
            converter.convert(SinkRecords.event(0, SinkRecords.id(1), "Noted", value));
            converter.convert(SinkRecords.event(1, SinkRecords.id(2), "Noted", value));
        });
    }

    @Test
    void runsForEachElementOfUnion() {
        config.put("statements.line.sql", "INSERT INTO lines VALUES (:item)");
        Struct lines = Unions.oneOf(
                0, List.of("a", "b"), SchemaBuilder.array(Schema.STRING_SCHEMA).build());
        assertThat(values(event(SinkRecords.event(0, SinkRecords.id(1), "Placed", Map.of("no", 1, "lines", lines)))))
                .containsSequence("a", "b");
    }
}
