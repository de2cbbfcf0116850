package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.ValidationResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpSettingsValidatorTest {
    private static final Map<HttpSetting, String> OPTIONS = Map.of(
            HttpSetting.TRUST_STORE, "trust",
            HttpSetting.PROXY_HOST, "proxy",
            HttpSetting.PROXY_USERNAME, "proxy.user",
            HttpSetting.PROXY_PASSWORD, "proxy.password");

    private static List<String> problems(String url, Map<String, String> config) {
        ValidationResult validated = new ValidationResult(List.of());
        OptionRules rules = new OptionRules(validated.values(config), validated);
        HttpSettingsValidator.check(new HttpSettings(OPTIONS, config), rules, "http.url", List.of(url));
        return validated.config().configValues().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    @Test
    void optionsThatBelongTogetherAreRequiredUnderThePluginsNames() {
        assertThat(problems("http://api", Map.of("proxy", "p", "proxy.user", "u")))
                .singleElement()
                .asString()
                .startsWith("proxy.password is required with proxy.user");
        assertThat(problems("http://api", Map.of("proxy.user", "u", "proxy.password", "p")))
                .singleElement()
                .asString()
                .startsWith("proxy is required with proxy.user");
    }

    @Test
    void aTrustStoreIsRefusedWithoutTlsAndReadWithTls() {
        assertThat(problems("http://api", Map.of("trust", "/store")))
                .containsExactly("trust has no effect: no address in http.url starts with https:");
        assertThat(problems("HTTPS://api", Map.of("trust", "/store")))
                .singleElement()
                .asString()
                .contains("trust")
                .doesNotContain("no effect");
    }
}
