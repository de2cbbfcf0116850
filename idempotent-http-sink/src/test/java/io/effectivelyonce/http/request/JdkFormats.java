package io.effectivelyonce.http.request;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Currency;
import java.util.Locale;

/**
 * Writes expected values as the running JDK does, because its symbols and separators change between versions. A test
 * states the digits, the decimal places and the time.
 */
record JdkFormats(Locale locale) {
    static JdkFormats of(String languageTag) {
        return new JdkFormats(Locale.forLanguageTag(languageTag));
    }

    String money(String amount, String currency) {
        NumberFormat format = NumberFormat.getCurrencyInstance(locale);
        format.setCurrency(Currency.getInstance(currency.toUpperCase(Locale.ROOT)));
        return withAllPlaces(format, new BigDecimal(amount));
    }

    String number(String number) {
        return withAllPlaces(NumberFormat.getNumberInstance(locale), new BigDecimal(number));
    }

    /** Formats a date such as 2026-03-04, or a time such as 2026-03-04T08:00. */
    String time(String text) {
        return text.contains("T")
                ? DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT)
                        .withLocale(locale)
                        .format(LocalDateTime.parse(text))
                : DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM)
                        .withLocale(locale)
                        .format(LocalDate.parse(text));
    }

    private static String withAllPlaces(NumberFormat format, BigDecimal number) {
        format.setMinimumFractionDigits(number.scale());
        format.setMaximumFractionDigits(number.scale());
        return format.format(number);
    }
}
