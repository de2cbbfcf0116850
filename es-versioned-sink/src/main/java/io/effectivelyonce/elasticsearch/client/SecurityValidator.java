package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.httpcommon.CustomHeaders;
import io.effectivelyonce.httpcommon.HttpSetting;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.HttpSettingsValidator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks combinations of options for credentials, headers, TLS and proxies. */
public final class SecurityValidator {
    private SecurityValidator() {}

    /**
     * The problems, each on the key that causes it.
     *
     * @param urlOption the option with the addresses of the nodes
     * @param urls the addresses of the nodes
     */
    public static Map<String, String> problems(Map<String, String> props, String urlOption, List<String> urls) {
        HttpSettings settings = SecurityOptions.settings(props);
        Map<String, String> problems = new TreeMap<>(HttpSettingsValidator.problems(settings, urlOption, urls));
        problems.putAll(CustomHeaders.problems(props, SecurityOptions.HEADER_PREFIX, hasCredentials(settings)));
        if ("ssl"
                        .equalsIgnoreCase(
                                props.getOrDefault(SecurityOptions.PROTOCOL, "").trim())
                && !urls.stream().allMatch(HttpSettingsValidator::isHttps)) {
            problems.put(
                    SecurityOptions.PROTOCOL,
                    "is SSL, and an address in " + urlOption
                            + " doesn't begin with https:; requests wouldn't be encrypted");
        }
        if (problems.isEmpty()) {
            problems.putAll(HttpSettingsValidator.fileProblems(settings, urls));
        }
        return problems;
    }

    private static boolean hasCredentials(HttpSettings settings) {
        return settings.isSet(HttpSetting.USERNAME)
                || settings.isSet(HttpSetting.API_KEY)
                || settings.isSet(HttpSetting.BEARER_TOKEN);
    }
}
