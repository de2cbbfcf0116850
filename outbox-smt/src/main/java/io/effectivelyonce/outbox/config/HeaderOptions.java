package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.outbox.header.CloudEventsHeaders;
import io.effectivelyonce.outbox.header.ConstantHeaders;
import io.effectivelyonce.outbox.header.SourceHeaders;
import io.effectivelyonce.outbox.row.BinaryIds;
import io.effectivelyonce.outbox.row.EventIdReader;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for the headers of an event. */
final class HeaderOptions {
    private HeaderOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        OutboxOptions.ID_HEADER,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.ofName(),
                        Importance.MEDIUM,
                        "A header for the event ID as a canonical STRING, in addition to the 'id' header.")
                .choice(
                        OutboxOptions.ID_FORMAT,
                        EventIdReader.Format.ANY,
                        Importance.LOW,
                        "The required format of event IDs. any: a string, a number or bytes. uuid: only a UUID,"
                                + " which excludes IDs such as 007 or 2024-01-02 that a type-guessing header.converter"
                                + " would alter.")
                .add(
                        BinaryIds.OPTION,
                        ConfigDef.Type.STRING,
                        null,
                        ChoiceValidator.of(BinaryIds.Mode.class),
                        Importance.MEDIUM,
                        "The format of the 'id' header and the record key if their column is binary, such as"
                                + " binary(16) or bytea. bytes: unchanged, which StringConverter can't write. text: a UUID"
                                + " for 16 bytes, otherwise hexadecimal.")
                .add(
                        OutboxOptions.TYPE_HEADER,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.ofName(),
                        Importance.HIGH,
                        "A STRING header for the event type, read from " + OutboxOptions.EVENT_TYPE
                                + ". If set, a row without a type is invalid.")
                .add(
                        OutboxOptions.VERSION_HEADER,
                        ConfigDef.Type.STRING,
                        "version",
                        HeaderNameValidator.ofName(),
                        Importance.LOW,
                        "The INT64 header for the aggregate version. Used if " + OutboxOptions.EVENT_VERSION
                                + " is set.")
                .add(
                        OutboxOptions.CONSTANT_HEADERS,
                        ConfigDef.Type.LIST,
                        null,
                        HeaderNameValidator.of((key, value) -> ConstantHeaders.parse(key, (List<?>) value)),
                        Importance.LOW,
                        "Constant headers for every event, as a list of header:text. The text can't contain a comma.")
                .add(
                        OutboxOptions.SOURCE_HEADERS,
                        ConfigDef.Type.LIST,
                        null,
                        HeaderNameValidator.of(
                                (key, value) -> SourceHeaders.parse(key, (List<?>) value, MissingColumnBehavior.ERROR)),
                        Importance.LOW,
                        "Headers from the change event's source block, as a list of field[:header], such as lsn"
                                + " or ts_ms. None of these fields is suitable as a version. " + OutboxOptions.MISSING
                                + " applies to a missing field.")
                .name(
                        OutboxOptions.SPREAD_HEADERS,
                        null,
                        Importance.LOW,
                        "A column that contains a JSON object. Each member becomes a string header.")
                .add(
                        OutboxOptions.CLOUDEVENTS_SOURCE,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.of(CloudEventsHeaders::requireSource),
                        Importance.MEDIUM,
                        "The CloudEvents source, a URI reference such as /shop/orders. If set, every event has"
                                + " the binary-mode headers ce_specversion, ce_id (the event ID), ce_source, ce_type (the"
                                + " event type), ce_subject (the key), ce_time (the timestamp) and content-type. They"
                                + " require a header converter that writes plain strings.")
                .name(
                        OutboxOptions.CLOUDEVENTS_CONTENT_TYPE,
                        "application/json",
                        Importance.LOW,
                        "The value of the content-type header. Used if " + OutboxOptions.CLOUDEVENTS_SOURCE
                                + " is set.")
                .add(
                        OutboxOptions.TRACE_CONTEXT,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.of(new ConfigDef.NonEmptyString()),
                        Importance.LOW,
                        "The column with the trace context: a W3C traceparent, or a JSON object or Java"
                                + " properties with traceparent, tracestate and baggage. These become headers of the same"
                                + " names. Malformed values are omitted.");
    }
}
