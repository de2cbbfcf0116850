package io.effectivelyonce.delivery.template;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The options that determine a record's locale, time zone and currency. */
public final class FormatOptions {
    static final String LOCALE = "template.locale";
    static final String TIMEZONE = "template.timezone";
    static final String CURRENCY = "template.currency";
    static final Locale DEFAULT_LOCALE = Locale.US;

    public static final List<String> ALL = List.of(LOCALE, TIMEZONE, CURRENCY);

    private static final Logger LOG = LoggerFactory.getLogger(FormatOptions.class);
    private static final String A_TIMEZONE = "a time zone such as Europe/Berlin";
    private static final String A_CURRENCY = "a currency code such as EUR";

    private final RecordTemplate locale;
    private final RecordTemplate timezone;
    private final RecordTemplate currency;

    /** The constant locale, or the default in the option's placeholder. */
    private final Optional<Locale> fallbackLocale;

    private boolean hasLoggedUnknownLocale;

    /** Reads valid options. */
    public FormatOptions(OptionValues values) {
        this.locale = RecordTemplate.parse(values.text(LOCALE));
        this.timezone = RecordTemplate.parse(values.text(TIMEZONE));
        this.currency = RecordTemplate.parse(values.text(CURRENCY));
        this.fallbackLocale = Locales.parse(withDefaults(locale));
    }

    public static void define(OptionGroup group) {
        group.name(
                        LOCALE,
                        DEFAULT_LOCALE.toLanguageTag(),
                        Importance.MEDIUM,
                        "The locale for formatting values, such as de-CH, or ${locale ?? de} to read it from the"
                                + " record. It also selects localised options: template.html.de-CH, then template.html.de,"
                                + " then template.html. A missing or unknown locale falls back to the default after ??, or"
                                + " else to the options without a suffix and en-US formats.")
                .text(
                        TIMEZONE,
                        Importance.MEDIUM,
                        "The time zone, such as Europe/Berlin or ${timezone ?? UTC}. Required for format.date"
                                + " and format.datetime. A missing or unknown zone falls back to the default after ??."
                                + " Timestamps without an offset are not converted.")
                .text(
                        CURRENCY,
                        Importance.MEDIUM,
                        "The currency, such as EUR or ${currency}. Required for format.money.");
    }

    /** Checks the constants and the defaults of placeholders, and that the formats have a currency and a time zone. */
    public static void check(OptionValues values, OptionRules rules) {
        check(rules, LOCALE, Locales::parse, "a locale such as de-CH");
        check(rules, TIMEZONE, FormatOptions::parseZone, A_TIMEZONE);
        check(rules, CURRENCY, FormatOptions::parseCurrency, A_CURRENCY);
        requireCurrencyAndZone(values, rules);
    }

    private static void check(OptionRules rules, String option, Function<String, Optional<?>> parser, String expected) {
        rules.parse(option, text -> {
            RecordTemplate template = RecordTemplate.parse(text);
            String constant = template.parts().size() == 1 ? withDefaults(template) : "";
            if (!constant.isEmpty() && parser.apply(constant).isEmpty()) {
                rules.refuse(option, "must be " + expected + ", or a placeholder for one, as in ${name}");
            }
        });
    }

    /**
     * Neither option has a default. The locale's currency would show a Swiss customer francs for a price in euros, and
     * UTC could show another day.
     */
    private static void requireCurrencyAndZone(OptionValues values, OptionRules rules) {
        for (String option : MustacheTemplate.keys(values)) {
            if (Format.MONEY.occursIn(values.text(option))) {
                rules.ifSet(option).requires(CURRENCY, "format.money needs " + A_CURRENCY + ", or ${currency}");
            }
            if (Format.DATE.occursIn(values.text(option)) || Format.DATETIME.occursIn(values.text(option))) {
                rules.ifSet(option)
                        .requires(
                                TIMEZONE,
                                "the day and hour of a timestamp depend on where the reader is. Specify that time zone,"
                                        + " or ${zone ?? Europe/Berlin} for the record's. For example:\n" + TIMEZONE
                                        + "=Europe/Berlin");
            }
        }
    }

    /** Returns the template's text for a record without any value: each placeholder yields its default, or nothing. */
    private static String withDefaults(RecordTemplate template) {
        return template.fill(
                each -> Objects.toString(each.orDefault(SelectedValue.missing()).value(), ""));
    }

    /** Returns the record's locale, or empty if it is unknown. An email in another language is better than none. */
    public Optional<Locale> locale(SinkRecord record, ValueWriter values) {
        if (locale.isLiteral()) {
            return fallbackLocale;
        }
        try {
            String text = render(LOCALE, locale, record, values);
            return text.isEmpty()
                    ? fallbackLocale
                    : Optional.of(Locales.parse(text).orElseThrow(() -> invalid(LOCALE, "a known locale")));
        } catch (RecordException e) {
            if (!hasLoggedUnknownLocale) {
                hasLoggedUnknownLocale = true;
                LOG.info(
                        "{}: the record gets the default language ({}). Further such records are not logged.",
                        Coordinates.of(record),
                        e.getLocalizedMessage());
            }
            return fallbackLocale;
        }
    }

    ZoneId zone(SinkRecord record, ValueWriter values) {
        String text = render(TIMEZONE, timezone, record, values);
        // With a question mark, the user has said that records may lack a zone.
        if (text.isEmpty() && timezone.placeholders().allMatch(Placeholder::isOptional)) {
            return ZoneOffset.UTC;
        }
        return parseZone(text).orElseGet(this::defaultZone);
    }

    /** Only a default that the user has given replaces an unknown zone, because UTC could show another day. */
    private ZoneId defaultZone() {
        boolean hasDefaults = timezone.placeholders().noneMatch(each -> each.isRequired() || each.isOptional());
        Optional<ZoneId> zone = parseZone(withDefaults(timezone));
        if (!hasDefaults || zone.isEmpty()) {
            throw new RecordException(TIMEZONE + " doesn't yield " + A_TIMEZONE
                    + "; correct the record, or add a default, as in ${zone ?? Europe/Berlin}");
        }
        return zone.get();
    }

    Currency currency(SinkRecord record, ValueWriter values) {
        // The usual advice for a missing value is a question mark, which would still leave the amount without a
        // currency.
        currency.placeholders()
                .filter(each -> !each.select(record).hasValue())
                .findFirst()
                .ifPresent(missing -> {
                    throw new RecordException(CURRENCY + ": " + missing
                            + " has no value; change the producer to write it, or add a default, as in ${"
                            + missing.name() + " ?? EUR}");
                });
        return parseCurrency(render(CURRENCY, currency, record, values))
                .orElseThrow(() -> invalid(CURRENCY, A_CURRENCY));
    }

    /** Applications also store an empty text for "not chosen", so that gets the placeholder's default too. */
    private static String render(String option, RecordTemplate template, SinkRecord record, ValueWriter values) {
        try {
            String text = values.render(template, record).orElse("").strip();
            return text.isEmpty() ? withDefaults(template) : text;
        } catch (RecordException e) {
            throw e.withContext(option);
        }
    }

    private static RecordException invalid(String option, String expected) {
        return new RecordException(option + " doesn't yield " + expected + "; correct the option or the record");
    }

    private static Optional<ZoneId> parseZone(String text) {
        try {
            return Optional.of(ZoneId.of(text));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Codes such as XXX have no number of decimal places, because they are no money. */
    private static Optional<Currency> parseCurrency(String text) {
        try {
            return Optional.of(Currency.getInstance(text.toUpperCase(Locale.ROOT)))
                    .filter(known -> known.getDefaultFractionDigits() >= 0);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
