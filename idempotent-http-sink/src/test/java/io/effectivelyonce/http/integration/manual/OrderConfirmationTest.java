package io.effectivelyonce.http.integration.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.http.integration.RawServer;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.config.ManualPage;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The order confirmation of the manual, as printed. */
class OrderConfirmationTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void onlyAPlacedOrderGetsTheMailOnThePage() throws IOException {
        List<String> blocks =
                new ArrayList<>(ManualPage.blocks("guides/http.md", "An HTML email with order lines", "json"));
        blocks.addAll(ManualPage.blocks("guides/templates.md", "A template with order lines", "json|html"));
        Map<String, String> options = new HashMap<>(Map.of("template.html", blocks.get(1)));
        JsonObjects.object("{" + blocks.get(0) + "}").forEach((key, value) -> options.put(key, (String) value));
        Map<String, Object> order = JsonObjects.object(blocks.get(2));
        List<String> mails = new CopyOnWriteArrayList<>();

        try (RawServer provider = new RawServer(client -> {
                    InputStream in = client.getInputStream();
                    mails.add(JSON.readTree(in.readNBytes(RawServer.readHeaders(in)))
                            .path("html")
                            .asText());
                    RawServer.answer(client, "200 OK");
                });
                SinkTaskHarness task = TestConfigs.start(provider.url(), options)) {
            task.write(
                    SinkRecords.event(0, SinkRecords.id(1), "OrderPlaced", order),
                    SinkRecords.event(1, SinkRecords.id(2), "OrderCancelled", order));
        }

        assertThat(mails).containsExactly(blocks.get(3));
    }
}
