package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warnings about valid but risky configurations. They are logged when a configuration is validated and when a task
 * starts.
 */
final class ConfigWarnings {
    private ConfigWarnings() {}

    static List<String> of(OptionValues values) {
        HttpSinkConfig config = new HttpSinkConfig(values);
        List<String> warnings = new ArrayList<>();
        if (config.request().format() == BodyFormat.FORM
                && values.text(RequestOptions.BODY).contains("=+")) {
            warnings.add(RequestOptions.BODY
                    + " has a value that begins with +, which means a space in a form; write %2B for"
                    + " a plus sign, as in phone numbers");
        }
        TemplateOptions.warning(values).ifPresent(warnings::add);
        if (values.text(CredentialOptions.BEARER_TOKEN).matches("(?is)\\s*bearer\\s.*")) {
            warnings.add(CredentialOptions.BEARER_TOKEN
                    + " begins with the word Bearer, which the sink adds itself; remove it");
        }
        if (!Risk.LITERAL_PLACEHOLDERS.isAcceptedIn(values.configured())) {
            for (String option : TemplateOptions.withPlaceholders(values)) {
                foreignPlaceholder(option, values.text(option)).ifPresent(warnings::add);
            }
        }
        warnings.addAll(aboutDeduplication(config, values));
        return warnings;
    }

    /** Warns of a placeholder in another tool's syntax, which this option would send unfilled. */
    private static Optional<String> foreignPlaceholder(String option, String text) {
        ForeignPlaceholders foreign = TemplateOptions.foreignPlaceholders(option, text);
        return foreign == ForeignPlaceholders.MUSTACHE || option.equals(RequestOptions.BODY)
                ? foreign.warning(option, text)
                : foreign.warningForSecret(option, text);
    }

    private static List<String> aboutDeduplication(HttpSinkConfig config, OptionValues values) {
        List<String> warnings = new ArrayList<>();
        boolean table = config.deliveryTable().isPresent();
        EventIdOptions.placeholderWarning(values, DeliveryOptions.CONSUMER).ifPresent(warnings::add);
        EventIdOptions.placeholderWarning(values, IdempotencyOptions.PREFIX).ifPresent(warnings::add);
        if (!table && values.isSet(DeliveryOptions.RESPONSE_FIELDS)) {
            warnings.add(DeliveryOptions.RESPONSE_FIELDS + " has no effect without " + DeliveryOptions.TABLE);
        }
        return warnings;
    }
}
