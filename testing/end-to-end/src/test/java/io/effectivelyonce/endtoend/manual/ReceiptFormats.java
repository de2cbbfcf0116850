package io.effectivelyonce.endtoend.manual;

import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Currency;
import java.util.Locale;

/** The recipe for a receipt shows amounts and dates as one JDK writes them, and the worker may run on another. */
final class ReceiptFormats {
    private ReceiptFormats() {}

    /** Returns the page with the same amounts and dates in the formats of the running JDK. */
    static String forThisJdk(String page) {
        return page.replace("04.03.2026", dayOfOrder(Locale.GERMANY))
                .replace("1.200,00\u00A0€", euros(1200, Locale.GERMANY))
                .replace("1.219,90\u00A0€", euros(1219.9, Locale.GERMANY))
                .replace("19,90\u00A0€", euros(19.9, Locale.GERMANY))
                .replace("Mar 4, 2026", dayOfOrder(Locale.US))
                .replace("€1,200.00", euros(1200, Locale.US))
                .replace("€1,219.90", euros(1219.9, Locale.US))
                .replace("€19.90", euros(19.9, Locale.US));
    }

    private static String dayOfOrder(Locale locale) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM)
                .withLocale(locale)
                .format(LocalDate.of(2026, 3, 4));
    }

    private static String euros(double amount, Locale locale) {
        NumberFormat format = NumberFormat.getCurrencyInstance(locale);
        format.setCurrency(Currency.getInstance("EUR"));
        return format.format(amount);
    }
}
