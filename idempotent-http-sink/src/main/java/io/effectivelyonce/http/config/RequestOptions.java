package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for the request of a record. They have Confluent's names where these exist. */
public final class RequestOptions {
    public static final String URL = "http.api.url";
    public static final String METHOD = "request.method";
    public static final String HEADERS = "headers";
    static final String HEADER_SEPARATOR = "header.separator";
    static final String DEFAULT_SEPARATOR = "|";
    public static final String BODY_FORMAT = "request.body.format";
    public static final String BODY = "request.body";
    static final String AS_ARRAY = "batch.json.as.array";
    static final String PREFIX = "batch.prefix";
    static final String SUFFIX = "batch.suffix";
    static final String DECIMALS = "json.decimal.format";
    static final String DATES = "date.format";
    static final String ON_NULL = "behavior.on.null.values";

    private RequestOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        URL,
                        ConfigDef.Type.PASSWORD,
                        ConfigDef.NO_DEFAULT_VALUE,
                        null,
                        Importance.HIGH,
                        "The address of the requests, such as"
                                + " https://api.example.com/orders/${key}/mails?locale=${value.locale}. Selectors are"
                                + " allowed in the path and the query, and their values are percent-encoded.")
                .choice(
                        METHOD,
                        List.of("POST", "PUT", "PATCH", "DELETE"),
                        Importance.HIGH,
                        "The method of the requests.")
                .password(
                        HEADERS,
                        Importance.MEDIUM,
                        "Headers of the requests, as in"
                                + " Accept:application/json|X-Tenant:${value.tenant}|traceparent:${header.traceparent?}."
                                + " A record's own headers are sent only if they are listed; one with a question mark"
                                + " may be missing. User-Agent is effectively-once by default.")
                .name(HEADER_SEPARATOR, DEFAULT_SEPARATOR, Importance.LOW, "The separator between the headers.")
                .choice(
                        BODY_FORMAT,
                        RequestConfig.BodyFormat.JSON,
                        Importance.MEDIUM,
                        "The format of the body. json: objects, lists and numbers are written as JSON; text and bytes"
                                + " must already contain JSON and are sent unchanged. string: the same, sent as"
                                + " text/plain, or as application/octet-stream for bytes. form: fields as in an HTML"
                                + " form (application/x-www-form-urlencoded).")
                .text(
                        BODY,
                        Importance.HIGH,
                        "A template for the body, such as {\"to\": \"${value.to}\", \"text\": \"Order ${value.id}\"},"
                                + " or to=${value.to}&amount=${value.amount} for a form. In JSON, a string that is only"
                                + " a selector becomes the value with its type. ${name} is short for ${value.name},"
                                + " ${cc?} may be missing, ${name ?? customer} has a default, and ${event.id} is the"
                                + " event id. Empty: the record's value is the body.")
                .flag(AS_ARRAY, Importance.LOW, "Whether a JSON body is wrapped in an array.")
                .text(PREFIX, Importance.LOW, "Text before the record's value in the body.")
                .text(SUFFIX, Importance.LOW, "Text after the record's value in the body.")
                .choice(
                        DECIMALS,
                        List.of("numeric", "base64"),
                        Importance.LOW,
                        "How decimals with a schema are written in JSON. numeric: with all their digits."
                                + " base64: as other connectors do by default.")
                .choice(
                        DATES,
                        List.of("iso", "numeric"),
                        Importance.LOW,
                        "How dates and times with a schema are written in JSON. iso: as text, as in 2026-11-30 and"
                                + " 2026-11-30T10:00:00.000Z. numeric: as numbers.");
        UnavailableValue.define(group, "A record that contains the placeholder is rejected.");
        group.choice(
                ON_NULL,
                List.of("", "ignore", "log", "delete", "reject", "fail"),
                Importance.MEDIUM,
                "What to do with a record whose value is null. ignore: skip it (counted as filtered). log: the same,"
                        + " and the first is logged. delete: send a DELETE request without a body. reject: the record"
                        + " is invalid. fail: stop the task. The default is log with POST, and otherwise fail.");
    }
}
