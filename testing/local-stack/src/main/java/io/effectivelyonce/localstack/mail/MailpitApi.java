package io.effectivelyonce.localstack.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and deletes mails through Mailpit's HTTP interface. */
final class MailpitApi {
    private static final Duration REQUEST = Duration.ofSeconds(60);
    private static final int PAGE = 1_000;

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;

    MailpitApi(String url) {
        this.url = url;
    }

    /** All mails, the oldest first. */
    List<ReceivedMail> mails() {
        // Mailpit lists the newest first, so a mail that arrives meanwhile makes the next page repeat an entry.
        Map<String, ReceivedMail> mails = new LinkedHashMap<>();
        JsonNode page;
        int start = 0;
        do {
            page = get("/api/v1/messages?limit=" + PAGE + "&start=" + start).path("messages");
            for (JsonNode summary : page) {
                mails.put(summary.path("ID").asText(), mail(summary));
            }
            start += PAGE;
        } while (page.size() == PAGE);
        List<ReceivedMail> oldestFirst = new ArrayList<>(mails.values());
        Collections.reverse(oldestFirst);
        return oldestFirst;
    }

    private static ReceivedMail mail(JsonNode summary) {
        List<String> recipients = new ArrayList<>();
        for (String header : List.of("To", "Cc", "Bcc")) {
            summary.path(header)
                    .forEach(each -> recipients.add(each.path("Address").asText()));
        }
        return new ReceivedMail(
                summary.path("ID").asText(),
                summary.path("MessageID").asText(),
                summary.path("From").path("Address").asText(),
                recipients,
                summary.path("Subject").asText());
    }

    JsonNode get(String path) {
        try {
            return json.readTree(send("GET", path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the body of the response, which must have the status 200. */
    byte[] send(String method, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(REQUEST)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IOException(method + " " + url + path + " has status " + response.statusCode());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during " + method + " " + path, e);
        }
    }
}
