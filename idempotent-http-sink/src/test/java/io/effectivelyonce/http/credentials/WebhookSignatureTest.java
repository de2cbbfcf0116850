package io.effectivelyonce.http.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/**
 * Test vectors for Standard Webhooks 1.0, created with Python's hmac and checked with OpenSSL and the specification's
 * JavaScript library.
 */
class WebhookSignatureTest {
    private static final String NEW = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String OLD = "whsec_//79/Pv6+fj39vX08/Lx8O/u7ezr6uno5+bl5OPi4eA=";
    private static final String ID = "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d9e";
    private static final long TIME = 1_767_225_600L;
    private static final byte[] BODY =
            "{\"type\":\"invoice.paid\",\"data\":{\"name\":\"Zoë\",\"amount\":12.50}}".getBytes(StandardCharsets.UTF_8);
    private static final String BY_NEW = "v1,mUEATqMGYA63TMXUU5GqfmIGH9towPTeXh+Nwn5xLqc=";
    private static final String BY_OLD = "v1,iIvWbUm1ATtzmHaI4xGExH9mJKs5udr7V+IzfG4LoEs=";

    @Test
    void eachSecretGivesThePublishedSignature() {
        assertThat(BODY).hasSize(61);
        assertThat(Hmac.ofWebhook(NEW, ID, TIME, BODY)).isEqualTo(BY_NEW);
        assertThat(Hmac.ofWebhook(OLD, ID, TIME, BODY)).isEqualTo(BY_OLD);
        assertThat(Hmac.ofWebhook(NEW.substring("whsec_".length()), ID, TIME, BODY))
                .isEqualTo(BY_NEW);
    }

    @Test
    void whileASecretIsReplacedThereIsASignatureForBoth() {
        assertThat(Hmac.ofWebhook(NEW + ", " + OLD, ID, TIME, BODY)).isEqualTo(BY_NEW + " " + BY_OLD);
    }

    @Test
    void anotherTimeAndAnotherBodyGiveAnotherSignature() {
        assertThat(Hmac.ofWebhook(NEW, ID, TIME + 60, BODY))
                .isEqualTo("v1,Tapjpeqo4Gt225GNkRH9ebuIIoordqiVdG9US1N+hTs=");
        assertThat(Hmac.ofWebhook(NEW, ID, TIME, new byte[0]))
                .isEqualTo("v1,7UDlG2yCXMFP3J3Cl0fpYRGzV/kk+H/uo/rxgjrCrfc=");
    }

    @Test
    void aSecretThatIsNotBase64IsRefusedAndNotShown() {
        assertThatThrownBy(() -> Hmac.ofWebhook("whsec_not base64", ID, TIME, BODY))
                .hasMessageContaining("not valid base64")
                .hasMessageNotContaining("not base64");
        assertThatThrownBy(() -> Hmac.ofWebhook(NEW + ",", ID, TIME, BODY)).hasMessageContaining("empty secret");
    }
}
