package io.effectivelyonce.compatibility.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** What the dashboard's tiles and tables show now, by their queries, thresholds and columns. */
final class FirstScreen {
    private final JsonNode panels =
            new ObjectMapper().readTree(MonitoringFiles.dashboard().toFile()).path("panels");
    private final PrometheusApi prometheus;

    FirstScreen(PrometheusApi prometheus) throws IOException {
        this.prometheus = prometheus;
    }

    /** The colour and the text of each tile, by its title. */
    Map<String, String> tiles() {
        Map<String, String> tiles = new LinkedHashMap<>();
        for (JsonNode panel : panels) {
            if (panel.path("type").asText().equals("stat")) {
                tiles.put(panel.path("title").asText(), tile(panel.at("/fieldConfig/defaults"), result(panel)));
            }
        }
        return tiles;
    }

    /** Without a value, Grafana takes the colour of the first threshold. */
    private static String tile(JsonNode field, JsonNode result) {
        JsonNode steps = field.at("/thresholds/steps");
        String colour = steps.path(0).path("color").asText();
        if (result.isEmpty()) {
            return colour + " " + field.path("noValue").asText();
        }
        String value = result.at("/0/value/1").asText();
        for (JsonNode step : steps) {
            if (step.path("value").isNumber()
                    && Double.parseDouble(value) >= step.path("value").asDouble()) {
                colour = step.path("color").asText();
            }
        }
        return colour + " " + value;
    }

    /** The rows of a table, with " | " between their cells. */
    List<String> rows(String title) {
        List<String> rows = new ArrayList<>();
        for (JsonNode panel : panels) {
            if (panel.path("title").asText().equals(title)) {
                for (JsonNode series : result(panel)) {
                    StringJoiner row = new StringJoiner(" | ");
                    panel.at("/transformations/0/options/renameByName")
                            .fieldNames()
                            .forEachRemaining(label ->
                                    row.add(series.path("metric").path(label).asText()));
                    rows.add(row.toString());
                }
            }
        }
        return rows;
    }

    /** A query over a range would keep showing the last value of a worker that has died. */
    private JsonNode result(JsonNode panel) {
        JsonNode query = panel.at("/targets/0");
        if (!query.path("instant").asBoolean() || query.path("range").asBoolean()) {
            throw new AssertionError(panel.path("title") + " needs an instant query");
        }
        return prometheus.now(query.path("expr").asText().replace("$connector", ".*"));
    }
}
