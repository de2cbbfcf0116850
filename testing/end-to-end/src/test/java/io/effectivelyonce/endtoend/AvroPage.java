package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of docs/guides/avro.md, with the address of a test's registry. */
final class AvroPage {
    private static final String URL = "value.converter.apicurio.registry.url";

    private AvroPage() {}

    static Map<String, String> onTheSource(Map<String, String> config, String registry) throws IOException {
        return with("On the source", config, registry);
    }

    static Map<String, String> onASink(Map<String, String> config, String registry) throws IOException {
        return with("On the sinks", config, registry);
    }

    /** Adds the first JSON block below the heading to a configuration. */
    static Map<String, String> with(String heading, Map<String, String> config, String registry) throws IOException {
        Matcher block = Pattern.compile("## " + heading + "\\n.*?```json\\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Checkout.find().root().resolve("docs/guides/avro.md")));
        assertThat(block.find())
                .as("docs/guides/avro.md has a JSON block below '%s'", heading)
                .isTrue();
        config.putAll(new ObjectMapper().readValue(block.group(1), new TypeReference<Map<String, String>>() {}));
        assertThat(config).containsKey(URL);
        config.replaceAll((option, value) -> option.endsWith(".apicurio.registry.url") ? registry : value);
        return config;
    }
}
