package io.effectivelyonce.delivery.template;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The locales for which the JDK has formats. Listing them is slow, so only their first use loads this class. */
final class AvailableLocales {
    private static final Set<Locale> ALL = Set.copyOf(List.of(Locale.getAvailableLocales()));
    private static final Set<String> COUNTRIES = Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2);
    private static final Set<String> LANGUAGES_WITH_REGIONAL_PARENTS = Set.of("en", "es", "pt");

    private AvailableLocales() {}

    static boolean hasLanguage(String language) {
        return ALL.stream().map(Locale::getLanguage).anyMatch(language::equals);
    }

    /**
     * Returns the locale from which a locale inherits its formats, out of a bounded set. The JDK keeps several
     * kilobytes for ever for each locale that it formats with, and records can name millions of locales.
     */
    static Locale closestTo(Locale locale) {
        if (mayHaveUnlistedFormats(locale)) {
            return locale;
        }
        return Locales.candidates(locale).stream()
                .filter(ALL::contains)
                .findFirst()
                .orElse(Locale.ROOT);
    }

    /** The JDK lists neither other names of languages, such as tl for fil, nor pt-FR, which inherits from pt-PT. */
    private static boolean mayHaveUnlistedFormats(Locale locale) {
        boolean isRegional = LANGUAGES_WITH_REGIONAL_PARENTS.contains(locale.getLanguage())
                && COUNTRIES.contains(locale.getCountry());
        return locale.getScript().isEmpty() && (locale.getCountry().isEmpty() || isRegional);
    }
}
