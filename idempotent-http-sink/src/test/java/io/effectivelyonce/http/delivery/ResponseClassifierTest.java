package io.effectivelyonce.http.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.testing.RequiredOptions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseClassifierTest {

    private static AttemptOutcome classify(
            int status, Map<String, String> headers, String body, Map<String, String> options) {
        return classify("POST", status, headers, body, options);
    }

    private static AttemptOutcome classify(
            String method, int status, Map<String, String> headers, String body, Map<String, String> options) {
        return meaning(method, status, headers, body, options).outcome();
    }

    private static ResponseClassifier.Meaning meaning(
            String method, int status, Map<String, String> headers, String body, Map<String, String> options) {
        Map<String, String> config = RequiredOptions.addedTo(Map.of("http.api.url", "http://127.0.0.1/mails"));
        config.putAll(options);
        HttpSinkConfig typed = new HttpSinkConfig(config);
        return new ResponseClassifier(typed.responseRules(), typed.urlDependsOnRecord())
                .classify(method, status, name -> Optional.ofNullable(headers.get(name)), () -> body);
    }

    @ParameterizedTest
    @CsvSource({
        "200 201 202 204, DELIVERED, false",
        "301 304 307 308 402 404 405 410 426 501 505, MISCONFIGURED, false",
        "421 423 425, FAILED, false",
        "302 303, MISCONFIGURED, true",
        "500 507, FAILED, true",
        "400 413 414 415 422 431 451, REFUSED, false",
        "401 403 407, FORBIDDEN, false",
        "408 502 504 520 524, UNAVAILABLE, true",
        "409, UNRESOLVED, false",
        "429, THROTTLED, false",
        "503, PAUSED, true"
    })
    void eachStatusHasItsMeaningInHttp(String statuses, AttemptOutcome outcome, boolean mayBeDone) {
        for (String status : statuses.split(" ", -1)) {
            assertThat(meaning("POST", Integer.parseInt(status), Map.of(), "", Map.of()))
                    .as(status)
                    .isEqualTo(new ResponseClassifier.Meaning(outcome, mayBeDone));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "503, retry-after, '', false",
        "503, date, retry:503, false",
        "504, retry-after, '', true",
        "200, date, unknown:200, true",
        "500, idempotent-replayed, '', true"
    })
    void onlyARuleOrARequestedPauseShowsThatAServerErrorHadNoEffect(
            int status, String header, String rule, boolean mayBeDone) {
        assertThat(meaning("POST", status, Map.of(header, "true"), "", Map.of("response.rules", rule))
                        .mayBeDone())
                .isEqualTo(mayBeDone);
    }

    @ParameterizedTest
    @CsvSource({"404", "405", "410"})
    void ifTheAddressDependsOnTheRecordAMissingResourceMayBeItsFault(int status) {
        assertThat(classify(status, Map.of(), "", Map.of("http.api.url", "http://127.0.0.1/users/${key}")))
                .isEqualTo(AttemptOutcome.REFUSED);
    }

    @ParameterizedTest
    @CsvSource({
        "${key}, 429, 404, DUPLICATE",
        "${key}, 429, 410, DUPLICATE",
        "${key}, '404,429', 404, FAILED",
        "all, 429, 404, MISCONFIGURED"
    })
    void aDeletionThatFindsNothingIsRepeatedIfTheConfigurationSaysSo(
            String place, String retried, int status, AttemptOutcome outcome) {
        Map<String, String> options =
                Map.of("http.api.url", "http://127.0.0.1/users/" + place, "retry.on.status.codes", retried);
        assertThat(classify("DELETE", status, Map.of(), "", options)).isEqualTo(outcome);
    }

    /**
     * Resend uses 409 with two meanings, Slack reports errors with status 200, and 404 after a deletion is a success.
     */
    @ParameterizedTest
    @CsvSource({
        "409, concurrent_idempotent_requests, UNRESOLVED",
        "409, invalid_idempotent_request, INVALID",
        "409, something else, UNRESOLVED",
        "200, 'ok\":false', FAILED",
        "200, 'ok\":true', DELIVERED",
        "404, '', DELIVERED",
        "403, '', THROTTLED"
    })
    void aRuleTakesPrecedenceOverTheDefaults(int status, String text, AttemptOutcome outcome) {
        String rules = "retry:409:concurrent_idempotent|reject:409:invalid_idempotent|unknown:200:\"ok\":false"
                + "|success:404,410|wait:403";
        assertThat(classify(status, Map.of(), "{\"" + text + "\"}", Map.of("response.rules", rules)))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "Idempotent-Replayed, true, 500, REFUSED",
        "Stripe-Should-Retry, false, 500, REFUSED",
        "X-Should-Retry, FALSE, 502, REFUSED",
        "Stripe-Should-Retry, true, 500, FAILED",
        "Idempotent-Replayed, true, 200, DELIVERED",
        "Idempotent-Replayed, true, 422, REFUSED"
    })
    void aStoredFailureIsDistinguishedFromATemporaryOne(
            String header, String value, int status, AttemptOutcome outcome) {
        assertThat(classify(status, Map.of(header.toLowerCase(java.util.Locale.ROOT), value), "", Map.of()))
                .isEqualTo(outcome);
    }

    @Test
    void theListsOfStatusesReplaceTheDefaults() {
        Map<String, String> lists = Map.of("success.status.codes", "200,302", "retry.on.status.codes", "404,409,429");

        assertThat(classify(302, Map.of(), "", lists)).isEqualTo(AttemptOutcome.DELIVERED);
        assertThat(classify(404, Map.of(), "", lists)).isEqualTo(AttemptOutcome.FAILED);
        assertThat(classify(429, Map.of(), "", lists)).isEqualTo(AttemptOutcome.THROTTLED);
        assertThat(classify(423, Map.of(), "", lists)).isEqualTo(AttemptOutcome.REFUSED);
        // perhaps processed, and must not be retried forever
        assertThat(classify(202, Map.of(), "", lists)).isEqualTo(AttemptOutcome.REFUSED);
        assertThat(classify(500, Map.of(), "", lists)).isEqualTo(AttemptOutcome.REFUSED);
    }

    @Test
    void namesMissingClientCertificate() {
        String page = "<html><head><title>400 No required SSL certificate was sent</title></head></html>";

        assertThat(classify(400, Map.of(), page, Map.of())).isEqualTo(AttemptOutcome.FORBIDDEN);
        assertThat(ResponseClassifier.fix(400, () -> page))
                .contains("https.ssl.keystore.location")
                .doesNotContain("reject:");
    }

    @Test
    void namesLoginOfProxy() {
        assertThat(ResponseClassifier.fix(407, () -> ""))
                .contains("http.proxy.user")
                .doesNotContain("reject:");
    }
}
