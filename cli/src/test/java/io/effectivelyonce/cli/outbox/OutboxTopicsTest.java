package io.effectivelyonce.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.ClusterOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutboxTopicsTest {
    /** With {@code status --prometheus}, one sentence on standard output would spoil all metrics. */
    @Test
    void warnsOfUnknownTopicsOnStandardError() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Connector deployed =
                new Connector(Map.of("name", "source"), Optional.of(new ObjectMapper().createObjectNode()));

        try (Cluster withoutConnect =
                new Cluster(new ClusterOptions(), new Report(new PrintWriter(out), new PrintWriter(err), false))) {
            assertThat(new OutboxTopics(deployed, withoutConnect).names()).isEmpty();
        }

        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("doesn't report the topics of source");
    }
}
