package io.effectivelyonce.endtoend.audit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A row, record or document that was expected or found, with its key and its content. */
public record Fact(String key, String content) {
    /** Runs a query that selects a key and a content. */
    static List<Fact> query(Connection database, String query) throws SQLException {
        List<Fact> facts = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                facts.add(new Fact(rows.getString(1), rows.getString(2)));
            }
        }
        return facts;
    }
}
