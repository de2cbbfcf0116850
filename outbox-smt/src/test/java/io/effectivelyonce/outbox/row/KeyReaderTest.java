package io.effectivelyonce.outbox.row;

import static io.effectivelyonce.outbox.testing.Routers.route;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.outbox.testing.DebeziumRecords;
import io.effectivelyonce.outbox.testing.RoutedEvents;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyReaderTest {
    private static final String KEY = "table.field.event.key";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"order": {"id": "o-1"}}               | o-1
            {"order": {"id": 9007199254740993123}} | 9007199254740993123
            {"order": {"id": null}}                |
            """)
    void aFieldOfAJsonColumnBecomesTheKeyAndTheSubjectAsText(String payload, String key) {
        SourceRecord event = route(withPayload(payload), KEY, "payload.order.id", "event.cloudevents.source", "/shop");

        assertThat(event.key()).isEqualTo(key);
        assertThat(event.value()).isEqualTo(payload);
        assertThat(event.headers().lastWithName("ce_subject") == null).isEqualTo(key == null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"order": {}}           | no such field
            {"order": "{}"}         | no such field
            {"order": {"id": [1]}}  | an object or an array
            secret                  | not a valid JSON object
            """)
    void aRowWithoutThatFieldIsInvalid(String payload, String found) {
        RoutedEvents.assertFault(withPayload(payload), KEY, "payload.order.id")
                .withMessageContainingAll("'payload.order.id'", found)
                .withMessageNotContaining("secret");
    }

    @Test
    void anEmptyOptionGivesNoKeyAndAColumnWithADotInItsNameComesFirst() {
        DebeziumRecords row = withPayload("{\"id\": 1}").with("payload.id", Schema.STRING_SCHEMA, "column");

        assertThat(route(row, KEY, "").key()).isNull();
        assertThat(route(row, KEY, "payload.id").key()).isEqualTo("column");
    }

    private static DebeziumRecords withPayload(String text) {
        return DebeziumRecords.row().with("payload", DebeziumRecords.JSON, text);
    }
}
