package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.httpcommon.CustomHeaders;
import io.effectivelyonce.httpcommon.HeaderValueValidator;
import io.effectivelyonce.httpcommon.HttpSetting;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.HttpSettingsValidator;
import io.effectivelyonce.httpcommon.ProxyOptions;
import io.effectivelyonce.httpcommon.TlsOptions;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options for credentials, TLS and proxies. They use the names of Confluent's sink where possible. Its TLS options
 * are Kafka's with a prefix.
 */
public final class SecurityOptions {
    public static final String USERNAME = "connection.username";
    public static final String PASSWORD = "connection.password";
    public static final String API_KEY = "connection.api.key";
    static final String BEARER = "connection.bearer.token";

    /** The prefix of a header's name, as in {@code connection.header.X-Tenant=shop}. */
    public static final String HEADER_PREFIX = "connection.header.";

    static final String PROTOCOL = "elastic.security.protocol";

    private static final Map<HttpSetting, String> NAMES = new EnumMap<>(TlsOptions.names("elastic.https."));

    static {
        NAMES.putAll(Map.of(
                HttpSetting.USERNAME,
                USERNAME,
                HttpSetting.PASSWORD,
                PASSWORD,
                HttpSetting.API_KEY,
                API_KEY,
                HttpSetting.BEARER_TOKEN,
                BEARER,
                HttpSetting.PROXY_HOST,
                "proxy.host",
                HttpSetting.PROXY_PORT,
                "proxy.port",
                HttpSetting.PROXY_USERNAME,
                "proxy.username",
                HttpSetting.PROXY_PASSWORD,
                "proxy.password"));
    }

    private SecurityOptions() {}

    /** The values that a connector's configuration has for these options. */
    static HttpSettings settings(Map<String, String> props) {
        return new HttpSettings(NAMES, props);
    }

    /** Checks the rules between the options for credentials, headers, TLS and proxies. */
    public static void check(OptionValues values, OptionRules rules, String urlOption) {
        rules.ifSet(BEARER).excludes(API_KEY, USERNAME, PASSWORD);
        rules.ifSet(API_KEY).excludes(USERNAME, PASSWORD);
        boolean hasToken = values.isSet(API_KEY) || values.isSet(BEARER);
        if (!hasToken) {
            rules.requireTogether(USERNAME, PASSWORD);
        }
        rules.report(CustomHeaders.problems(values.configured(), HEADER_PREFIX, hasToken || values.isSet(USERNAME)));

        List<String> urls = List.of(values.text(urlOption).split(",", -1));
        if (values.is(PROTOCOL, "SSL") && !urls.stream().allMatch(HttpSettingsValidator::isHttps)) {
            rules.refuse(
                    PROTOCOL,
                    "is SSL, and an address in " + urlOption
                            + " doesn't begin with https:; requests wouldn't be encrypted");
        }
        HttpSettingsValidator.check(settings(values.configured()), rules, urlOption, urls);
    }

    /** Adds the options of this package. */
    public static void addTo(ConfigDef definitions) {
        credentials(new OptionGroup(definitions, "Credentials"));
        OptionGroup tls = new OptionGroup(definitions, "TLS");
        tls.choice(
                PROTOCOL,
                List.of("PLAINTEXT", "SSL"),
                Importance.LOW,
                "Confluent's option for TLS. This sink enables TLS if connection.url uses https.");
        TlsOptions.addTo(tls, NAMES);
        ProxyOptions.addTo(new OptionGroup(definitions, "Proxy"), NAMES);
    }

    private static void credentials(OptionGroup group) {
        group.text(
                        USERNAME,
                        Importance.MEDIUM,
                        "The user for basic authentication. It requires the write and view_index_metadata"
                                + " privileges on the indices, create_index to create them, and manage if write"
                                + " doesn't allow mapping changes. Soft deletes require read on the indices. Hard"
                                + " deletes require read, write and create_index on "
                                + DeleteEntries.INDEX
                                + ". OpenSearch also requires the cluster permissions indices:data/write/bulk and"
                                + " indices:data/read/mget.")
                .password(PASSWORD, Importance.MEDIUM, "The password for connection.username.")
                .add(
                        API_KEY,
                        ConfigDef.Type.PASSWORD,
                        "",
                        new HeaderValueValidator(),
                        Importance.MEDIUM,
                        "An encoded Elasticsearch API key (base64 of id:key), used instead of a user and password.")
                .add(
                        BEARER,
                        ConfigDef.Type.PASSWORD,
                        "",
                        new HeaderValueValidator(),
                        Importance.LOW,
                        "A bearer token, such as a service account token or an OpenSearch JWT, used instead of a"
                                + " user and password.");
    }
}
