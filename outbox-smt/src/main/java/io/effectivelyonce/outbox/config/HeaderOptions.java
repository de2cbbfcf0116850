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
                        "Header for the event id as canonical text (a STRING), in addition to the header 'id'.")
                .choice(
                        OutboxOptions.ID_FORMAT,
                        EventIdReader.Format.ANY,
                        Importance.LOW,
                        "The required format of event ids. any: text, a number or bytes. uuid: only a UUID."
                                + " A worker whose header.converter guesses types would convert an id such as 007 or"
                                + " 2024-01-02; uuid refuses such ids.")
                .add(
                        BinaryIds.OPTION,
                        ConfigDef.Type.STRING,
                        null,
                        ChoiceValidator.of(BinaryIds.Mode.class),
                        Importance.MEDIUM,
                        "What the header 'id' and the record key are if their column is binary, such as binary(16) or"
                                + " bytea. bytes: they stay bytes, which StringConverter can't write. text: a UUID for"
                                + " 16 bytes, otherwise hexadecimal digits.")
                .add(
                        OutboxOptions.TYPE_HEADER,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.ofName(),
                        Importance.HIGH,
                        "Header for the event type (a STRING), from the column " + OutboxOptions.EVENT_TYPE
                                + ". A row without a type is then invalid.")
                .add(
                        OutboxOptions.VERSION_HEADER,
                        ConfigDef.Type.STRING,
                        "version",
                        HeaderNameValidator.ofName(),
                        Importance.LOW,
                        "Header for the aggregate's version (an INT64), if " + OutboxOptions.EVENT_VERSION
                                + " names its column.")
                .add(
                        OutboxOptions.CONSTANT_HEADERS,
                        ConfigDef.Type.LIST,
                        null,
                        HeaderNameValidator.of((key, value) -> ConstantHeaders.parse(key, (List<?>) value)),
                        Importance.LOW,
                        "Headers with the same text on every event, as a list of header:text. The text can't contain a"
                                + " comma.")
                .add(
                        OutboxOptions.SOURCE_HEADERS,
                        ConfigDef.Type.LIST,
                        null,
                        HeaderNameValidator.of(
                                (key, value) -> SourceHeaders.parse(key, (List<?>) value, MissingColumnBehavior.ERROR)),
                        Importance.LOW,
                        "Headers from the change's source block, as a list of field[:header], such as lsn or ts_ms."
                                + " None of them is suitable as a version. "
                                + OutboxOptions.MISSING + " applies to a missing field.")
                .name(
                        OutboxOptions.SPREAD_HEADERS,
                        null,
                        Importance.LOW,
                        "Column with a JSON object. Each of its members becomes a header with the member's text.")
                .add(
                        OutboxOptions.CLOUDEVENTS_SOURCE,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.of(CloudEventsHeaders::requireSource),
                        Importance.MEDIUM,
                        "The source attribute, a URI reference such as /shop/orders. If it is set, every event has the"
                                + " headers of a CloudEvent in binary mode: ce_specversion, ce_id (the event id),"
                                + " ce_source, ce_type (the event type), ce_subject (the key), ce_time (the timestamp)"
                                + " and content-type. They require a header converter that writes plain text.")
                .name(
                        OutboxOptions.CLOUDEVENTS_CONTENT_TYPE,
                        "application/json",
                        Importance.LOW,
                        "The value of the header content-type, if " + OutboxOptions.CLOUDEVENTS_SOURCE + " is set.")
                .add(
                        OutboxOptions.TRACE_CONTEXT,
                        ConfigDef.Type.STRING,
                        null,
                        HeaderNameValidator.of(new ConfigDef.NonEmptyString()),
                        Importance.LOW,
                        "Column with the trace that the row belongs to: a W3C traceparent, or a JSON object or Java"
                                + " properties with traceparent, tracestate and baggage. They become headers with the"
                                + " same names; malformed values are left out.");
    }
}
