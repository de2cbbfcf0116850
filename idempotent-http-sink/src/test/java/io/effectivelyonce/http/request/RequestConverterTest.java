package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.RecordConverter.Filtered;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.Unions;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestConverterTest {
    private static final String URL = "https://api.example.com/mails";

    private static DeliveryRequest request(SinkRecord record, String... options) {
        return ((Converted<DeliveryRequest>) new RequestConverter(config(options)).convert(record)).event();
    }

    private static HttpSinkConfig config(String... options) {
        Map<String, String> props = RequiredOptions.addedTo(Map.of("http.api.url", URL, "name", "mails"));
        for (int i = 0; i < options.length; i += 2) {
            props.put(options[i], options[i + 1]);
        }
        return new HttpSinkConfig(props);
    }

    private static String body(DeliveryRequest request) {
        return new String(request.body(), StandardCharsets.UTF_8);
    }

    @Test
    void textAndBytesAreSentUnchangedAndAnObjectBecomesJson() {
        assertThat(body(request(Records.of("{ \"a\" : 1.50 }")))).isEqualTo("{ \"a\" : 1.50 }");
        assertThat(request(Records.of(new byte[] {0, -1})).body()).containsExactly(0, -1);
        assertThat(request(Records.of(ByteBuffer.wrap(new byte[] {0, -1}))).body())
                .containsExactly(0, -1);
        assertThat(body(request(Records.of(Map.of("b", 1, "a", "ü"))))).isEqualTo("{\"a\":\"ü\",\"b\":1}");
        Schema schema = SchemaBuilder.struct()
                .field("b", Schema.INT32_SCHEMA)
                .field("a", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        assertThat(body(request(Records.of(new Struct(schema).put("b", 1))))).isEqualTo("{\"b\":1,\"a\":null}");
    }

    @ParameterizedTest
    @CsvSource({"json, application/json", "string, text/plain; charset=utf-8", "form, application/x-www-form-urlencoded"
    })
    void theContentTypeIsSetUnlessItIsConfigured(String format, String type) {
        assertThat(request(Records.of("a=1"), "request.body.format", format).headers())
                .containsExactly(Map.entry("Content-Type", type));
        assertThat(request(Records.of("a=1"), "request.body.format", format, "headers", "content-type:text/csv")
                        .headers())
                .containsExactly(Map.entry("content-type", "text/csv"));
    }

    @Test
    void onlyConfiguredHeadersOfTheRecordAreSent() {
        assertThat(request(
                                Records.of("{}"),
                                "headers",
                                "X-Time: 10:30 |X-Tenant:${header.tenant}|X-Order:no ${offset}|traceparent:${header.traceparent?}")
                        .headers())
                .containsExactly(
                        Map.entry("X-Time", "10:30"),
                        Map.entry("X-Tenant", "shop"),
                        Map.entry("X-Order", "no 42"),
                        Map.entry("Content-Type", "application/json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Zoë", "a\nX-Admin: true", "a "})
    void anInvalidHeaderValueMakesTheRecordInvalidAndIsNotShown(String name) {
        assertThatThrownBy(() -> request(Records.of(Map.of("name", name)), "headers", "X-Name:${name}"))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("X-Name")
                .hasMessageNotContaining("Zoë")
                .hasMessageNotContaining("X-Admin");
    }

    /** The option is empty if it comes from a variable that isn't set. */
    @ParameterizedTest
    @ValueSource(strings = {"uuid", "text"})
    void eventsHaveDifferentKeysEvenIfTheOptionForTheIdIsEmpty(String type) {
        assertThat(request(
                                Records.of("{}"),
                                "idempotency.key.header",
                                "Idempotency-Key",
                                "event.id.from",
                                "",
                                "event.id.type",
                                type)
                        .idempotencyKey())
                .contains(Records.ID);
    }

    @Test
    void theEventIdIsTheKey() {
        DeliveryRequest bare = request(Records.of("{}"), "idempotency.key.header", "Idempotency-Key");
        assertThat(bare.headers()).contains(Map.entry("Idempotency-Key", Records.ID));
        assertThat(bare.idempotencyKey()).contains(Records.ID);
        assertThat(bare.eventId()).isEqualTo(Records.ID);
        DeliveryRequest quoted = request(
                Records.of("{}"),
                "idempotency.key.header",
                "Idempotency-Key",
                "idempotency.key.format",
                "quoted",
                "idempotency.key.prefix",
                "a\"b-",
                "idempotency.key.max.length",
                "40");
        assertThat(quoted.headers()).contains(Map.entry("Idempotency-Key", "\"a\\\"b-" + Records.ID + "\""));
    }

    @Test
    void theKeyCanBeInTheBody() {
        String[] inside = {"idempotency.key.body.field", "headers.idempotencyKey"};
        assertThat(body(request(Records.of("{\"to\": 1.50, \"headers\": {\"a\": 1}}"), inside)))
                .isEqualTo("{\"to\":1.50,\"headers\":{\"a\":1,\"idempotencyKey\":\"" + Records.ID + "\"}}");
        assertThat(body(request(Records.of(Map.of("to", "a")), inside)))
                .isEqualTo("{\"to\":\"a\",\"headers\":{\"idempotencyKey\":\"" + Records.ID + "\"}}");
        assertThat(body(request(
                        Records.of(Map.of("to", "a")),
                        "idempotency.key.body.field",
                        "key",
                        "request.body.format",
                        "form")))
                .isEqualTo("to=a&key=" + Records.ID);
        for (String value : List.of("[1]", "{\"headers\": 1}", "{\"headers\": {\"idempotencyKey\": 1}}", "no")) {
            assertThatThrownBy(() -> request(Records.of(value), inside))
                    .isInstanceOf(RecordException.class)
                    .hasMessageContaining("idempotency.key.body.field");
        }
    }

    @Test
    void aKeyThatIsTooLongIsRefusedAndNotTruncated() {
        assertThatThrownBy(() ->
                        request(Records.of("{}"), "idempotency.key.header", "Key", "idempotency.key.max.length", "35"))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("36 characters")
                .hasMessageContaining("never truncated");
    }

    @Test
    void topicsWithoutIdsAreSentIfNoneIsNeeded() {
        SinkRecord record = SinkRecords.record(Records.OFFSET, new ConnectHeaders(), "{}");
        assertThat(request(record).eventId()).isEmpty();
        assertThat(request(record).idempotencyKey()).isEmpty();
        assertThatThrownBy(() -> request(record, "idempotency.key.header", "Key", "behavior.on.missing.id", "fail"))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        fault -> assertThat(fault.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContaining("event.id.from");
        assertThat(request(
                                record,
                                "idempotency.key.header",
                                "Key",
                                "event.id.from",
                                "topic,partition,offset",
                                "event.id.type",
                                "text")
                        .idempotencyKey())
                .contains("orders|0|42");
    }

    @Test
    void aNullValueIsHandledAsConfigured() {
        SinkRecord tombstone = Records.of(null);
        RequestConverter converter = new RequestConverter(config());
        assertThat(converter.convert(tombstone)).isInstanceOf(Filtered.class);
        DeliveryRequest delete = request(
                tombstone,
                "behavior.on.null.values",
                "delete",
                "http.api.url",
                URL + "/${key}",
                "request.body",
                "{\"a\": \"${a}\"}");
        assertThat(delete.method()).isEqualTo("DELETE");
        assertThat(delete.uri()).hasToString(URL + "/key-1");
        assertThat(delete.body()).isEmpty();
        assertThat(delete.headers()).isEmpty();
        assertThatThrownBy(() -> request(tombstone, "behavior.on.null.values", "fail"))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        fault -> assertThat(fault.reaction()).isEqualTo(Reaction.FAIL));
        assertThatThrownBy(() -> request(tombstone, "behavior.on.null.values", "reject"))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        fault -> assertThat(fault.reaction()).isEqualTo(Reaction.REJECT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT", "PATCH", "DELETE"})
    void stopsAtTombstoneOfResourceUnlessUserHasChosen(String method) {
        SinkRecord tombstone = Records.of(null);
        String url = URL + "/${key}";
        RequestConverter ignoring = new RequestConverter(
                config("request.method", method, "http.api.url", url, "behavior.on.null.values", "ignore"));

        assertThatThrownBy(() -> request(tombstone, "request.method", method, "http.api.url", url))
                .hasMessageContainingAll("behavior.on.null.values to delete", "to ignore")
                .isInstanceOfSatisfying(
                        RecordException.class,
                        fault -> assertThat(fault.reaction()).isEqualTo(Reaction.FAIL));
        assertThat(LogCapture.during(
                        () -> assertThat(ignoring.convert(tombstone)).isInstanceOf(Filtered.class)))
                .doesNotContain("its value is null");
    }

    @Test
    void aBodyCanBeWrapped() {
        assertThat(body(request(
                        Records.of("{}"),
                        "batch.json.as.array",
                        "true",
                        "batch.prefix",
                        "{\"records\":",
                        "batch.suffix",
                        "}")))
                .isEqualTo("{\"records\":[{}]}");
    }

    @Test
    void equalKeysAreRecognisedEvenIfTheyAreBytes() {
        SinkRecord one = new SinkRecord("orders", 0, null, new byte[] {1}, null, "{}", 0);
        SinkRecord other = new SinkRecord("orders", 0, null, new byte[] {1}, null, "{}", 1);
        assertThat(request(one).recordKey())
                .isPresent()
                .isEqualTo(request(other).recordKey());
        assertThat(request(new SinkRecord("orders", 0, null, null, null, "{}", 0))
                        .recordKey())
                .isEmpty();
    }

    @Test
    void recognisesKeyAfterChangeOfItsSchema() {
        Struct small = new Struct(
                        SchemaBuilder.struct().field("id", Schema.INT16_SCHEMA).build())
                .put("id", (short) 7);
        Schema wider = SchemaBuilder.struct()
                .version(2)
                .field("id", SchemaBuilder.int64().defaultValue(0L).build())
                .build();

        assertThat(keyOf(small))
                .isEqualTo(keyOf(new Struct(wider).put("id", 7L)))
                .isNotEqualTo(keyOf(new Struct(wider).put("id", 8L)));
    }

    private Object keyOf(Struct key) {
        return request(new SinkRecord("orders", 0, key.schema(), key, null, "{}", 0))
                .recordKey();
    }

    @Test
    void aPlaceholderForAMissingValueIsRefused() {
        Map<String, String> value = Map.of("text", "__debezium_unavailable_value");
        assertThatThrownBy(() -> request(Records.of(value))).isInstanceOf(RecordException.class);
        assertThatThrownBy(() -> request(Records.of(value), "request.body", "{\"t\": \"${text}!\"}"))
                .isInstanceOf(RecordException.class);
        assertThatThrownBy(() -> request(Records.of("{\"text\":\"__debezium_unavailable_value\"}")))
                .isInstanceOf(RecordException.class);
    }

    /** Debezium's marker as a string, as bytes, as their base64, and as an expanded payload. */
    @Test
    void rejectsClaimCheckMarkerUnlessAccepted() {
        String marker = "{\"__debezium_claim_check\":true,\"version\":1,\"uri\":\"s3://bucket/1.json\"}";
        byte[] bytes = marker.getBytes(StandardCharsets.UTF_8);
        String base64 = Base64.getEncoder().encodeToString(bytes);
        Map<String, Object> expanded = Map.of("__debezium_claim_check", true);
        List<Object> values = List.of(
                marker,
                bytes,
                expanded,
                Map.of("text", marker),
                Map.of("text", bytes),
                Map.of("text", base64),
                Map.of("text", expanded),
                "{\"text\":\"" + marker.replace("\"", "\\\"") + "\"}",
                "{\"text\":\"" + base64 + "\"}");

        for (Object value : values) {
            assertThatThrownBy(() -> request(Records.of(value)))
                    .isInstanceOf(RecordException.class)
                    .hasMessageContainingAll("EnforceRecordSize", "claim-check-markers");
            assertThat(request(Records.of(value), "accept.risks", "claim-check-markers,repeated-requests")
                            .body())
                    .isNotEmpty();
        }
        SinkRecord record = Records.of(Map.of("text", marker, "other", "about __debezium_claim_check"));
        assertThatThrownBy(() -> request(record, "request.body", "{\"t\": \"${text}!\"}"))
                .hasMessageContaining("EnforceRecordSize");
        assertThat(body(request(record, "request.body", "{\"t\": \"${other}\"}")))
                .contains("about");
    }

    @Test
    void theReceiverCanBeAskedForTheOutcome() {
        DeliveryRequest request = request(
                Records.of("{}"),
                "delivery.table",
                "deliveries",
                "delivery.consumer",
                "mails",
                "delivery.connection.url",
                "jdbc:postgresql://localhost/x",
                "behavior.on.unknown",
                "reconcile",
                "reconcile.url",
                URL + "?reference=${header.id}",
                "reconcile.delivered.text",
                "\"${header.id}\"");
        OutcomeQuery query = request.outcomeQuery().orElseThrow();
        assertThat(query.uri()).hasToString(URL + "?reference=" + Records.ID);
        assertThat(query.wasDone(200, "[{\"reference\":\"" + Records.ID + "\"}]"))
                .contains(true);
        assertThat(query.wasDone(200, "[]")).contains(false);
        assertThat(query.wasDone(404, "")).contains(false);
        assertThat(query.wasDone(500, "")).isEmpty();
    }

    @Test
    void onlyTheFirstIgnoredTombstoneIsLogged() {
        RequestConverter converter = new RequestConverter(config());

        String log = LogCapture.during(() -> {
            converter.convert(Records.of(null));
            converter.convert(Records.of(null));
        });

        assertThat(log).containsOnlyOnce("behavior.on.null.values");
    }

    @Test
    void idsThatTwoPartitionsWouldShareAreRefused() {
        RequestConverter converter = new RequestConverter(
                config("idempotency.key.header", "Idempotency-Key", "event.id.from", "topic,offset"));
        converter.convert(new SinkRecord("orders", 0, null, null, null, "{}", 0));

        assertThatThrownBy(() -> converter.convert(new SinkRecord("orders", 1, null, null, null, "{}", 0)))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("topic,partition,offset");
    }

    @Test
    void refusesBinaryKeyOnlyAsIdentity() {
        SinkRecord record = new SinkRecord("orders", 0, Schema.OPTIONAL_STRING_SCHEMA, "M\uFFFDller", null, "text", 0);
        for (String url : List.of(URL + "/${key}", URL + "?id=${key?}")) {
            assertThatThrownBy(() -> request(record, "http.api.url", url)).hasMessageContaining("key.converter");
        }
        assertThatThrownBy(() -> request(record, "idempotency.key.header", "Key", "event.id.from", "topic,key"))
                .hasMessageContaining("key.converter");
        assertThat(body(request(record))).isEqualTo("text");
    }

    @Test
    void refusesDamagedHeaderInUrl() {
        SinkRecord record = Records.of("text");
        record.headers().addString("file", "M\uFFFDller");
        assertThatThrownBy(() -> request(record, "http.api.url", URL + "?name=${header.file}"))
                .hasMessageContaining("header.converter");
        assertThatThrownBy(() -> request(record, "http.api.url", URL + "/${header.file}"))
                .hasMessageContaining("header.converter");
    }

    @Test
    void refusesBinaryHeaderInBody() {
        SinkRecord record = Records.of("text");
        record.headers().addString("file", "M\uFFFDller").addString("order", "\uFFFD7\uFFFD|\uFFFD}*\uFFFDD?Z");
        assertThatThrownBy(() -> request(record, "request.body", "{\"file\": \"${header.file}\"}"))
                .hasMessageContaining("as text in UTF-8");
        assertThatThrownBy(() -> request(record, "request.body", "{\"order\": \"${header.order}\"}"))
                .hasMessageContaining("Have the producer write the header as text");
    }

    @Test
    void refusesBinaryKeyInBody() {
        Function<String, String> body = key -> body(request(
                new SinkRecord("orders", 0, Schema.OPTIONAL_STRING_SCHEMA, key, null, "text", 0),
                "request.body",
                "{\"customer\": \"${key}\"}"));
        assertThatThrownBy(() -> body.apply("M\uFFFDller")).hasMessageContaining("Set key.converter");
        assertThatThrownBy(() -> body.apply("\uFFFD7\uFFFD|\uFFFD}*\uFFFDD?Z"))
                .hasMessageContaining("Set key.converter");
        assertThatThrownBy(() -> body.apply("\0\0\0\0\0\0\0*")).hasMessageContaining("LongConverter");
    }

    /** A change of the row 7, as an envelope or unwrapped. In a delete, Debezium has filled in the part number. */
    private static SinkRecord changeOfPart(boolean isEnvelope, boolean isDelete) {
        Map<String, Object> value = isEnvelope
                ? Map.of("op", isDelete ? "d" : "u", "before", Map.of("id", 7, "part_no", 0))
                : Map.of("__deleted", Boolean.toString(isDelete), "id", 7, "part_no", 0);
        return SinkRecords.topic("parts")
                .id(UUID.fromString(Records.ID))
                .header("tenant", "0")
                .key(Map.of("id", 7))
                .value(value);
    }

    @ParameterizedTest
    @CsvSource({
        "true, http.api.url, " + URL + "/${value.before.part_no}",
        "false, http.api.url, " + URL + "?part=${part_no?}",
        "false, headers, X-Part:${part_no}",
        "true, event.id.from, 'value.before.part_no,value.op'"
    })
    void failsAtDebeziumDeleteThatIsAddressedByNonKeyColumn(boolean isEnvelope, String option, String text) {
        String[] options = {"idempotency.key.header", "Key", "event.id.type", "text", option, text};
        SinkRecord delete = changeOfPart(isEnvelope, /* isDelete= */ true);

        assertThatThrownBy(() -> request(delete, options))
                .isInstanceOfSatisfying(
                        RecordException.class, e -> assertThat(e.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContainingAll(option + " reads", "part_no", "misdirected-deletes");
        assertThatNoException().isThrownBy(() -> request(changeOfPart(isEnvelope, /* isDelete= */ false), options));
        assertThatNoException()
                .isThrownBy(
                        () -> request(delete, "accept.risks", "repeated-requests,misdirected-deletes", option, text));
    }

    @Test
    void sendsDebeziumDeleteWithNonKeyColumnInItsBody() {
        DeliveryRequest request = request(
                changeOfPart(/* isEnvelope= */ false, /* isDelete= */ true),
                "http.api.url",
                URL + "/${id}/${event.id}",
                "request.body",
                "{\"part\": \"${part_no}\"}");

        assertThat(request.uri()).hasToString(URL + "/7/" + Records.ID);
        assertThat(body(request)).isEqualTo("{\"part\":0}");
    }

    @ParameterizedTest
    @CsvSource({"ValueToKey, key.id", "HeaderFrom$Value, header.tenant"})
    void failsAtCopiedColumnOfDebeziumDeleteOnlyIfTheUrlReadsIt(String transform, String copy) {
        Function<String, DeliveryRequest> sendTo = url -> request(
                changeOfPart(/* isEnvelope= */ false, /* isDelete= */ true),
                "http.api.url",
                url,
                "idempotency.key.header",
                "Key",
                "transforms",
                "copy",
                "transforms.copy.type",
                "org.apache.kafka.connect.transforms." + transform,
                "transforms.copy.fields",
                "part_no",
                "transforms.copy.headers",
                "tenant");

        assertThatThrownBy(() -> sendTo.apply(URL + "/${" + copy + "}")).hasMessageContaining("misdirected-deletes");
        assertThat(sendTo.apply(URL).uri()).hasToString(URL);
    }

    @Test
    void failsAtTombstoneWhosePathHasItsTimestamp() {
        Function<String, DeliveryRequest> delete = rest -> request(
                SinkRecords.timestamped(0, Records.of(null)),
                "http.api.url",
                URL + rest,
                "behavior.on.null.values",
                "delete");

        assertThatThrownBy(() -> delete.apply("/${timestamp.yyyy}/${key}"))
                .hasMessageContainingAll("a different URL", "misdirected-deletes");
        assertThat(delete.apply("/${key}?at=${timestamp}").uri()).hasToString(URL + "/key-1?at=0");
    }

    @Test
    void sendsValueOfOneOf() {
        SinkRecord record = Records.of(Map.of("ref", Unions.textOrNumber("A-7")));
        assertThat(body(request(record))).isEqualTo("{\"ref\":\"A-7\"}");
        assertThat(request(record, "http.api.url", URL + "/${value.ref}").uri()).hasToString(URL + "/A-7");
    }
}
