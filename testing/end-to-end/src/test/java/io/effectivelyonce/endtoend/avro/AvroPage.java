package io.effectivelyonce.endtoend.avro;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.support.PageConfig;
import java.io.IOException;
import java.net.URL;
import java.util.Map;

/** The settings of docs/recipes/schema-registries.md, with the address of a test's registry. */
final class AvroPage {
    private static final String URL = "value.converter.apicurio.registry.url";

    private AvroPage() {}

    static Map<String, String> onTheSource(Map<String, String> config, String registry) throws IOException {
        return with("Publish a JSON outbox as Avro", config, registry);
    }

    static Map<String, String> onASink(Map<String, String> config, String registry) throws IOException {
        return with("Apicurio Registry", config, registry);
    }

    /** Adds the first JSON block below the heading to a configuration. */
    static Map<String, String> with(String heading, Map<String, String> config, String registry) throws IOException {
        String block = PageConfig.blocks("recipes/schema-registries.md#" + heading, "json")
                .get(0);
        config.putAll(new ObjectMapper().readValue(block, new TypeReference<Map<String, String>>() {}));
        return at(registry, config);
    }

    private static Map<String, String> at(String registry, Map<String, String> config) {
        assertThat(config).containsKey(URL);
        config.replaceAll((option, value) -> option.endsWith(".apicurio.registry.url") ? registry : value);
        return config;
    }
}
