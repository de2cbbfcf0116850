package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.database.DatabaseServer;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.connector.Connector;
import org.junit.jupiter.api.Test;

/** What only holds for MySQL and MariaDB. */
abstract class AbstractMySqlTablesIT extends AbstractTablesIT {
    private static final ReleasedFile SAMPLES = ReleasedFile.of("cc7c8925/mysql-configs");

    AbstractMySqlTablesIT(MySqlExtension database, String folder) {
        super(database, folder);
    }

    @Override
    String restrictedRole() {
        return "create user %1$s identified by '%1$s'; grant select, insert, update, delete on %1$s.* to %1$s";
    }

    @Test
    void aDeletedKeyIsKnownInEverySpellingOfItsCollation() throws Exception {
        write(PRODUCTS, product(2, 2, "DESK", "late"));

        assertThat(products()).containsExactly("lamp current 3");
    }

    @Test
    void everyReleasedSampleIsStillValid() throws Exception {
        database.server()
                .database("business")
                .run(SAMPLES.resolve("business.sql").text());
        database.server()
                .database("shop")
                .run(
                        SAMPLES.resolve("shop.sql").text(),
                        SAMPLES.resolve("polling-outbox.sql").text());

        assertValid((Connector) jdbc.sink().connectors().call(), "sink-business.json");
        assertValid((Connector) http.sink().connectors().call(), "sink-emails.json");
        assertValid(source.source(), "polling-source-outbox.json");
    }

    private void assertValid(Connector connector, String sample) throws IOException {
        DatabaseServer server = database.server();
        Map<String, String> config = SAMPLES.resolve(sample).config();
        config.put("name", SAMPLES.resolve(sample).json().path("name").asText());
        config.replaceAll((option, value) -> value.replace("${env:MYSQL_HOST}", server.host())
                .replace("${env:MYSQL_PORT}", Integer.toString(server.port()))
                .replace("${env:MYSQL_USER}", server.user())
                .replace("${env:MYSQL_PASSWORD}", server.password()));
        try (RecordingReceiver receiver = new RecordingReceiver(request -> 200)) {
            receiver.standInForTheServiceOf(config);
            assertThat(PackagedSource.errors(connector, config)).as(sample).isEmpty();
        }
    }
}
