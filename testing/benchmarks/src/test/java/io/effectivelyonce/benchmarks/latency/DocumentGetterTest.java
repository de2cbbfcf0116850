package io.effectivelyonce.benchmarks.latency;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DocumentGetterTest {
    private final ObjectMapper json = new ObjectMapper();
    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private DocumentGetter getter;

    @BeforeEach
    void startAServerWithEvenNumbers() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/orders/_mget", this::answer);
        server.start();
        getter = new DocumentGetter("http://localhost:" + server.getAddress().getPort(), "orders");
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        JsonNode request = json.readTree(exchange.getRequestBody());
        ObjectNode answer = json.createObjectNode();
        ArrayNode documents = answer.putArray("docs");
        for (JsonNode id : request.path("ids")) {
            documents.addObject().put("_id", id.asText()).put("found", id.asInt() % 2 == 0);
        }
        byte[] body = json.writeValueAsBytes(answer);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void oneRequestAsksForAllDocuments() throws Exception {
        Set<Integer> awaited = IntStream.range(0, 100).boxed().collect(Collectors.toSet());

        Set<Integer> found = getter.found(awaited);

        assertThat(found).hasSize(50).allMatch(number -> number % 2 == 0);
        assertThat(requests).hasValue(1);
    }

    @Test
    void withoutDocumentsThereIsNoRequest() throws Exception {
        assertThat(getter.found(Set.of())).isEmpty();
        assertThat(requests).hasValue(0);
    }
}
