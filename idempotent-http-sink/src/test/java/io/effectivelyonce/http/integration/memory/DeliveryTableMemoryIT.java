package io.effectivelyonce.http.integration.memory;

import io.effectivelyonce.http.integration.TestTable;
import io.effectivelyonce.localstack.PostgresExtension;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The same with a delivery table. */
@Tag("slow")
class DeliveryTableMemoryIT extends HttpTaskMemoryTest {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @Override
    Map<String, String> options() {
        return new TestTable(postgres).options("resend");
    }
}
