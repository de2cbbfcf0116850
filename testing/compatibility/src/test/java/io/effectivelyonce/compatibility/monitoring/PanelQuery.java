package io.effectivelyonce.compatibility.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A query of the dashboard.
 *
 * @param panel the title of its panel
 * @param expression the PromQL expression, with variables until {@link #of} replaces them
 */
record PanelQuery(String panel, String expression) {
    static List<PanelQuery> all() throws IOException {
        return in(new ObjectMapper().readTree(MonitoringFiles.dashboard().toFile()));
    }

    /** The queries of the panels of a dashboard, or of a collapsed row. */
    private static List<PanelQuery> in(JsonNode parent) {
        List<PanelQuery> queries = new ArrayList<>();
        for (JsonNode panel : parent.path("panels")) {
            for (JsonNode target : panel.path("targets")) {
                queries.add(new PanelQuery(
                        panel.path("title").asText(), target.path("expr").asText()));
            }
            queries.addAll(in(panel));
        }
        return queries;
    }

    /** Whether the query has a value only while its panel would otherwise be empty. */
    boolean isPlaceholder() {
        return expression.startsWith("0 * ");
    }

    /** The query for these connectors, with rates over a few scrapes. */
    PanelQuery of(String connectors) {
        return new PanelQuery(
                panel, expression.replace("$connector", connectors).replace("$__rate_interval", "10s"));
    }

    @Override
    public String toString() {
        return panel + ": " + expression;
    }
}
