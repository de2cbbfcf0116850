package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.PostgresVersion;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.compatibility.WorkerVersion;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the unchanged samples of the releases are still valid. {@link MariaDbTablesIT} has those for MySQL, and
 * {@link MailsIT} the one for SMTP.
 */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SampleConfigurationsIT {
    private final Servers servers;

    SampleConfigurationsIT(Servers servers) {
        this.servers = servers;
    }

    static Stream<ReleasedFile> samples() throws IOException {
        return Stream.of(
                        ReleasedFile.in("connect-configs"),
                        ReleasedFile.in("0.1.0/connect-configs"),
                        ReleasedFile.in("0.2.0/connect-configs"),
                        ReleasedFile.in("0.3.0/connect-configs"),
                        ReleasedFile.in("0.4.0/connect-configs"),
                        ReleasedFile.in("0.11.0/connect-configs"),
                        ReleasedFile.in("0.12.0/connect-configs"),
                        ReleasedFile.in("0.14.0/connect-configs"),
                        ReleasedFile.in("0.15.0/connect-configs"))
                .flatMap(files -> files)
                .filter(file -> file.toString().endsWith(".json"));
    }

    /** Creates the databases with the names in the samples. */
    @BeforeAll
    void createDatabases() throws Exception {
        for (String name : new String[] {"business", "shop"}) {
            servers.database(PostgresVersion.V18, name)
                    .run(ReleasedFile.of("connect-configs/" + name + ".sql").text());
        }
        servers.database(PostgresVersion.V18, "shop")
                .run(ReleasedFile.of("0.2.0/connect-configs/polling-outbox.sql").text());
        servers.database(PostgresVersion.V18, "business")
                .run(ReleasedFile.of("0.4.0/connect-configs/catalog.sql").text());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void everyReleasedSampleIsStillValid(ReleasedFile sample) throws Exception {
        Map<String, String> config = sample.config();
        config.put("name", sample.json().path("name").asText());

        try (RecordingReceiver receiver = new RecordingReceiver(request -> 200)) {
            receiver.standInForTheServiceOf(config);
            assertThat(servers.worker(WorkerVersion.V3_7).rest().validate(config.get("connector.class"), config))
                    .isEmpty();
        }
    }
}
