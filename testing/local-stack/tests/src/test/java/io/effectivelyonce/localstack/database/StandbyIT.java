package io.effectivelyonce.localstack.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyIT {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverLosesExactlyTheCommitsAfterTheStandbyFellBehind(boolean postgres) throws Exception {
        try (DatabaseExtension database =
                postgres ? new PostgresExtension() : new MySqlExtension(MySqlVersion.MARIADB)) {
            database.start().newDatabase();
            database.run("create table rows_written (n int primary key); insert into rows_written values (1)");
            try (Standby standby = database.server().startStandby("standby")) {
                database.run("insert into rows_written values (2)");
                standby.fallBehind();
                database.run("insert into rows_written values (3)");
                standby.replacePrimary();
            }
            database.run("insert into rows_written values (4)");

            assertThat(database.rows("select n from rows_written order by n")).containsExactly("1", "2", "4");
        }
    }
}
