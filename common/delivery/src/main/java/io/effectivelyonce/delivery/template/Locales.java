package io.effectivelyonce.delivery.template;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses locales in the forms in which applications store them. */
final class Locales {
    /**
     * Matches {@code de}, {@code DE}, {@code de-CH}, {@code de_CH} and {@code zh-Hant-TW}, and {@code zh_TW_#Hant},
     * which is how Java writes a locale with a script.
     */
    private static final Pattern LOCALE = Pattern.compile("(?i)(?<language>[a-z]{2,3})(?:[-_](?<script>[a-z]{4}))?"
            + "(?:[-_](?<region>[a-z]{2}|\\d{3}))?(?:_{1,2}#(?<javaScript>[a-z]{4}))?(?![\\p{L}\\d])");

    private static final Set<String> ISO_LANGUAGES = Set.copyOf(List.of(Locale.getISOLanguages()));
    private static final ResourceBundle.Control BUNDLES =
            ResourceBundle.Control.getControl(ResourceBundle.Control.FORMAT_DEFAULT);

    private Locales() {}

    /** Returns the locale if the text is nothing else. */
    static Optional<Locale> parseExactly(String text) {
        return LOCALE.matcher(text).matches() ? parse(text) : Optional.empty();
    }

    /**
     * Returns the locale at the start of a string such as {@code de_DE.UTF-8} or {@code de-CH,de;q=0.9}; empty if its
     * language is unknown. Extensions are dropped, because they could choose another currency or time zone.
     */
    static Optional<Locale> parse(String text) {
        Matcher parts = LOCALE.matcher(text.strip());
        if (!parts.lookingAt()) {
            return Optional.empty();
        }
        Locale locale = new Locale.Builder()
                .setLanguage(parts.group("language"))
                .setScript(Objects.toString(parts.group("script"), parts.group("javaScript")))
                .setRegion(parts.group("region"))
                .build();
        return isKnown(locale.getLanguage()) ? Optional.of(locale) : Optional.empty();
    }

    private static boolean isKnown(String language) {
        return ISO_LANGUAGES.contains(language) || AvailableLocales.hasLanguage(language);
    }

    /** Returns the locale and then the more general ones, in the order in which Java searches resource bundles. */
    static List<Locale> candidates(Locale locale) {
        return BUNDLES.getCandidateLocales("", locale);
    }
}
