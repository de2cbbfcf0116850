package io.effectivelyonce.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReportTest {
    @Test
    void onlyWorkThatLastsShowsItsProgress() {
        AtomicLong nanos = new AtomicLong();
        StringWriter err = new StringWriter();
        Report report = new Report(new PrintWriter(new StringWriter()), new PrintWriter(err), false, nanos::get);

        for (int second = 0; second < 10; second++) {
            nanos.set(Duration.ofSeconds(second).toNanos());
            report.progress("Comparing", second, 10);
        }

        assertThat(err.toString().lines()).containsExactly("Comparing: 4 of 10", "Comparing: 8 of 10");
    }
}
