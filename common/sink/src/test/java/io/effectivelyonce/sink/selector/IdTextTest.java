package io.effectivelyonce.sink.selector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.StringConverter;
import org.junit.jupiter.api.Test;

class IdTextTest {
    private static final Selector HEADER = Selector.parse("header.id");
    private static final Selector FIELD = Selector.parse("value.id");

    @Test
    void textIsNotChanged() {
        assertThat(IdText.of(HEADER, SelectedValue.of(null, " 007a "))).isEqualTo(" 007a ");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, ""))).isEmpty();
    }

    @Test
    void wholeNumbersInFieldsBecomeTheirDigits() {
        assertThat(IdText.of(FIELD, SelectedValue.of(null, 7L))).isEqualTo("7");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, 7))).isEqualTo("7");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, (short) 7))).isEqualTo("7");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, (byte) -7))).isEqualTo("-7");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, BigInteger.TEN.pow(20))))
                .isEqualTo("100000000000000000000");
    }

    @Test
    void aConvertedHeaderIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> IdText.of(HEADER, SelectedValue.of(Schema.INT8_SCHEMA, (byte) 7)))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("header.id")
                .hasMessageContaining("int8")
                .hasMessageContaining("header.converter=org.apache.kafka.connect.storage.StringConverter");
    }

    @Test
    void aKindMayAlsoBeABooleanOrADecimal() {
        assertThat(IdText.ofKind(HEADER, SelectedValue.of(null, true))).isEqualTo("true");
        assertThat(IdText.ofKind(FIELD, SelectedValue.of(null, 1.5))).isEqualTo("1.5");
        assertThat(IdText.ofKind(FIELD, SelectedValue.of(null, 7L))).isEqualTo("7");
        assertThatThrownBy(() -> IdText.ofKind(HEADER, SelectedValue.of(null, 1.5)))
                .hasMessageContaining("header.converter");
    }

    @Test
    void typesWithoutAUniqueTextAreRefused() {
        Schema decimal = Decimal.schema(2);
        assertThatThrownBy(() -> IdText.of(FIELD, SelectedValue.of(decimal, new BigDecimal("1.50"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("value.id is of type " + Decimal.LOGICAL_NAME)
                .hasMessageContaining("select another field")
                .hasMessageNotContaining("1.50");
        assertThatThrownBy(() -> IdText.of(FIELD, SelectedValue.of(null, 1.0))).hasMessageContaining("Double");
        assertThatThrownBy(() -> IdText.of(FIELD, SelectedValue.of(null, true))).hasMessageContaining("Boolean");
    }

    @Test
    void whatStringConverterMakesOfBytesIsRefusedWithTheRemedy() {
        try (StringConverter converter = new StringConverter()) {
            for (Object bytes : List.of(
                    new byte[16],
                    ByteBuffer.allocate(16),
                    ByteBuffer.allocate(3).asReadOnlyBuffer())) {
                Object text = converter
                        .toConnectData("orders", converter.fromConnectData("orders", Schema.BYTES_SCHEMA, bytes))
                        .value();
                assertThatThrownBy(() -> IdText.of(HEADER, SelectedValue.of(null, text)))
                        .hasMessageContaining("binary.id.handling.mode=text");
            }
        }
        assertThat(IdText.of(HEADER, SelectedValue.of(null, "java.nio.file"))).isEqualTo("java.nio.file");
    }

    @Test
    void refusesDecodedBinary() {
        for (String text : List.of(SinkRecords.longAsText(1), SinkRecords.longAsText(128), "M\uFFFDller")) {
            SelectedValue decoded = SelectedValue.of(Schema.OPTIONAL_STRING_SCHEMA, text);
            assertThatThrownBy(() -> IdText.of(Selector.parse("key"), decoded))
                    .hasMessageContainingAll("key.converter", "LongConverter");
            assertThatThrownBy(() -> IdText.of(Selector.parse("key.hoisted"), decoded))
                    .hasMessageContaining("key.converter");
            assertThatThrownBy(() -> IdText.of(Selector.parse("value"), decoded))
                    .hasMessageContaining("value.converter");
            assertThatThrownBy(() -> IdText.of(HEADER, decoded)).hasMessageContaining("header.converter");
        }
    }

    @Test
    void keepsReplacementCharacterOfParsedField() {
        assertThat(IdText.of(FIELD, SelectedValue.of(null, "\uFFFD"))).isEqualTo("\uFFFD");
        assertThat(IdText.of(Selector.parse("key.id"), SelectedValue.ofText("\uFFFD")))
                .isEqualTo("\uFFFD");
    }

    @Test
    void writesBytesAsUuidOrHex() {
        assertThat(IdText.of(HEADER, SelectedValue.of(null, new byte[16])))
                .isEqualTo("00000000-0000-0000-0000-000000000000");
        assertThat(IdText.of(FIELD, SelectedValue.of(null, ByteBuffer.wrap(new byte[] {0, -128}))))
                .isEqualTo("0080");
        assertThatThrownBy(() -> IdText.ofKind(HEADER, SelectedValue.of(null, new byte[1])))
                .hasMessageContaining("StringConverter");
    }

    @Test
    void keepsReplacementCharacterOfParsedKey() {
        for (Schema schema : Arrays.asList(
                null, Schema.STRING_SCHEMA, SchemaBuilder.string().optional().build())) {
            for (String from : List.of("key", "key.id", "value")) {
                assertThat(IdText.of(Selector.parse(from), SelectedValue.of(schema, "M\uFFFDller")))
                        .isEqualTo("M\uFFFDller");
            }
        }
    }

    @Test
    void refusesWhatStringConverterHasReplaced() {
        try (StringConverter converter = new StringConverter()) {
            SchemaAndValue key = converter.toConnectData("orders", new byte[] {'M', -4});
            assertThatThrownBy(() -> IdText.of(Selector.parse("key"), SelectedValue.of(key.schema(), key.value())))
                    .hasMessageContaining("not UTF-8");
        }
    }

    @Test
    void readsBranchOfEachKindOfUnion() {
        Schema paid = SchemaBuilder.struct().name("shop.Paid").optional().build();
        for (SchemaBuilder union : List.of(
                SchemaBuilder.struct().name("io.confluent.connect.avro.Union"),
                SchemaBuilder.struct().name("io.confluent.connect.protobuf.Union.event"),
                SchemaBuilder.struct().name("io.confluent.connect.json.OneOf"),
                SchemaBuilder.struct().name("event").parameter("org.apache.kafka.connect.data.Union", "event"))) {
            union.field("text", Schema.OPTIONAL_STRING_SCHEMA).field("paid", paid);
            assertThat(IdText.of(FIELD, SelectedValue.of(union, new Struct(union).put("text", "A-7"))))
                    .isEqualTo("A-7");
            assertThat(IdText.ofKind(FIELD, SelectedValue.of(union, new Struct(union).put("paid", new Struct(paid)))))
                    .isEqualTo("shop.Paid");
        }
    }

    @Test
    void refusesBinaryKeyWhoseSchemaWasRebuilt() {
        SelectedValue key = SelectedValue.of(SchemaBuilder.string().optional().build(), "\1\uFFFDa\uFFFD");
        assertThatThrownBy(() -> IdText.of(Selector.parse("key"), key)).hasMessageContaining("not UTF-8");
    }
}
