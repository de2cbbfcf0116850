package io.effectivelyonce.outbox.row;

import static io.effectivelyonce.outbox.testing.RoutedEvents.assertFault;
import static io.effectivelyonce.outbox.testing.RoutedEvents.headers;
import static io.effectivelyonce.outbox.testing.Routers.route;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.effectivelyonce.outbox.testing.DebeziumRecords;
import io.effectivelyonce.outbox.testing.Routers;
import java.math.BigDecimal;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests additional columns in headers, in the envelope and as the partition. */
class ColumnPlacementTest {
    private static final String PLACEMENT = "table.fields.additional.placement";

    @Test
    void spacesAroundThePartsAreIgnored() {
        SourceRecord event =
                route(DebeziumRecords.row(), PLACEMENT, " type : Header : eventType , aggregatetype : ENVELOPE ,");

        assertThat(headers(event)).containsExactly("id=" + DebeziumRecords.ID, "eventType=OrderPaid");
        assertThat(((Struct) event.value()).getString("aggregatetype")).isEqualTo("Order");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",",
                "type",
                "type:bogus",
                "type:header:a:b",
                ":header",
                "type::x",
                "type:envelope:payload",
                "type:envelope:x,id:envelope:x"
            })
    void anInvalidPlacementIsRefused(String placement) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> Routers.configured(PLACEMENT, placement))
                .withMessageContaining(PLACEMENT);
    }

    @Test
    void headersKeepTheirOrderTheirSchemaTheirNullsAndTheirDuplicates() {
        DebeziumRecords row = DebeziumRecords.row()
                .with("tenant", Schema.OPTIONAL_INT32_SCHEMA, null)
                .with("flag", Schema.BOOLEAN_SCHEMA, true);

        SourceRecord event = route(row, PLACEMENT, "flag:header,tenant:header,type:header:id,flag:header");

        assertThat(headers(event))
                .containsExactly("id=" + DebeziumRecords.ID, "flag=true", "tenant=null", "id=OrderPaid", "flag=true");
        assertThat(event.headers().lastWithName("tenant").schema()).isEqualTo(Schema.OPTIONAL_INT32_SCHEMA);
    }

    @Test
    void theEnvelopeContainsThePayloadAndThenTheColumnsInOrder() {
        SourceRecord event = route(
                DebeziumRecords.row().with("flag", Schema.OPTIONAL_BOOLEAN_SCHEMA, false),
                PLACEMENT,
                "type:envelope:eventType, flag:envelope, type:header");

        Struct value = (Struct) event.value();
        assertThat(value.schema().name()).isEqualTo("srv.public.outbox.Order.Value");
        assertThat(value.schema().version()).isNull();
        assertThat(value.schema().fields())
                .extracting(field -> field.name())
                .containsExactly("payload", "eventType", "flag");
        assertThat(value.getString("payload")).isEqualTo("{\"total\": 3}");
        assertThat(value.getString("eventType")).isEqualTo("OrderPaid");
        assertThat(value.getBoolean("flag")).isFalse();
        assertThat(headers(event)).containsExactly("id=" + DebeziumRecords.ID, "type=OrderPaid");
    }

    @Test
    void everyAggregateTypeAndEveryTableLayoutHasItsOwnEnvelopeSchema() {
        Transformation<SourceRecord> router = Routers.configured(PLACEMENT, "type:envelope");

        SourceRecord order = router.apply(DebeziumRecords.row().record());
        SourceRecord customer = router.apply(DebeziumRecords.row()
                .with("aggregatetype", Schema.STRING_SCHEMA, "Customer")
                .record());
        SourceRecord altered = router.apply(
                DebeziumRecords.row().with("type", Schema.INT32_SCHEMA, 5).record());
        SourceRecord orderAgain = router.apply(DebeziumRecords.row().record());

        assertThat(order.valueSchema().name()).isEqualTo("srv.public.outbox.Order.Value");
        assertThat(customer.valueSchema().name()).isEqualTo("srv.public.outbox.Customer.Value");
        assertThat(((Struct) altered.value()).getInt32("type")).isEqualTo(5);
        assertThat(orderAgain.valueSchema()).isSameAs(order.valueSchema());
    }

    @Test
    void takesSchemaVersionFromColumn() {
        Transformation<SourceRecord> router =
                Routers.configured(PLACEMENT, "type:envelope", "table.field.event.schema.version", "v");

        SourceRecord one = router.apply(
                DebeziumRecords.row().with("v", Schema.INT32_SCHEMA, 1).record());
        SourceRecord three = router.apply(
                DebeziumRecords.row().with("v", Schema.INT32_SCHEMA, 3).record());
        SourceRecord oneAgain = router.apply(
                DebeziumRecords.row().with("v", Schema.INT32_SCHEMA, 1).record());
        SourceRecord none = router.apply(DebeziumRecords.row()
                .with("v", Schema.OPTIONAL_INT32_SCHEMA, null)
                .record());

        assertThat(one.valueSchema().version()).isEqualTo(1);
        assertThat(three.valueSchema().version()).isEqualTo(3);
        assertThat(oneAgain.valueSchema()).isSameAs(one.valueSchema());
        assertThat(none.valueSchema().version()).isNull();
    }

    @Test
    void withoutAnEnvelopeTheSchemaVersionColumnIsNotRead() {
        SourceRecord event = route(DebeziumRecords.row(), "table.field.event.schema.version", "nowhere");

        assertThat(event.valueSchema()).isEqualTo(DebeziumRecords.JSON);
    }

    @Test
    void usesLastPartitionColumn() {
        DebeziumRecords row =
                DebeziumRecords.row().with("a", Schema.INT32_SCHEMA, 1).with("b", Schema.INT32_SCHEMA, 2);

        assertThat(route(row, PLACEMENT, "a:partition,b:partition").kafkaPartition())
                .isEqualTo(2);
        assertThat(route(row.with("b", Schema.OPTIONAL_INT32_SCHEMA, null), PLACEMENT, "b:partition")
                        .kafkaPartition())
                .isNull();
    }

    @Test
    void aPartitionMayHaveAnyTypeOfWholeNumber() {
        assertThat(route(DebeziumRecords.row().with("p", Schema.INT64_SCHEMA, 3L), PLACEMENT, "p:partition")
                        .kafkaPartition())
                .isEqualTo(3);
        assertThat(route(
                                DebeziumRecords.row().with("p", Decimal.schema(1), new BigDecimal("4.0")),
                                PLACEMENT,
                                "p:partition")
                        .kafkaPartition())
                .isEqualTo(4);
    }

    @Test
    void aPartitionThatTheProducerWouldRefuseMakesTheRowInvalid() {
        assertFault(DebeziumRecords.row().with("p", Schema.INT32_SCHEMA, -1), PLACEMENT, "p:partition")
                .withMessageContaining("a lower number");
        assertFault(DebeziumRecords.row().with("p", Schema.INT64_SCHEMA, 1L << 31), PLACEMENT, "p:partition")
                .withMessageContaining("a greater number");
        assertFault(DebeziumRecords.row(), PLACEMENT, "type:partition")
                .withMessageContaining("another value of" + " type STRING");
    }

    @ParameterizedTest
    @ValueSource(strings = {"header", "envelope", "partition"})
    void aMissingColumnMakesTheRowInvalidOrIsIgnored(String place) {
        String placement = "traceid:" + place + ",type:header:tenant";

        assertFault(DebeziumRecords.row(), PLACEMENT, placement).withMessageContaining("'traceid'");
        assertFault(DebeziumRecords.row(), PLACEMENT, placement, "table.fields.additional.error.on.missing", "true")
                .withMessageContaining("'traceid'");
        for (String[] ignore : new String[][] {
            {"table.field.additional.missing", "Ignore"}, {"table.fields.additional.error.on.missing", "false"}
        }) {
            SourceRecord event = route(DebeziumRecords.row(), PLACEMENT, placement, ignore[0], ignore[1]);
            assertThat(headers(event)).containsExactly("id=" + DebeziumRecords.ID, "tenant=OrderPaid");
        }
    }

    @Test
    void aNullPayloadIsANullInTheEnvelope() {
        Schema payload = SchemaBuilder.string().optional().build();

        SourceRecord event = route(DebeziumRecords.row().with("payload", payload, null), PLACEMENT, "type:envelope");

        assertThat(((Struct) event.value()).get("payload")).isNull();
    }

    @Test
    void aColumnInTheEnvelopeMustMatchItsSchema() {
        assertFault(
                        DebeziumRecords.row().with("price", Decimal.schema(2), new BigDecimal("1.5")),
                        PLACEMENT,
                        "price:envelope")
                .withMessageContaining("'price' should be a value that matches its schema");
        assertFault(DebeziumRecords.row().with("id", Decimal.schema(2), new BigDecimal("1.5")))
                .withMessageContaining("'id' should be a value that matches its schema");
    }
}
