package io.effectivelyonce.endtoend.audit;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.environment.SearchApi;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts rows and documents to facts with all their fields in the same format, so that a row equals a document if all
 * fields have equal values. A null field counts as missing, because documents that were written before a column was
 * added don't have it.
 */
public final class FieldFacts {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private FieldFacts() {}

    /** The rows of a query that selects a key and a JSON object. */
    public static List<Fact> ofRows(Connection database, String query) throws SQLException, IOException {
        List<Fact> facts = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                facts.add(new Fact(rows.getString(1), text(JSON.readTree(rows.getString(2)))));
            }
        }
        return facts;
    }

    /** The documents of an index, at most 10,000. */
    public static List<Fact> ofDocuments(SearchApi search, String index) throws IOException {
        return ofDocuments(search, index, "");
    }

    /** The documents that a search with this body finds, at most 10,000. */
    public static List<Fact> ofDocuments(SearchApi search, String index, String body) throws IOException {
        search.request("POST", "/" + index + "/_refresh");
        List<Fact> facts = new ArrayList<>();
        for (JsonNode hit : search.request("GET", "/" + index + "/_search?size=10000", body)
                .path("hits")
                .path("hits")) {
            facts.add(new Fact(hit.path("_id").asText(), text(hit.path("_source"))));
        }
        return facts;
    }

    private static String text(JsonNode value) {
        if (value.isObject()) {
            Map<String, String> fields = new TreeMap<>();
            value.properties().stream()
                    .filter(field -> !field.getValue().isNull())
                    .forEach(field -> fields.put(field.getKey(), text(field.getValue())));
            return fields.toString();
        }
        if (value.isArray()) {
            List<String> elements = new ArrayList<>();
            value.forEach(element -> elements.add(text(element)));
            return elements.toString();
        }
        return value.isNumber() ? value.decimalValue().stripTrailingZeros().toPlainString() : value.toString();
    }
}
