package io.effectivelyonce.http.template;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.delivery.template.LimitedText;
import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.json.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Converts a JSON object to form fields. Nested values get names with brackets, as in
 * {@code metadata[order]=17&tags[0]=new}.
 */
public final class FormFields {
    /**
     * A short document can give a huge form, because each value repeats the names of its parents, and numbers have no
     * exponents.
     */
    private static final int MAX_ADDED_CHARACTERS = 10_000_000;

    private final StringJoiner form = new StringJoiner("&");
    private long remainingCharacters;

    private FormFields(String json) {
        remainingCharacters = (long) json.length() + MAX_ADDED_CHARACTERS;
    }

    /**
     * The fields of a JSON object, in the same order, without null values.
     *
     * @throws RecordException if it isn't an object, or if the form would be too long
     */
    public static String of(String json) {
        FormFields fields = new FormFields(json);
        try {
            JsonObjects.object(json).forEach(fields::add);
        } catch (StreamConstraintsException e) {
            throw new RecordException("the value " + JsonText.problem(e) + "; correct the record");
        } catch (IOException e) {
            throw new RecordException("the value is not an object, and only objects have fields for a form");
        }
        return fields.form.toString();
    }

    /**
     * The form with one more field at its end.
     *
     * @throws RecordException if the form already has a field with this name
     */
    public static String with(String form, String name, String value) {
        String field = PercentEncoding.ofForm(name) + "=";
        if (("&" + form).contains("&" + field)) {
            throw new RecordException("it already has the field " + name + "; remove one of the two");
        }
        return form + (form.isEmpty() ? "" : "&") + field + PercentEncoding.ofForm(value);
    }

    private void add(String name, Object value) {
        reserve(name.length());
        if (value instanceof Map<?, ?> object) {
            object.forEach((child, inner) -> add(name + "[" + child + "]", inner));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                add(name + "[" + i + "]", list.get(i));
            }
        } else if (value != null) {
            String text = value instanceof BigDecimal number ? plain(number) : value.toString();
            form.add(PercentEncoding.ofForm(name) + "=" + PercentEncoding.ofForm(text));
            LimitedText.check(form.length());
        }
    }

    private String plain(BigDecimal number) {
        reserve(Math.max(Decimals.wholeDigits(number), number.scale()));
        return number.toPlainString();
    }

    private void reserve(long characters) {
        remainingCharacters -= characters;
        if (remainingCharacters < 0) {
            throw new RecordException("the form would be more than " + MAX_ADDED_CHARACTERS
                    + " characters longer than the value's JSON, because of a large exponent or of long names"
                    + " around many values; correct the record");
        }
    }
}
