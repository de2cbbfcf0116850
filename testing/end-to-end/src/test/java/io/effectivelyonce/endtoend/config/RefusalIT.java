package io.effectivelyonce.endtoend.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.RestFailedException;
import io.effectivelyonce.localstack.mail.Mailpit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests that the REST API refuses an invalid configuration with an error for the wrong option. */
@ExtendWith(SharedPipeline.class)
class RefusalIT {
    private final Checkout checkout = Checkout.find();

    @ParameterizedTest
    @FieldSource("io.effectivelyonce.endtoend.environment.Connector#SHIPPED")
    void everySampleIsValid(Connector connector, Pipeline pipeline) throws IOException {
        Prerequisites.require(connector != Connector.SINK_SMTP || Mailpit.isAvailable(), Mailpit.MISSING);

        Map<String, String> config = config(connector);
        if (connector == Connector.SINK_SMTP) {
            // The stack's mail server offers no TLS, so the sample as it is must not send to it.
            assertThat(problem(pipeline, config, "smtp.security")).contains("doesn't offer STARTTLS");
            config.put("smtp.security", "none");
        }

        assertThat(problems(pipeline, config)).isEmpty();
    }

    @Test
    void theJdbcSinkRefusesAMisspelledKeyAndNamesTheRightOne(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_BUSINESS);
        config.put("dedupe.consmer", "business");

        assertThat(problem(pipeline, config, "dedupe.consmer")).contains("dedupe.consumer");
    }

    @Test
    void validatesOptionsOfEachStatement(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_BUSINESS);
        Map<String, JsonNode> definitions =
                pipeline.rest().definitions(config.get("connector.class"), new HashMap<>(config));
        for (String statement : List.of("invoice", "reserve")) {
            for (String option :
                    List.of("sql", "when.from", "when.in", "for.each", "may.be.missing", "rows", "order.by")) {
                String key = "statements." + statement + "." + option;
                assertThat(definitions).containsKey(key);
                assertThat(definitions.get(key).path("documentation").asText())
                        .as(key)
                        .isNotBlank();
                assertThat(definitions.get(key).path("group").asText()).contains(statement);
            }
        }

        config.put("statements.invoice.sqk", "select 1");

        assertThat(problem(pipeline, config, "statements.invoice.sqk")).contains("statements.invoice.sql");
    }

    @Test
    void theJdbcSinkRefusesAStatementOnATableThatIsNotThere(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_BUSINESS);
        config.put("statements.invoice.sql", "insert into no_such_table (order_id) values (:orderId)");

        assertThat(problem(pipeline, config, "statements.invoice.sql")).contains("no_such_table");
    }

    @Test
    void theJdbcSinkRefusesASelectorThatPointsNowhere(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_BUSINESS);
        config.put("event.id.from", "headr.id");

        assertThat(problem(pipeline, config, "event.id.from")).contains("headr");
    }

    @Test
    void refusesToGuessVersion(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_PRODUCTS);
        config.remove("version.from");

        assertThat(problem(pipeline, config, "version.from")).contains("header.version", "external.version.header");
    }

    @Test
    void theElasticsearchSinkRefusesAMisspelledKeyAndNamesTheRightOne(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_PRODUCTS);
        config.put("index.name.formt", "products");

        assertThat(problem(pipeline, config, "index.name.formt")).contains("index.name.format");
    }

    @Test
    void theRouterRefusesATopicWithAGroupThatItsExpressionDoesNotHave(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SOURCE_OUTBOX);
        config.put("transforms.outbox.route.topic.replacement", "events.${nobody}");

        assertThat(problem(pipeline, config, "transforms.outbox.route.topic.replacement"))
                .contains("nobody");
    }

    @Test
    void theRouterRefusesAPolicyThatItDoesNotKnow(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SOURCE_OUTBOX);
        config.put("transforms.outbox.behavior.on.invalid.row", "maybe");

        assertThat(problem(pipeline, config, "transforms.outbox.behavior.on.invalid.row"))
                .contains("quarantine");
    }

    @Test
    void aSinkThatIsRefusedIsNotCreated(Pipeline pipeline) throws IOException {
        Map<String, String> config = config(Connector.SINK_PRODUCTS);
        config.remove("version.from");

        assertThatThrownBy(() -> pipeline.rest().put("refused", config))
                .isInstanceOfSatisfying(
                        RestFailedException.class, e -> assertThat(e.status()).isEqualTo(400))
                .hasMessageContaining("header.version");
        assertThat(pipeline.rest().connectors()).doesNotContain("refused");
    }

    private Map<String, String> config(Connector connector) throws IOException {
        Map<String, String> config = checkout.config(connector);
        // Other tests of the shared pipeline have stored the sinks' names.
        if (config.containsKey("dedupe.consumer") || config.containsKey("delivery.consumer")) {
            config.put("previous.name", connector.title());
        }
        return config;
    }

    private static String problem(Pipeline pipeline, Map<String, String> config, String key) {
        Map<String, List<String>> problems = problems(pipeline, config);
        assertThat(problems).containsOnlyKeys(key);
        return String.join(" ", problems.get(key));
    }

    private static Map<String, List<String>> problems(Pipeline pipeline, Map<String, String> config) {
        config.put("name", "asked");
        return pipeline.rest().validate(config.get("connector.class"), config);
    }
}
