package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkOperationTest {
    private static final String DOCUMENT = "\n{\"name\":\"ä\",\"version_type\":\"external\"}\n";

    @ParameterizedTest
    @CsvSource({"external, external_gte", "external_gte, external_gte"})
    void overwritingAnEqualVersionChangesOnlyTheVersionType(String type, String wider) {
        BulkOperation operation = BulkOperation.index(TestOperations.key("p1"), 5, lines(type));
        BulkOperation repeated = operation.overEqualVersion();
        byte[] sent = new byte[repeated.bytes()];
        repeated.copyTo(sent, 0);
        assertThat(sent).isEqualTo(lines(wider));
        assertThat(repeated.key()).isEqualTo(operation.key());
        assertThat(repeated.version()).isEqualTo(5);
    }

    /** The id contains the same characters, escaped as in JSON. */
    private static byte[] lines(String type) {
        String id = "ü,\\\"version_type\\\":\\\"external\\\"";
        String action = "{\"index\":{\"_id\":\"" + id + "\",\"version\":5,\"version_type\":\"" + type + "\"}}";
        return (action + DOCUMENT).getBytes(StandardCharsets.UTF_8);
    }
}
