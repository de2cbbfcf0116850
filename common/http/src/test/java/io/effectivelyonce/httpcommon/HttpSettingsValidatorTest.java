package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpSettingsValidatorTest {
    private static final Map<HttpSetting, String> OPTIONS = Map.of(
            HttpSetting.USERNAME, "user",
            HttpSetting.PASSWORD, "password",
            HttpSetting.BEARER_TOKEN, "token",
            HttpSetting.TRUST_STORE, "trust",
            HttpSetting.PROXY_HOST, "proxy",
            HttpSetting.PROXY_USERNAME, "proxy.user",
            HttpSetting.PROXY_PASSWORD, "proxy.password");

    private static Map<String, String> problems(String url, Map<String, String> config) {
        return HttpSettingsValidator.problems(new HttpSettings(OPTIONS, config), "http.url", List.of(url));
    }

    @Test
    void optionsThatBelongTogetherAreRequiredUnderThePluginsNames() {
        assertThat(problems("https://api", Map.of("user", "u")))
                .containsExactly(Map.entry("password", "is required with user"));
        assertThat(problems("https://api", Map.of("user", "u", "password", "p", "token", "t")))
                .containsExactly(Map.entry("token", "can't be combined with user and password; remove one of the two"));
        assertThat(problems("http://api", Map.of("proxy.user", "u", "proxy.password", "p")))
                .containsExactly(Map.entry("proxy", "is required with proxy.user"));
    }

    @Test
    void trustOptionsWithoutTlsAreReported() {
        assertThat(problems("http://api", Map.of("trust", "/store")))
                .containsExactly(Map.entry("trust", "has no effect: no address in http.url starts with https:"));
        assertThat(problems("HTTPS://api", Map.of("trust", "/store"))).isEmpty();
    }
}
