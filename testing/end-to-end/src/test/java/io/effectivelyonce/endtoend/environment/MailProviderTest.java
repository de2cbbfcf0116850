package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

class MailProviderTest {
    private static final String INVOICE =
            "{\"from\":\"shop\",\"to\":\"ada\",\"subject\":\"Your order\",\"text\":\"Thank you\"}";

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void theSameKeyGetsTheFirstAnswerAndNoSecondMail() throws Exception {
        try (MailProvider provider = MailProvider.withKeys()) {
            HttpResponse<String> first = send(provider, provider.apiKey(), "key-1", INVOICE);
            HttpResponse<String> second = send(provider, provider.apiKey(), "key-1", INVOICE);

            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(second.statusCode()).isEqualTo(200);
            assertThat(second.body()).isEqualTo(first.body());
            assertThat(provider.accepted()).containsExactly(new Mail("ada", "Your order", "Thank you", ""));
        }
    }

    @Test
    void acceptedMailsAreShownWithoutAToken() throws Exception {
        try (MailProvider provider = MailProvider.withKeys()) {
            send(provider, provider.apiKey(), "key-1", INVOICE);
            HttpRequest request = HttpRequest.newBuilder(URI.create(provider.url() + "/emails"))
                    .build();

            assertThat(client.send(request, BodyHandlers.ofString()).body())
                    .isEqualTo("[{\"to\":\"ada\",\"subject\":\"Your order\",\"text\":\"Thank you\",\"html\":\"\"}]\n");
        }
    }

    @Test
    void theSameKeyWithAnotherBodyIsRefused() throws Exception {
        try (MailProvider provider = MailProvider.withKeys()) {
            send(provider, provider.apiKey(), "key-1", INVOICE);
            HttpResponse<String> other = send(provider, provider.apiKey(), "key-1", INVOICE.replace("ada", "bob"));

            assertThat(other.statusCode()).isEqualTo(409);
            assertThat(other.body()).contains("invalid_idempotent_request");
            assertThat(provider.accepted()).hasSize(1);
        }
    }

    @Test
    void withoutKeysEachRequestIsAnotherMail() throws Exception {
        try (MailProvider provider = MailProvider.withoutKeys()) {
            send(provider, provider.apiKey(), "key-1", INVOICE);
            send(provider, provider.apiKey(), "key-1", INVOICE);

            assertThat(provider.accepted()).hasSize(2);
        }
    }

    @Test
    void requestsWithoutATokenOrARequiredFieldAreRefused() throws Exception {
        try (MailProvider provider = MailProvider.withKeys()) {
            assertThat(send(provider, "another", "key-1", INVOICE).statusCode()).isEqualTo(401);
            assertThat(send(provider, provider.apiKey(), "key-2", "{\"to\":\"ada\"}")
                            .statusCode())
                    .isEqualTo(422);
            assertThat(provider.accepted()).isEmpty();
        }
    }

    private HttpResponse<String> send(MailProvider provider, String token, String key, String body)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(provider.url() + "/emails"))
                        .header("Authorization", "Bearer " + token)
                        .header("Idempotency-Key", key)
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
