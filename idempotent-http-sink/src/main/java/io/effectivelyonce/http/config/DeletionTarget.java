package io.effectivelyonce.http.config;

import io.effectivelyonce.http.template.UrlTemplate;
import java.util.Map;

/** Finds DELETE requests that don't identify what to delete. Only validation uses this, so that a running connector continues after an update. */
public final class DeletionTarget {
    private static final String KEY = ", as in https://api.example.com/products/${key}";

    private DeletionTarget() {}

    /**
     * The problem, on its option.
     *
     * @param props the configuration without aliases, with an address that can be parsed
     */
    public static Map<String, String> problems(Map<String, String> props) {
        boolean deletesOnNull = is(props, RequestOptions.ON_NULL, "delete");
        boolean withoutBody = is(props, RequestOptions.METHOD, "DELETE") && is(props, RequestOptions.BODY, "");
        if (!deletesOnNull && !withoutBody) {
            return Map.of();
        }
        UrlTemplate url = UrlTemplate.parse(props.get(RequestOptions.URL).trim());
        boolean sameHeaders = HeaderTemplates.of(props).headers().stream()
                .allMatch(header -> header.value().isLiteral());
        if (!url.hasSelectors() && sameHeaders) {
            return Map.of(
                    RequestOptions.URL,
                    "is the same for every record, so each DELETE would delete everything there; add the record's key"
                            + KEY
                            + "; if that is intended, add a header that depends on the record, as in "
                            + RequestOptions.HEADERS + "=X-Topic:${topic}");
        }
        return deletesOnNull && url.needsValue()
                ? Map.of(
                        RequestOptions.URL,
                        "has a selector for the value, which is null when " + RequestOptions.ON_NULL
                                + "=delete applies; use the record's key" + KEY)
                : Map.of();
    }

    private static boolean is(Map<String, String> props, String option, String value) {
        return value.equalsIgnoreCase(props.getOrDefault(option, "").trim());
    }
}
