package io.effectivelyonce.endtoend.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.SearchApi;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Audits the index of products. It must contain the newest version of each product in the shop, and no others. */
public final class ProductIndexAudit {
    private final String index;
    private final String where;

    private ProductIndexAudit(String index) {
        this.index = index;
        this.where = "index " + index;
    }

    /** A product as it is in the shop or in the index. */
    private record Copy(long version, String content) {
        @Override
        public String toString() {
            return content + " (version " + version + ")";
        }
    }

    /** Compares an index or alias with the shop's products. */
    public static AuditResult audit(Connection shop, SearchApi search, String index) throws SQLException, IOException {
        return new ProductIndexAudit(index).audit(shop, search);
    }

    private AuditResult audit(Connection shop, SearchApi search) throws SQLException, IOException {
        Map<String, Copy> expected = products(shop);
        Map<String, Copy> found = documents(search);
        Map<String, Set<String>> history = history(shop);
        List<Violation> violations = new ArrayList<>();
        expected.forEach((sku, due) -> compare(sku, due, found.get(sku), history, violations));
        found.forEach((sku, there) -> {
            if (!expected.containsKey(sku)) {
                violations.add(new Violation(
                        history.containsKey(sku) ? ViolationKind.STALE_APPLIED : ViolationKind.WRONG,
                        where,
                        sku + ": was withdrawn or never sold, and is at version " + there.version()));
            }
        });
        return new AuditResult(where, expected.size(), found.size(), violations);
    }

    private void compare(
            String sku, Copy due, Copy there, Map<String, Set<String>> history, List<Violation> violations) {
        if (there == null) {
            violations.add(new Violation(ViolationKind.LOST, where, sku));
        } else if (!there.equals(due)) {
            // the content is compared too, because the server numbers the versions itself if a sink writes without them
            boolean older = there.version() < due.version()
                    || (!there.content().equals(due.content())
                            && history.get(sku).contains(there.content()));
            violations.add(new Violation(
                    older ? ViolationKind.STALE_APPLIED : ViolationKind.WRONG,
                    where,
                    sku + ": must be " + due + ", is " + there));
        }
    }

    private static Map<String, Copy> products(Connection shop) throws SQLException {
        Map<String, Copy> products = new LinkedHashMap<>();
        try (Statement statement = shop.createStatement();
                ResultSet rows = statement.executeQuery("select sku, version, name, price_cents from products")) {
            while (rows.next()) {
                products.put(rows.getString(1), new Copy(rows.getLong(2), content(rows.getString(3), rows.getLong(4))));
            }
        }
        return products;
    }

    /** All former and current contents of each product that was ever in the shop. */
    private static Map<String, Set<String>> history(Connection shop) throws SQLException {
        Map<String, Set<String>> history = new HashMap<>();
        try (Statement statement = shop.createStatement();
                ResultSet rows =
                        statement.executeQuery("select aggregateid, payload->>'name', (payload->>'priceCents')::bigint"
                                + " from outbox where aggregatetype = 'product'")) {
            while (rows.next()) {
                history.computeIfAbsent(rows.getString(1), sku -> new HashSet<>())
                        .add(content(rows.getString(2), rows.getLong(3)));
            }
        }
        return history;
    }

    private Map<String, Copy> documents(SearchApi search) throws IOException {
        search.request("POST", "/" + index + "/_refresh");
        Map<String, Copy> documents = new LinkedHashMap<>();
        // there are far fewer documents than one search returns
        for (JsonNode hit : search.request("GET", "/" + index + "/_search?size=10000&version=true")
                .path("hits")
                .path("hits")) {
            JsonNode product = hit.path("_source");
            documents.put(
                    hit.path("_id").asText(),
                    new Copy(
                            hit.path("_version").asLong(),
                            content(
                                    product.path("name").asText(),
                                    product.path("priceCents").asLong())));
        }
        return documents;
    }

    private static String content(String name, long priceCents) {
        return name + " at " + priceCents + " cents";
    }
}
