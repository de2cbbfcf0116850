package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import io.effectivelyonce.mysql.MySqlTableDescription.IndexPart;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The names, descriptions and creation of tables. */
abstract class AbstractMySqlTablesIT extends MySqlFixture {
    AbstractMySqlTablesIT(Servers servers) {
        super(servers);
    }

    @Test
    void namesKeepTheirCaseAndTheirQuotes() throws SQLException {
        Database kind = Database.of(scheme);
        TableName table = kind.tableName(database.name() + ".`Odd ``?'; name`");
        try (Connection connection = connect()) {
            assertThat(kind.reasonNotCreatable(connection, table)).isEmpty();
            assertThat(kind.exists(connection, table)).isFalse();
            kind.create(connection, table, "CREATE TABLE IF NOT EXISTS " + table.sql() + " (id int) ENGINE=MyISAM");

            assertThat(database.rows("SHOW TABLES")).contains("Odd `?'; name");
            assertThat(MySqlCatalog.engineProblem(connection, table))
                    .get()
                    .asString()
                    .contains("MyISAM", "ENGINE=InnoDB");
            assertThat(kind.exists(connection, kind.tableName("items"))).isTrue();
            assertThat(kind.exists(connection, kind.tableName("Items")))
                    .isEqualTo(!database.rows("SELECT @@lower_case_table_names").contains("0"));
        }
    }

    @Test
    void bothServersDescribeDefaultsAndIndexesAlike() throws SQLException {
        try (Connection connection = connect()) {
            Sql.run(
                    connection,
                    "CREATE TABLE described (id int PRIMARY KEY, state varchar(9) NOT NULL DEFAULT '0', note varchar(9),"
                            + " KEY hidden (state, id) "
                            + (MySqlSessions.isMariaDb(connection) ? "IGNORED" : "INVISIBLE")
                            + ", UNIQUE KEY short (note(3)))");
            MySqlTableDescription table =
                    new MySqlTableDescription(connection, Database.of(scheme).tableName("described"));

            assertThat(table.columns())
                    .map(Column::defaultValue)
                    .containsExactly(Optional.empty(), Optional.of("0"), Optional.empty());
            assertThat(table.columns()).map(Column::isRequired).containsExactly(true, false, false);
            assertThat(table.indexes())
                    .containsExactly(
                            new Index("PRIMARY", true, true, List.of(new IndexPart("id", false))),
                            new Index("short", true, true, List.of(new IndexPart("note", true))),
                            new Index(
                                    "hidden",
                                    false,
                                    false,
                                    List.of(new IndexPart("state", false), new IndexPart("id", false))));
        }
    }

    @Test
    void aUserWhoMayNotCreateATableIsToldSo() throws SQLException {
        database.run("REVOKE CREATE ON " + database.name() + ".* FROM " + user());
        try (Connection connection = connect()) {
            assertThat(MySqlCatalog.reasonNotCreatable(
                            connection, Database.of(scheme).tableName("claims")))
                    .hasValue("the user may not create it there");
        }
    }
}
