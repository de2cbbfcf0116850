package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URL;
import java.util.Map;

/** The settings of docs/recipes/avro.md, with the address of a test's registry. */
final class AvroPage {
    private static final String URL = "value.converter.apicurio.registry.url";

    private AvroPage() {}

    static Map<String, String> onTheSource(Map<String, String> config, String registry) throws IOException {
        return with("Configure the source", config, registry);
    }

    static Map<String, String> onASink(Map<String, String> config, String registry) throws IOException {
        return with("Configure the sinks", config, registry);
    }

    /** Adds the first JSON block below the heading to a configuration. */
    static Map<String, String> with(String heading, Map<String, String> config, String registry) throws IOException {
        String block = PageConfig.blocks("recipes/avro.md#" + heading, "json").get(0);
        config.putAll(new ObjectMapper().readValue(block, new TypeReference<Map<String, String>>() {}));
        assertThat(config).containsKey(URL);
        config.replaceAll((option, value) -> option.endsWith(".apicurio.registry.url") ? registry : value);
        return config;
    }
}
