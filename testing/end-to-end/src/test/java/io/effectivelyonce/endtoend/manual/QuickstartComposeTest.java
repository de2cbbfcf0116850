package io.effectivelyonce.endtoend.manual;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Compares the quickstart's set-up for Docker Compose with docker-compose.yml, and with the page's steps. */
class QuickstartComposeTest {
    private final JsonNode services;
    private final String setUp;
    private final String steps;
    private final Map<String, String> variables;

    QuickstartComposeTest() throws IOException {
        Path root = Checkout.find().root();
        Object compose = new Yaml(new SafeConstructor(new LoaderOptions()))
                .load(Files.readString(root.resolve("docker-compose.yml")));
        services = new ObjectMapper().valueToTree(compose).required("services");
        String page = Files.readString(root.resolve("docs/getting-started/quickstart.md"));
        setUp = section(page, "### With Docker Compose", "\n#");
        steps = section(page, "## Write a payment once", "\n## Next steps");
        variables = matches("([A-Z_]+)=(\\S+)", setUp).collect(toMap(each -> each.group(1), each -> each.group(2)));
    }

    @Test
    void givesTheShellThePublishedPorts() {
        assertThat(variables)
                .containsEntry("CONNECT", "http://localhost:" + publishedPort("connect"))
                .containsEntry("KAFKA", "localhost:" + publishedPort("kafka"))
                .containsEntry("PGHOST", "localhost")
                .containsEntry("PGPORT", publishedPort("postgres"));
        assertThat(environment("kafka", "KAFKA_ADVERTISED_LISTENERS")).contains("://" + variables.get("KAFKA"));
        String elasticsearch = URI.create(variables.get("ELASTICSEARCH_URL")).getAuthority();
        assertThat(setUp).contains("--connect-to " + elasticsearch + ":localhost:" + publishedPort("elasticsearch"));
    }

    @Test
    void givesTheConnectorsTheWorkersAddresses() {
        String postgres = environment("connect", "POSTGRES_HOST") + ":" + environment("connect", "POSTGRES_PORT");

        assertThat(variables)
                .containsEntry("POSTGRES", postgres)
                .containsEntry("ELASTICSEARCH_URL", environment("connect", "ELASTICSEARCH_URL"));
        assertThat(steps).doesNotContain("localhost", "$PGHOST", "$PGPORT");
    }

    /** PostgreSQL's image names its first database after the user. */
    @Test
    void logsInAsTheContainersUser() {
        assertThat(environment("postgres", "POSTGRES_PASSWORD"))
                .isEqualTo("${POSTGRES_PASSWORD:-" + variables.get("PGPASSWORD") + "}");
        assertThat(variables)
                .containsEntry("PGUSER", environment("postgres", "POSTGRES_USER"))
                .containsEntry("PGDATABASE", environment("postgres", "POSTGRES_USER"));
        assertThat(setUp).contains("psql() { docker compose exec -T -e PGUSER -e PGDATABASE postgres psql ");
    }

    @Test
    void startsEveryServer() {
        assertThat(setUp).contains("docker compose up --wait connect\n");
        assertThat(services.requiredAt("/connect/depends_on").fieldNames())
                .toIterable()
                .contains("kafka", "postgres", "elasticsearch");
    }

    @Test
    void definesWhatTheStepsUse() {
        assertThat(matches("\\$\\{?([A-Z_]+)", steps).map(each -> each.group(1)))
                .isNotEmpty()
                .isSubsetOf(variables.keySet());
        assertThat(matches("kafka-[a-z-]+\\.sh", steps).map(MatchResult::group))
                .isNotEmpty()
                .allSatisfy(script -> assertThat(setUp)
                        .contains(script + "() { docker compose exec -T kafka /opt/kafka/bin/" + script));
    }

    @Test
    void runsCliBesideWorker() {
        assertThat(setUp).contains("effectively-once() { docker compose exec -T connect effectively-once \"$@\"; }");
        assertThat(environment("connect", "EFFECTIVELY_ONCE_CONNECT")).isEqualTo(variables.get("CONNECT"));
    }

    private String publishedPort(String service) {
        return services.required(service).requiredAt("/ports/0").asText().split(":", -1)[1];
    }

    private String environment(String service, String name) {
        return services.required(service).required("environment").required(name).asText();
    }

    private static String section(String page, String heading, String end) {
        assertThat(page).contains(heading);
        int from = page.indexOf(heading);
        return page.substring(from, page.indexOf(end, from));
    }

    private static Stream<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}
