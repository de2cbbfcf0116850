package io.effectivelyonce.http.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.sink.config.ManualPage;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The sink knows each option of other sinks, and the page about migrating names only options that exist. */
class OtherSinksPageTest {
    private static final Pattern KEY = Pattern.compile("`([a-z]+[0-9]?(?:\\.[a-z*]+)+)(?:=[^`]*)?`");

    /** The documented and undocumented options of Confluent's sink 1.7. */
    private static final List<String> CONFLUENT = List.of(
            "http.api.url",
            "request.method",
            "headers",
            "header.separator",
            "sensitive.headers",
            "behavior.on.null.values",
            "deletes.send.in.order",
            "behavior.on.error",
            "report.errors.as",
            "reporter.bootstrap.servers",
            "reporter.result.topic.name",
            "reporter.result.topic.partitions",
            "reporter.result.topic.replication.factor",
            "reporter.result.topic.value.format",
            "reporter.error.topic.name",
            "auth.type",
            "connection.user",
            "connection.password",
            "oauth2.token.url",
            "oauth2.client.id",
            "oauth2.client.secret",
            "oauth2.token.property",
            "oauth2.client.auth.mode",
            "oauth2.client.scope",
            "oauth2.client.headers",
            "oauth2.client.header.separator",
            "oauth2.jwt.enabled",
            "oauth2.jwt.keystore.path",
            "http.connect.timeout.ms",
            "http.request.timeout.ms",
            "http.proxy.host",
            "http.proxy.port",
            "http.proxy.user",
            "http.proxy.password",
            "max.retries",
            "retry.backoff.ms",
            "retry.backoff.policy",
            "retry.on.status.codes",
            "regex.patterns",
            "regex.replacements",
            "regex.separator",
            "request.body.format",
            "json.decimal.format",
            "batch.max.size",
            "batch.json.as.array",
            "batch.prefix",
            "batch.suffix",
            "batch.separator",
            "batch.seperator",
            "batch.key.pattern",
            "connection.disallow.local.ips",
            "connection.disallow.private.ips",
            "connection.disallow.class.e.ips",
            "connection.disallow.cidr.ranges",
            "connection.allow.cidr.ranges",
            "https.ssl.keystore.location",
            "https.ssl.keystore.password",
            "https.ssl.keystore.type",
            "https.ssl.key.password",
            "https.ssl.truststore.location",
            "https.ssl.truststore.password",
            "https.ssl.truststore.type",
            "https.ssl.enabled.protocols",
            "https.ssl.endpoint.identification.algorithm",
            "https.ssl.protocol",
            "https.ssl.provider",
            "https.ssl.keymanager.algorithm",
            "https.ssl.trustmanager.algorithm",
            "https.host.verifier.enabled",
            "confluent.license",
            "confluent.topic.bootstrap.servers",
            "csfle.enabled",
            "http.api.base.url",
            "apis.num",
            "bearer.token",
            "api.key.location",
            "api.key.name",
            "api.key.value",
            "oauth2.flow.type",
            "oauth2.refresh.token",
            "oauth2.query.params",
            "gcp.credentials.json");

    /** The options of Aiven's sink 0.9. */
    private static final List<String> AIVEN = List.of(
            "http.url",
            "http.authorization.type",
            "http.headers.authorization",
            "http.headers.content.type",
            "http.headers.additional",
            "http.proxy.host",
            "http.proxy.port",
            "http.ssl.trust.all.certs",
            "http.ssl.truststore.location",
            "http.ssl.truststore.password",
            "http.timeout",
            "oauth2.access.token.url",
            "oauth2.client.id",
            "oauth2.client.secret",
            "oauth2.client.scope",
            "oauth2.client.authorization.mode",
            "oauth2.response.token.property",
            "oauth2.grant.type",
            "oauth2.request.grant.type.property",
            "oauth2.request.client.id.property",
            "oauth2.request.client.secret.property",
            "oauth2.token.renew.on.status.codes",
            "batching.enabled",
            "batch.max.size",
            "batch.prefix",
            "batch.suffix",
            "batch.separator",
            "max.retries",
            "retry.backoff.ms",
            "kafka.retry.backoff.ms",
            "decimal.format");

    @Test
    void eachOptionOfOtherSinksIsSupportedOrKnown() {
        assertThat(CONFLUENT).allMatch(OtherSinksPageTest::isKnown);
        assertThat(AIVEN).allMatch(OtherSinksPageTest::isKnown);
        assertThat(isKnown("api2.http.api.path")).isTrue();
        assertThat(isKnown("connect.http.endpoint")).isTrue();
    }

    private static boolean isKnown(String key) {
        return HttpSinkOptions.INSTANCE.keys().contains(key)
                || HttpSinkOptions.INSTANCE.reads(key)
                || HttpSinkOptions.INSTANCE.foreign().knows(key);
    }

    @Test
    void thePageNamesOnlyOptionsThatExist() throws IOException {
        assertThat(told())
                .allMatch(name -> isKnown(name.replace("*", "x"))
                        || name.startsWith("errors.")
                        || name.equals("https.ssl.*")
                        || name.equals("connector.class"));
    }

    private static Set<String> told() throws IOException {
        String page = ManualPage.section("guides/migrating.md", "From another HTTP sink");
        Set<String> told =
                KEY.matcher(page).results().map(found -> found.group(1)).collect(Collectors.toCollection(TreeSet::new));
        told.add("headers"); // a single word
        return told;
    }
}
