package io.effectivelyonce.delivery.template;

import io.effectivelyonce.sink.RecordException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of sections that format their content, as in <code>{{#format.money}}{{total}}{{/format.money}}</code>. */
enum Format {
    CENTS,
    MONEY,
    NUMBER,
    DATE,
    DATETIME,
    URL;

    static final String PREFIX = "format.";

    static Optional<Format> ofTag(String name) {
        return Stream.of(values()).filter(format -> format.tag().equals(name)).findFirst();
    }

    String tag() {
        return PREFIX + name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a template opens a section of this kind. */
    boolean occursIn(String template) {
        return Pattern.compile("#\\s*+" + Pattern.quote(tag()) + "(?![\\w.?])")
                .matcher(template)
                .find();
    }

    /** Returns the error for a tag that begins like these sections. A question mark would hide that mistake. */
    static RecordException missingField(String name) {
        return new RecordException(
                "{{" + name + "}} is missing; change the producer to write the field, or format a value as in"
                        + " {{#format.money}}{{total}}{{/format.money}}, with one of "
                        + Stream.of(values()).map(Format::tag).collect(Collectors.joining(", ")));
    }
}
