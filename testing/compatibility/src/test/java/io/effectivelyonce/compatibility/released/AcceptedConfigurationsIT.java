package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.localstack.connect.SampleConverters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Connector;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the sinks still accept configurations with keys that aren't their options. Most of these keys belong to
 * other vendors' sinks.
 */
class AcceptedConfigurationsIT {
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"OUTBOX", "SOURCE"})
    void everyConfigurationThatTheReleasedSinkAcceptedIsStillAccepted(Plugin plugin) throws Exception {
        List<String> refusals = new ArrayList<>();
        Connector connector = (Connector) plugin.instance();
        for (JsonNode accepted :
                ReleaseRecord.file("accepted/" + plugin + ".json").json()) {
            for (ConfigValue value : connector
                    .validate(SampleConverters.addedTo(config(accepted)))
                    .configValues()) {
                value.errorMessages()
                        .forEach(error -> refusals.add(accepted.path("what").asText() + ": " + error));
            }
        }

        assertThat(refusals).isEmpty();
    }

    private static Map<String, String> config(JsonNode accepted) {
        return new ObjectMapper().convertValue(accepted.path("config"), new TypeReference<>() {});
    }
}
