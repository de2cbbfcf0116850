package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.config.OptionRules;
import java.util.List;

/**
 * Checks the rules between the options for TLS and a proxy, and reads the certificates and keys that these options
 * refer to.
 */
public final class HttpSettingsValidator {
    private static final List<HttpSetting> ONLY_FOR_TLS = List.of(
            HttpSetting.FINGERPRINT,
            HttpSetting.TRUSTED_CERTIFICATES,
            HttpSetting.TRUST_STORE,
            HttpSetting.KEY_STORE,
            HttpSetting.PRIVATE_KEY);

    private HttpSettingsValidator() {}

    /**
     * Reports each problem under the plugin's name of the option.
     *
     * @param urlOption the option with the addresses, for messages
     * @param urls the addresses that requests go to
     */
    public static void check(HttpSettings settings, OptionRules rules, String urlOption, List<String> urls) {
        String proxyUser = settings.option(HttpSetting.PROXY_USERNAME);
        String proxyPassword = settings.option(HttpSetting.PROXY_PASSWORD);
        rules.requireTogether(proxyUser, proxyPassword);
        rules.ifSet(proxyUser).requires(settings.option(HttpSetting.PROXY_HOST));
        rules.ifSet(proxyPassword).requires(settings.option(HttpSetting.PROXY_HOST));

        checkCombination(settings, rules);
        if (urls.stream().noneMatch(HttpSettingsValidator::isHttps)) {
            ONLY_FOR_TLS.stream()
                    .filter(settings::isSet)
                    .forEach(setting -> rules.refuse(
                            settings.option(setting),
                            "has no effect: no address in " + urlOption + " starts with https:"));
        } else {
            checkCertificates(settings, rules);
        }
    }

    /** Checks only the options for TLS, for a client that uses it. */
    public static void checkTls(HttpSettings settings, OptionRules rules) {
        checkCombination(settings, rules);
        checkCertificates(settings, rules);
    }

    private static void checkCombination(HttpSettings settings, OptionRules rules) {
        String certificates = settings.option(HttpSetting.TRUSTED_CERTIFICATES);
        String trustStore = settings.option(HttpSetting.TRUST_STORE);
        rules.ifSet(settings.option(HttpSetting.FINGERPRINT)).excludes(certificates, trustStore);
        rules.ifSet(certificates).excludes(trustStore);
        rules.requireTogether(settings.option(HttpSetting.PRIVATE_KEY), settings.option(HttpSetting.CERTIFICATE_CHAIN));
    }

    private static void checkCertificates(HttpSettings settings, OptionRules rules) {
        if (!TlsOptions.names("").keySet().stream().map(settings::option).allMatch(rules::areValid)) {
            return;
        }
        try {
            TlsContext.of(settings);
        } catch (InvalidOptionException e) {
            rules.report(e.byOption());
        }
    }

    public static boolean isHttps(String url) {
        return url.trim().regionMatches(true, 0, "https:", 0, 6);
    }
}
