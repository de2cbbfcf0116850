package io.effectivelyonce.endtoend.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Validates configurations of other connectors in which only the class name was changed. Each option either works
 * unchanged or is refused with a message that names the choices. With one of these choices, the configuration is valid.
 */
@ExtendWith(SharedPipeline.class)
class PastedConfigsIT {
    private final ObjectMapper json = new ObjectMapper();

    @ParameterizedTest
    @ValueSource(strings = {"debezium-jdbc", "confluent-jdbc", "aiven-jdbc", "confluent-elasticsearch", "event-router"})
    void optionsThatNeedADecisionAreRefusedWithTheChoices(String name, Pipeline pipeline) throws IOException {
        JsonNode document;
        try (InputStream file = PastedConfigsIT.class.getResourceAsStream("/pasted/" + name + ".json")) {
            document = json.readTree(file);
        }
        Map<String, String> config = strings(document.path("pasted"));
        config.put("name", "pasted-" + name);
        config.put("connector.class", document.path("class").asText());
        Map<String, String> expected = strings(document.path("refused"));

        Map<String, List<String>> refused = pipeline.rest().validate(config.get("connector.class"), config);

        assertThat(refused).containsOnlyKeys(expected.keySet());
        expected.forEach((key, choice) ->
                assertThat(String.join(" ", refused.get(key))).as(key).contains(choice));

        config.keySet().removeAll(expected.keySet());
        config.putAll(strings(document.path("instead")));
        assertThat(pipeline.rest().validate(config.get("connector.class"), config))
                .isEmpty();
    }

    private Map<String, String> strings(JsonNode object) {
        return json.convertValue(object, new TypeReference<TreeMap<String, String>>() {});
    }
}
