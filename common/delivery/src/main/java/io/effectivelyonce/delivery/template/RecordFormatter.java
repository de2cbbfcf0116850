package io.effectivelyonce.delivery.template;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.time.temporal.Temporal;
import java.util.Currency;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** Formats amounts and times in the locale, the time zone and the currency of one record. */
record RecordFormatter(
        SinkRecord record, ValueWriter values, FormatOptions options, Locale locale, TextDirection direction) {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,30}");

    /** The lengths are limited, because a short text such as 1E+999999999 would fill the heap with zeros. */
    private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d{1,100}(\\.\\d{1,100})?([eE][-+]?\\d{1,2})?");

    static final DateTimeFormatter DATE = DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM);
    static final DateTimeFormatter DATE_AND_TIME =
            DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT);

    /** Writes 4250 as 42.50 if there are two decimal places. */
    static String cents(String text, int decimalPlaces) {
        if (!WHOLE_NUMBER.matcher(text).matches()) {
            throw new RecordException("the value is not a whole number; write other amounts without that section");
        }
        return new BigDecimal(text).movePointLeft(decimalPlaces).toPlainString();
    }

    Currency currency() {
        return options.currency(record, values);
    }

    String money(String text) {
        Currency currency = currency();
        NumberFormat format = NumberFormat.getCurrencyInstance(AvailableLocales.closestTo(locale));
        format.setCurrency(currency);
        // The format would keep the decimal places of the locale's own currency.
        format.setMinimumFractionDigits(currency.getDefaultFractionDigits());
        format.setMaximumFractionDigits(currency.getDefaultFractionDigits());
        return format.format(decimal(text).setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP));
    }

    String number(String text) {
        BigDecimal number = decimal(text);
        NumberFormat format = NumberFormat.getNumberInstance(AvailableLocales.closestTo(locale));
        format.setMaximumFractionDigits(number.scale());
        return format.format(number);
    }

    private static BigDecimal decimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw new RecordException(
                    "the value is not a number such as 1234.5, with at most 100 digits before and after its"
                            + " point; correct the record, and write other text outside of the section");
        }
        return new BigDecimal(text);
    }

    /**
     * Formats a time. A plain date has neither a time nor a zone, so it stays that date.
     *
     * @param value the text's value with its type, which decides the unit of a number
     */
    String time(String text, SelectedValue value, DateTimeFormatter format) {
        Temporal time = TemplateTimes.read(text, value, () -> options.zone(record, values));
        DateTimeFormatter chosen = time instanceof LocalDate ? DATE : format;
        return direction.adapt(
                chosen.withLocale(AvailableLocales.closestTo(locale)).format(time));
    }
}
