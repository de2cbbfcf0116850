package io.effectivelyonce.jdbc.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowChangeConverterTest {
    private static final Map<String, String> UPSERTS = Map.of(
            "name", "copy",
            "dedupe.consumer", "copy",
            "connection.url", "jdbc:postgresql://localhost/shop",
            "table.name.format", "${topic}",
            "insert.mode", "upsert",
            "pk.mode", "record_key",
            "delete.enabled", "true");

    private final RowChangeConverter converter =
            new RowChangeConverter(JdbcSinkConfig.of(UPSERTS).table().orElseThrow());

    private RowChange change(String topic, String keyField, Map<String, Object> value) {
        Object sorted = value == null ? null : new TreeMap<>(value);
        return converter
                .read(new SinkRecord(topic, 0, null, Map.of(keyField, 1), null, sorted, 0))
                .orElseThrow();
    }

    @Test
    void mapsEachRecordByItsOwnNames() {
        assertThat(change("orders", "id", Map.of("id", 1, "no", 2)).columnNames())
                .containsExactly("id", "no");
        assertThat(change("orders", "no", Map.of("id", 1, "no", 2)).columnNames())
                .containsExactly("no", "id");
        assertThat(change("orders", "no", Map.of("a", 1, "b", 2)).columnNames()).containsExactly("no", "a", "b");
        assertThat(change("orders", "no", Map.of("a", 1)).columnNames()).containsExactly("no", "a");
    }

    @Test
    void skipsChangesWithSameColumns() {
        RowChange first = change("orders", "id", Map.of("a", 1));
        RowChange second = change("orders", "id", Map.of("a", 2));

        assertThat(RowChange.withoutRepeatedColumns(List.of(first, second))).containsExactly(first);
    }

    @Test
    void keepsChangesWithOtherColumns() {
        List<RowChange> changes = List.of(
                change("orders", "id", Map.of("a", 1)),
                change("orders", "id", Map.of("a", "__debezium_unavailable_value")),
                change("orders", "id", Map.of("a", 1)),
                change("orders", "id", Map.of("b", 1)),
                change("orders", "no", Map.of("b", 1)),
                change("lines", "no", Map.of("b", 1)),
                change("lines", "no", null),
                change("lines", "no", Map.of()));

        assertThat(RowChange.withoutRepeatedColumns(changes)).isEqualTo(changes);
    }

    @Test
    void rejectsClaimCheckMarker() {
        assertThatThrownBy(
                        () -> change("orders", "id", Map.of("note", "{\"__debezium_claim_check\":true,\"version\":1}")))
                .hasMessageContainingAll("note", "EnforceRecordSize");
        assertThatThrownBy(() -> change("orders", "id", Map.of("__debezium_claim_check", true)))
                .hasMessageContaining("EnforceRecordSize");
    }

    @Test
    void failsIfListMatchesNothingInCompleteRow() {
        assertThatThrownBy(() -> readListed("people:name", "shop.people.Value"))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL))
                .hasMessageContaining("matches no field");
        assertThat(readListed("title", "Renamed").columnNames()).containsExactly("id");
        assertThat(readListed("id,title", "shop.people.Value").columnNames()).containsExactly("id");
        assertThat(readListed("name", "shop.people.Value").columnNames()).containsExactly("id", "name");
    }

    @ParameterizedTest
    @CsvSource({
        "first_name, firstName, true",
        "emial, email, true",
        "address1, address2, false",
        "name, game, false",
        "email, phone, false"
    })
    void stopsAtAbsentEntryOnlyBesideSimilarField(String listed, String field, boolean stops) {
        Throwable error =
                catchThrowable(() -> read(Map.of("fields.whitelist", "n," + listed), Map.of("n", 1, field, "a")));

        assertThat(error instanceof RecordException refused && refused.reaction() == RecordException.Reaction.FAIL)
                .isEqualTo(stops);
    }

    @Test
    void rejectsOwnFlagOfSoftDelete() {
        Map<String, String> soft = Map.of("delete.enabled", "true", "delete.mode", "soft");

        assertThat(read(soft, Map.of("deleted", false)).deletion()).isFalse();
        for (Object flag : List.of(true, "true", 1)) {
            assertThatThrownBy(() -> read(soft, Map.of("deleted", flag))).hasMessageContaining("delete.when.in=true");
        }
        Map<String, String> fix = new TreeMap<>(soft);
        fix.putAll(Map.of("delete.when.from", "value.deleted", "delete.when.in", "true"));
        assertThat(read(fix, Map.of("deleted", true)).deletion()).isTrue();
    }

    @Test
    void keepsListOfDeletionsInRemedyForOwnFlag() {
        Map<String, String> listed =
                Map.of("delete.mode", "soft", "delete.when.from", "value.type", "delete.when.in", "Deleted");

        assertThatThrownBy(() -> read(listed, Map.of("type", "Changed", "deleted", true)))
                .hasMessageContaining("send an event of delete.when.in")
                .hasMessageNotContaining("delete.when.in=true");
    }

    private static RowChange read(Map<String, String> options, Map<String, Object> value) {
        Map<String, String> config = new TreeMap<>(UPSERTS);
        config.putAll(options);
        return new RowChangeConverter(JdbcSinkConfig.of(config).table().orElseThrow())
                .read(new SinkRecord("orders", 0, null, Map.of("id", 1), null, value, 0))
                .orElseThrow();
    }

    private static RowChange readListed(String fields, String schemaName) {
        Map<String, String> config = new TreeMap<>(UPSERTS);
        config.put("fields.whitelist", fields);
        Schema schema = SchemaBuilder.struct()
                .name(schemaName)
                .field("name", Schema.STRING_SCHEMA)
                .build();
        return new RowChangeConverter(JdbcSinkConfig.of(config).table().orElseThrow())
                .read(new SinkRecord(
                        "orders", 0, null, Map.of("id", 1), schema, new Struct(schema).put("name", "Ann"), 0))
                .orElseThrow();
    }
}
