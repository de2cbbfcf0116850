package io.effectivelyonce.sink.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/** Reads the SQL of the plugins' own tables from the manual, so that tests run what users copy. */
public final class TablesPage {
    public static final String PASSWORD = "secret";

    private TablesPage() {}

    /**
     * Returns SQL that adds a user who may create nothing, followed by blocks of the page with grants for that user.
     *
     * @param url the JDBC URL of the database, which chooses the dialect
     * @param titles the comments with which the blocks begin
     */
    public static String migration(String url, String user, String... titles) throws IOException {
        boolean postgres = url.startsWith("jdbc:postgresql:");
        String newUser = postgres
                ? "CREATE USER %s PASSWORD '%s'; REVOKE CREATE ON SCHEMA public FROM PUBLIC;\n"
                : "CREATE USER %s IDENTIFIED BY '%s';\n";
        List<String> blocks =
                ManualPage.blocks("reference/tables.md", postgres ? "PostgreSQL" : "MySQL and MariaDB", "sql");
        StringBuilder sql = new StringBuilder(newUser.formatted(user, PASSWORD));
        for (String title : titles) {
            List<String> found = blocks.stream()
                    .filter(block -> block.startsWith("-- " + title + "\n"))
                    .toList();
            assertThat(found).as("blocks with the title '%s'", title).hasSize(1);
            sql.append(found.get(0).replace(" to connect;", " to " + user + ";"));
        }
        return sql.toString().strip();
    }
}
