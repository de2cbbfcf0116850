package io.effectivelyonce.elasticsearch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ServerQueries;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes the prices 10 and 10.75 to an alias or a data stream. Dynamic mapping would index both as 10. */
public final class Prices {
    public static final String WARNING = "the mappings of its index template";

    private static final Schema NUMERIC = SchemaBuilder.struct()
            .name("io.debezium.data.VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();
    private static final Schema ROW =
            SchemaBuilder.struct().field("price", NUMERIC).build();

    private final ServerQueries server;
    private final String name;
    private long offset;

    public Prices(ServerQueries server, String name) {
        this.server = server;
        this.name = name;
    }

    public void write(SinkTaskHarness task) {
        for (BigDecimal price : List.of(BigDecimal.TEN, new BigDecimal("10.75"))) {
            Struct numeric = new Struct(NUMERIC)
                    .put("scale", price.scale())
                    .put("value", price.unscaledValue().toByteArray());
            SinkRecord record =
                    new SinkRecord(name, 0, null, "p" + offset, ROW, new Struct(ROW).put("price", numeric), offset);
            record.headers().addLong("version", offset++);
            task.write(SinkRecords.timestamped(1_000, record));
        }
    }

    /** The pause is the input, a topic with little traffic. A longer one has the same result. */
    public void writeAfterQuietSecond(SinkTaskHarness task) throws InterruptedException {
        Thread.sleep(1_050);
        write(task);
    }

    /** Returns the name of the new index. */
    public String rollOver() {
        return server.ask("POST", "/" + name + "/_rollover", "")
                .required("new_index")
                .asText();
    }

    public void assertFractionIsFound(String index) {
        assertThat(server.count(index)).isEqualTo(2);
        assertThat(server.ask("GET", "/" + index + "/_count?q=price:%3E10.5", "")
                        .path("count")
                        .asInt())
                .as("prices above 10.5")
                .isEqualTo(1);
    }

    public void assertMappedAfterRollover() throws InterruptedException {
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), AbstractServerVersionIT.WRITE_ONCE)) {
            write(task);
            String next = rollOver();
            writeAfterQuietSecond(task);

            assertFractionIsFound(next);
            assertThat(log.text()).containsOnlyOnce(WARNING);
        }
    }
}
