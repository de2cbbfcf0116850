package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts of connect-configs as users and docker-compose do. A test is skipped if its programs aren't
 * installed.
 */
@ExtendWith(SharedPipeline.class)
class ScriptsIT {
    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;

    @TempDir
    private Path folder;

    ScriptsIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @Test
    void bothDatabasesAreCreatedWithTheirTables() throws Exception {
        Prerequisites.require(isInstalled("psql"), "psql is not installed");
        try (LocalStack stack =
                LocalStack.in(folder.resolve("stack")).postgres().start()) {
            PostgresServer server = stack.postgres();
            run(
                    Map.of(
                            "PGHOST", server.host(),
                            "PGPORT", Integer.toString(server.port()),
                            "PGUSER", server.user(),
                            "PGPASSWORD", server.password()),
                    "sh",
                    checkout.configs().resolve("sql/create.sh").toString());

            assertThat(hasTable(server.database("shop"), "outbox")).isTrue();
            assertThat(hasTable(server.database("business"), "processed_events"))
                    .isTrue();
        }
    }

    @Test
    void theStackCommandRunsWithoutMavenAfterTheBuild() throws Exception {
        assertThat(run(Map.of(), checkout.root().resolve("bin/stack").toString(), "--help"))
                .first()
                .asString()
                .contains("stack [-h] (up | down | status | env)");
    }

    @Test
    void everyConnectorIsRegisteredOnceAndTheEmailSinkOnlyIfItIsNamed() throws Exception {
        Prerequisites.require(isInstalled("curl"), "curl is not installed");
        String[] register = {
            "sh",
            checkout.configs().resolve("register.sh").toString(),
            pipeline.stack().connect().url()
        };
        // other tests use the same pipeline, and may have registered some of them
        deleteConnectors();
        try {
            assertThat(run(Map.of(), register)).isEqualTo(oneLineEach("created"));
            assertThat(run(Map.of(), register)).isEqualTo(oneLineEach("there already"));

            String[] emails = Arrays.copyOf(register, register.length + 1);
            emails[register.length] = Connector.SINK_EMAILS.title();
            assertThat(run(Map.of(), emails)).containsExactly("sink-emails: created");
        } finally {
            deleteConnectors();
        }
    }

    private void deleteConnectors() {
        for (Connector connector : Connector.SHIPPED) {
            pipeline.rest().delete(connector.title());
        }
    }

    private static List<String> oneLineEach(String how) {
        return Connector.SHIPPED.stream()
                .filter(connector -> connector != Connector.SINK_EMAILS && connector != Connector.SINK_SMTP)
                .map(connector -> connector.title() + ": " + how)
                .toList();
    }

    /**
     * Whether a table exists. This also shows that the script has created its database, because {@code Database} would
     * create a missing one without tables.
     */
    private static boolean hasTable(Database database, String table) throws SQLException {
        return database.rows("select to_regclass('" + table + "') is not null").equals(List.of("t"));
    }

    private boolean isInstalled(String program) throws InterruptedException {
        try {
            run(Map.of(), program, "--version");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private List<String> run(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        ProgramOutput output = ProgramOutput.of(builder, Duration.ofMinutes(5));
        assertThat(output.code()).as(output.text()).isZero();
        return output.text().lines().toList();
    }
}
