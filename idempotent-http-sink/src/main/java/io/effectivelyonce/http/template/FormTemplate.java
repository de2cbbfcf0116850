package io.effectivelyonce.http.template;

import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The fields of a form in their order, as in {@code to=${value.to}&amount=${value.amount}}. Names and literal values
 * are URL-encoded.
 */
public final class FormTemplate implements BodyTemplate {
    private record Field(String name, RecordTemplate value) {}

    private final List<Field> fields;

    private FormTemplate(List<Field> fields) {
        this.fields = List.copyOf(fields);
    }

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    public static FormTemplate parse(String template) {
        List<Field> fields = new ArrayList<>();
        for (String field : template.trim().split("&", -1)) {
            int equals = field.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "has a field without a name or without '='; write it as in to=${value.to}&amount=${value.amount}");
            }
            fields.add(new Field(
                    urlDecoded(field.substring(0, equals)),
                    RecordTemplate.parse(urlDecoded(field.substring(equals + 1)))));
        }
        return new FormTemplate(fields);
    }

    private static String urlDecoded(String text) {
        if (!text.contains("%") && !text.contains("+")) {
            return text;
        }
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "has a percent sign without two hexadecimal digits after it; write %25 for a percent sign");
        }
    }

    @Override
    public String render(SinkRecord record, ValueWriter values) {
        StringJoiner form = new StringJoiner("&");
        for (Field field : fields) {
            encoded(field, record, values).filter(text -> !text.isEmpty()).ifPresent(form::add);
        }
        return form.toString();
    }

    /** A list or an object becomes one field for each value in it, with brackets in its name. */
    private static Optional<String> encoded(Field field, SinkRecord record, ValueWriter values) {
        return field.value()
                .single()
                .map(only -> values.selectForJson(only, record))
                .filter(found -> found.value() instanceof List
                        || found.value() instanceof Map
                        || found.value() instanceof Struct)
                .map(found -> FormFields.of(values.json(json -> {
                    json.writeStartObject();
                    json.writeFieldName(field.name());
                    values.write(found.schema(), found.value(), json);
                    json.writeEndObject();
                })))
                .or(() -> values.render(field.value(), record)
                        .map(text -> PercentEncoding.ofForm(field.name()) + "=" + PercentEncoding.ofForm(text)));
    }
}
