package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;

/** Rejects a configuration whose DELETE requests wouldn't identify what to delete. */
final class DeleteRequestValidator {
    private static final String EXAMPLE = ", as in https://api.example.com/products/${key}";

    private DeleteRequestValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        HeaderTemplates headers = HeaderTemplates.of(values.configured());
        if (!rules.areValid(RequestOptions.URL, RequestOptions.ON_NULL, RequestOptions.METHOD)
                || !headers.problems().isEmpty()) {
            return;
        }
        boolean deletesOnNull = values.is(RequestOptions.ON_NULL, "delete");
        boolean deletesWithoutBody = values.is(RequestOptions.METHOD, "DELETE") && !values.isSet(RequestOptions.BODY);
        if (!deletesOnNull && !deletesWithoutBody) {
            return;
        }
        UrlTemplate url = UrlTemplate.parse(values.text(RequestOptions.URL));
        boolean sameHeaders =
                headers.headers().stream().allMatch(header -> header.value().isLiteral());
        if (!url.hasSelectors() && sameHeaders) {
            rules.refuse(
                    RequestOptions.URL,
                    "is the same for every record, so each DELETE would delete everything there; add the record's key"
                            + EXAMPLE + "; if that is intended, add a header that depends on the record, as in "
                            + RequestOptions.HEADERS + "=X-Topic:${topic}");
        }
        if (deletesOnNull && hasOffset(url.path(), values, rules)) {
            rules.refuse(
                    RequestOptions.URL,
                    "has the record's offset in its path, so a tombstone's DELETE would miss the resources of earlier"
                            + " records; use the record's key" + EXAMPLE + ", or set " + RequestOptions.ON_NULL
                            + "=ignore");
        }
        if (deletesOnNull && url.needsValue()) {
            rules.refuse(
                    RequestOptions.URL,
                    "has a selector for the value, which is null when " + RequestOptions.ON_NULL
                            + "=delete applies; use the record's key" + EXAMPLE);
        }
    }

    private static boolean hasOffset(RecordTemplate path, OptionValues values, OptionRules rules) {
        boolean idHasOffset = rules.areValid(EventIdOptions.FROM)
                && values.getList(EventIdOptions.FROM).contains("offset");
        return path.placeholders()
                .map(Placeholder::name)
                .anyMatch(name -> name.equals("offset") || (idHasOffset && name.equals(ValueWriter.EVENT_ID)));
    }
}
