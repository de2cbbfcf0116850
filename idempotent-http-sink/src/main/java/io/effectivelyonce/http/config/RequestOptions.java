package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for the request of a record. They use the names of Confluent's sink where possible. */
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
                        "The request URL, such as"
                                + " https://api.example.com/orders/${key}/mails?locale=${value.locale}. The path and query"
                                + " may contain selectors, whose values are percent-encoded.")
                .choice(
                        METHOD,
                        List.of("POST", "PUT", "PATCH", "DELETE"),
                        Importance.HIGH,
                        "The HTTP method of the requests.")
                .password(
                        HEADERS,
                        Importance.MEDIUM,
                        "The request headers, such as"
                                + " Accept:application/json|X-Tenant:${value.tenant}|traceparent:${header.traceparent?}."
                                + " Record headers are sent only if listed here; a question mark makes one optional."
                                + " User-Agent defaults to effectively-once.")
                .name(HEADER_SEPARATOR, DEFAULT_SEPARATOR, Importance.LOW, "The separator between the headers.")
                .choice(
                        BODY_FORMAT,
                        RequestConfig.BodyFormat.JSON,
                        Importance.MEDIUM,
                        "The body format. json: objects, lists and numbers are serialised as JSON; strings and"
                                + " bytes must already contain JSON and are sent unchanged. string: the same, but sent as"
                                + " text/plain, or as application/octet-stream for bytes. form: HTML form fields"
                                + " (application/x-www-form-urlencoded).")
                .text(
                        BODY,
                        Importance.HIGH,
                        "The body template, such as {\"to\": \"${value.to}\", \"text\": \"Order ${value.id}\"},"
                                + " or to=${value.to}&amount=${value.amount} for a form. In JSON, a string that contains"
                                + " only a selector keeps the value's type. ${name} is short for ${value.name}, ${cc?} is"
                                + " optional, ${name ?? customer} has a default, and ${event.id} is the event ID. If"
                                + " empty, the record's value is sent.")
                .flag(AS_ARRAY, Importance.LOW, "Whether to wrap a JSON body in an array.")
                .text(PREFIX, Importance.LOW, "A prefix for the record's value in the body.")
                .text(SUFFIX, Importance.LOW, "A suffix for the record's value in the body.")
                .choice(
                        DECIMALS,
                        List.of("numeric", "base64"),
                        Importance.LOW,
                        "The JSON format of decimals that have a schema. numeric: a number with all its digits."
                                + " base64: the default of other connectors.")
                .choice(
                        DATES,
                        List.of("iso", "numeric"),
                        Importance.LOW,
                        "The JSON format of dates and times that have a schema. iso: strings, such as 2026-11-30"
                                + " and 2026-11-30T10:00:00.000Z. numeric: numbers.");
        UnavailableValue.define(group, "A record that contains the placeholder is rejected.");
        group.choice(
                ON_NULL,
                List.of("", "ignore", "log", "delete", "reject", "fail"),
                Importance.MEDIUM,
                "How to handle a record with a null value. The default is log for POST, and fail"
                        + " otherwise. ignore: the record is counted as filtered. log: the same, and the first is"
                        + " logged. delete: a DELETE request without a body is sent. reject: the record is"
                        + " invalid. fail: the task fails.");
    }
}
