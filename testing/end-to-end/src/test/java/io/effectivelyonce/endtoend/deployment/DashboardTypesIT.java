package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checks the dashboard against the types that Grafana publishes. Skipped if Node isn't installed. */
// it needs no servers, so it runs while those of other tests start
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
class DashboardTypesIT {
    private static NodeChecks node;

    @BeforeAll
    static void installChecks() throws IOException, InterruptedException {
        node = NodeChecks.installed();
    }

    @Test
    void theDashboardMatchesGrafanasTypes() throws IOException, InterruptedException {
        ProgramOutput output = check(dashboard());

        assertThat(output.text()).isEmpty();
        assertThat(output.code()).isZero();
    }

    @Test
    void aMisspelledOptionOfAPanelWouldBeFound() throws IOException, InterruptedException {
        assertThat(check(dashboard().replace("\"lineWidth\"", "\"lineWitdh\"")).text())
                .contains("lineWitdh");
        assertThat(check(dashboard().replace("\"absolute\"", "\"absolut\"")).text())
                .contains("absolut");
    }

    @Test
    void everyPanelHasItsOwnPositionAndId() throws IOException {
        List<Integer> ids = new ArrayList<>();
        List<String> positions = new ArrayList<>();
        for (JsonNode panel : new ObjectMapper().readTree(dashboard()).path("panels")) {
            ids.add(panel.path("id").asInt());
            positions.add(panel.path("gridPos").path("x") + "/"
                    + panel.path("gridPos").path("y"));
            assertThat(panel.path("gridPos").path("x").asInt()
                            + panel.path("gridPos").path("w").asInt())
                    .isBetween(1, 24);
        }
        assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
        assertThat(positions).doesNotHaveDuplicates();
    }

    private static String dashboard() throws IOException {
        return Files.readString(Checkout.find().configs().resolve("monitoring/grafana/effectively-once.json"));
    }

    private static ProgramOutput check(String dashboard) throws IOException, InterruptedException {
        String file = node.write(
                ".ts",
                "import type { OurDashboard } from './dashboard-types';\nexport const dashboard: OurDashboard = "
                        + dashboard);
        return node.run(
                "node_modules/.bin/tsc",
                "--noEmit",
                "--strict",
                "--skipLibCheck",
                "--module",
                "esnext",
                "--moduleResolution",
                "bundler",
                file);
    }
}
