package io.effectivelyonce.http.config;

import io.effectivelyonce.delivery.template.TemplateEncoding;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.http.template.BodyTemplate;
import io.effectivelyonce.http.template.FormTemplate;
import io.effectivelyonce.http.template.JsonTemplate;
import io.effectivelyonce.sink.selector.RecordTemplate;

/** Parses the template of a body according to the body's format. */
final class BodyTemplates {
    private BodyTemplates() {}

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    static BodyTemplate parse(BodyFormat format, String template) {
        return switch (format) {
            case JSON -> JsonTemplate.parse(TemplateEncoding.withoutByteOrderMark(template));
            case FORM -> FormTemplate.parse(TemplateEncoding.withoutByteOrderMark(template));
            case STRING -> {
                RecordTemplate text = RecordTemplate.parse(template);
                yield (record, values) -> values.render(text, record).orElse("");
            }
        };
    }
}
