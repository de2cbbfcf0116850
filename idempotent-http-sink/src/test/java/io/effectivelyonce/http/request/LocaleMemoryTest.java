package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.testing.LiveHeap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A record's locale can come from a browser, which may send any text. */
@Isolated
@Tag("system")
class LocaleMemoryTest {
    private static final int LOCALES = 5_000;

    /** The JDK holds each locale's name until the heap is short. Its formats would take several kilobytes for ever. */
    private static final long MAX_BYTES_EACH = 1_500;

    private final RequestConverter converter = new RequestConverter(new HttpSinkConfig(RequiredOptions.addedTo(Map.of(
            "name", "mails",
            "http.api.url", "https://example.com",
            "request.body", "[\"${template.text}\"]",
            "template.timezone", "UTC",
            "template.text", "{{#format.date}}2026-03-04{{/format.date}} {{#format.money}}1{{/format.money}}",
            "template.locale", "${locale}",
            "template.currency", "EUR"))));

    @Test
    void keepsNoFormatsForInventedLocales() {
        converter.convert(Records.of(Map.of("locale", "de")));
        long before = LiveHeap.exactBytes();

        for (int i = 0; i < LOCALES; i++) {
            String locale = String.format(Locale.ROOT, "de-Qaa%c-%03d", 'a' + i / 1000, i % 1000);
            converter.convert(Records.of(Map.of("locale", locale)));
        }

        assertThat(LiveHeap.exactBytes() - before).isLessThan(LOCALES * MAX_BYTES_EACH);
    }
}
