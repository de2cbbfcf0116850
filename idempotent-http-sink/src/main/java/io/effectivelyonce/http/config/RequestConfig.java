package io.effectivelyonce.http.config;

import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.http.template.BodyTemplate;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.sink.json.ValueFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the request for a record is built.
 *
 * @param template the template of the body; empty if the body is the record's value
 * @param templates the Mustache templates, by the names of their placeholders
 * @param prefix text before the body
 * @param suffix text after the body
 * @param values how values are written in JSON and text
 * @param reconciliation how to ask the endpoint for the outcome of a request
 */
public record RequestConfig(
        UrlTemplate url,
        String method,
        List<HeaderTemplate> headers,
        BodyFormat format,
        Optional<BodyTemplate> template,
        Map<String, MustacheTemplate> templates,
        String prefix,
        String suffix,
        ValueFormat values,
        NullValues onNull,
        Optional<ReconcileConfig> reconciliation) {

    /** Whether this method is idempotent (RFC 9110, 9.2.2). */
    public static boolean isIdempotent(String method) {
        return method.equals("PUT") || method.equals("DELETE");
    }

    /** The format of the body. */
    public enum BodyFormat {
        JSON,
        STRING,
        FORM
    }

    /** What to do with a record whose value is null. */
    public enum NullValues {
        IGNORE,
        LOG,
        DELETE,
        REJECT,
        FAIL
    }
}
