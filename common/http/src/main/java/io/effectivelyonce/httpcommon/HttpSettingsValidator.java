package io.effectivelyonce.httpcommon;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds {@link HttpSettings} that can't be combined, which the definitions of single options can't check. */
public final class HttpSettingsValidator {
    private static final List<HttpSetting> ONLY_FOR_TLS = List.of(
            HttpSetting.FINGERPRINT,
            HttpSetting.TRUSTED_CERTIFICATES,
            HttpSetting.TRUST_STORE,
            HttpSetting.KEY_STORE,
            HttpSetting.PRIVATE_KEY);

    private final HttpSettings settings;
    private final String urlOption;
    private final boolean https;
    private final Map<String, String> problems = new TreeMap<>();

    private HttpSettingsValidator(HttpSettings settings, String urlOption, List<String> urls) {
        this.settings = settings;
        this.urlOption = urlOption;
        this.https = urls.stream().anyMatch(HttpSettingsValidator::isHttps);
    }

    /**
     * The problems, by the option that causes them. Reads no files.
     *
     * @param urlOption the option with the addresses, for messages
     * @param urls the addresses that requests go to
     */
    public static Map<String, String> problems(HttpSettings settings, String urlOption, List<String> urls) {
        HttpSettingsValidator validator = new HttpSettingsValidator(settings, urlOption, urls);
        validator.checkCredentials();
        validator.checkTls();
        validator.checkProxy();
        return validator.problems;
    }

    /** The problems of certificates and keys, including those in files, if an address needs them. Only for settings without other problems. */
    public static Map<String, String> fileProblems(HttpSettings settings, List<String> urls) {
        try {
            if (urls.stream().anyMatch(HttpSettingsValidator::isHttps) && settings.areValidForTls()) {
                TlsContext.of(settings);
            }
            return Map.of();
        } catch (InvalidOptionException e) {
            return e.byOption();
        }
    }

    public static boolean isHttps(String url) {
        return url.trim().regionMatches(true, 0, "https:", 0, 6);
    }

    private void checkCredentials() {
        List<HttpSetting> tokens = Stream.of(HttpSetting.API_KEY, HttpSetting.BEARER_TOKEN)
                .filter(settings::isSet)
                .toList();
        if (tokens.size() > 1) {
            report(
                    HttpSetting.BEARER_TOKEN,
                    "can't be combined with " + settings.option(HttpSetting.API_KEY) + "; remove one of the two");
        }
        if (!tokens.isEmpty() && (settings.isSet(HttpSetting.USERNAME) || settings.isSet(HttpSetting.PASSWORD))) {
            report(
                    tokens.get(0),
                    "can't be combined with " + settings.option(HttpSetting.USERNAME) + " and "
                            + settings.option(HttpSetting.PASSWORD) + "; remove one of the two");
        } else {
            checkPair(HttpSetting.USERNAME, HttpSetting.PASSWORD);
        }
    }

    private void checkPair(HttpSetting user, HttpSetting password) {
        if (settings.isSet(password) && !settings.isSet(user)) {
            report(user, "is required with " + settings.option(password));
        } else if (settings.isSet(user) && !settings.isSet(password)) {
            report(password, "is required with " + settings.option(user));
        }
    }

    private void checkTls() {
        if (settings.isSet(HttpSetting.PRIVATE_KEY) != settings.isSet(HttpSetting.CERTIFICATE_CHAIN)) {
            report(
                    settings.isSet(HttpSetting.PRIVATE_KEY) ? HttpSetting.CERTIFICATE_CHAIN : HttpSetting.PRIVATE_KEY,
                    "is required: a client needs both its key and its certificate");
        }
        List<HttpSetting> trust = Stream.of(
                        HttpSetting.FINGERPRINT, HttpSetting.TRUSTED_CERTIFICATES, HttpSetting.TRUST_STORE)
                .filter(settings::isSet)
                .toList();
        if (trust.size() > 1) {
            report(trust.get(0), "can't be combined with " + settings.option(trust.get(1)) + "; remove one of the two");
        }
        if (!https) {
            ONLY_FOR_TLS.stream()
                    .filter(settings::isSet)
                    .forEach(setting ->
                            report(setting, "has no effect: no address in " + urlOption + " starts with https:"));
        }
    }

    private void checkProxy() {
        checkPair(HttpSetting.PROXY_USERNAME, HttpSetting.PROXY_PASSWORD);
        if (!settings.isSet(HttpSetting.PROXY_HOST)) {
            Stream.of(HttpSetting.PROXY_USERNAME, HttpSetting.PROXY_PASSWORD)
                    .filter(settings::isSet)
                    .findFirst()
                    .ifPresent(
                            setting -> report(HttpSetting.PROXY_HOST, "is required with " + settings.option(setting)));
        }
    }

    private void report(HttpSetting setting, String problem) {
        problems.put(settings.option(setting), problem);
    }
}
