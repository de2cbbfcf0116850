package io.effectivelyonce.jdbc.guarantees.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.config.ManualPage;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the guide's statements that use the id which an earlier statement has generated. */
public abstract class AbstractGeneratedIdsIT extends SuitePart {
    private static final int ORDERS = 16;

    protected AbstractGeneratedIdsIT(ServerUnderTest server) {
        super(server);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, ORDERS})
    void givesLinesTheirInvoice(int batchSize) throws IOException {
        db.run("CREATE TABLE invoices (id serial, order_id varchar(9) UNIQUE);"
                + " CREATE TABLE invoice_lines (id serial, invoice_id bigint, sku varchar(9))");
        JdbcSinkProperties sink =
                server.rows().set("batch.size", Integer.toString(batchSize)).set("linger.ms", "2000");
        ManualPage.blocks("guides/jdbc-statements.md", "Use a generated ID in the next statement", "properties")
                .get(0)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(option -> sink.set(option[0], option[1]));

        try (SinkTaskHarness task = sink.start()) {
            task.write(IntStream.range(0, ORDERS)
                    .mapToObj(AbstractGeneratedIdsIT::order)
                    .toList());
        }

        assertThat(db.count("invoice_lines")).isEqualTo(2 * ORDERS);
        assertThat(db.count("invoice_lines JOIN invoices ON invoices.id = invoice_id AND order_id = sku"))
                .isEqualTo(2 * ORDERS);
    }

    /** Both lines have the order's id as their product, which shows to which invoice they belong. */
    private static SinkRecord order(int number) {
        String id = "o-" + number;
        List<Map<String, String>> lines = List.of(Map.of("sku", id), Map.of("sku", id));
        return SinkRecords.event(number, SinkRecords.id(number), "Paid", Map.of("orderId", id, "lines", lines));
    }
}
