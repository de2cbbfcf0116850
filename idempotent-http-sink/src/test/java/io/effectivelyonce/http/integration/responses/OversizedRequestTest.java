package io.effectivelyonce.http.integration.responses;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.RawServer;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A server that refuses a long body by its length, and closes the connection without reading it. */
class OversizedRequestTest {
    private static final int MAX_BYTES = 10_000;

    private final SinkRecords mails = SinkRecords.newTopic();

    private static void serve(Socket client) throws IOException {
        InputStream in = client.getInputStream();
        int length = RawServer.readHeaders(in);
        if (length > MAX_BYTES) {
            RawServer.answer(client, "413 Content Too Large\r\nConnection: close");
        } else {
            in.readNBytes(length);
            RawServer.answer(client, "200 OK\r\nConnection: close");
        }
    }

    @Test
    void theRecordIsRejectedWithTheStatus() throws IOException {
        try (RawServer server = new RawServer(OversizedRequestTest::serve);
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            task.write(mails.mail("a", "x".repeat(900_000)), mails.mail("b", "short"));

            assertThat(task.deadLetters().get(0).reason()).contains("status 413");
        }
    }
}
