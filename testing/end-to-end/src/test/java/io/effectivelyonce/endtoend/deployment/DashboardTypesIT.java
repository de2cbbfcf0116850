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
        JsonNode panels = new ObjectMapper().readTree(dashboard()).path("panels");
        List<Integer> ids = new ArrayList<>(idsOfPlaced(panels));
        panels.forEach(row -> ids.addAll(idsOfPlaced(row.path("panels"))));

        assertThat(ids).hasSizeGreaterThan(panels.size()).doesNotHaveDuplicates();
    }

    /** Checks the positions of the panels of one list. Those of different collapsed rows may be the same. */
    private static List<Integer> idsOfPlaced(JsonNode panels) {
        List<Integer> ids = new ArrayList<>();
        List<String> positions = new ArrayList<>();
        for (JsonNode panel : panels) {
            JsonNode position = panel.path("gridPos");
            ids.add(panel.path("id").asInt());
            positions.add(position.path("x") + "/" + position.path("y"));
            assertThat(position.path("x").asInt() + position.path("w").asInt()).isBetween(1, 24);
        }
        assertThat(positions).doesNotHaveDuplicates();
        return ids;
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
