package io.effectivelyonce.http.integration.memory;

import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.AbstractMemoryCountTest;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AutoClose;

class RequestMemoryTest extends AbstractMemoryCountTest {
    @AutoClose
    private ReservedPort port;

    @Override
    protected SinkTaskHarness startBlockedTask() throws IOException {
        port = new ReservedPort();
        return TestConfigs.start("http://127.0.0.1:" + port.number(), Map.of());
    }

    @Override
    protected Converter kafkasConverter() {
        return new JsonConverter();
    }
}
