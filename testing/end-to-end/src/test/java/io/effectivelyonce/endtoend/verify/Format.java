package io.effectivelyonce.endtoend.verify;

import java.util.List;
import java.util.Map;

/** The converters that the manual prints for keys with fields. */
enum Format {
    SAMPLE(Format.JSON, Format.EXACT, true),
    JSON_WITH_SCHEMAS(Format.JSON, Format.JSON, true),
    JSON_WITHOUT_SCHEMAS(Format.JSON, Format.JSON, false),
    EXACT_WITHOUT_SCHEMAS(Format.JSON, Format.EXACT, false),
    AVRO(Format.APICURIO, Format.APICURIO, true);

    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String EXACT = "io.effectivelyonce.sink.json.ExactJsonConverter";
    private static final String APICURIO = "io.apicurio.registry.utils.converter.AvroConverter";

    final String ofSource;
    final String ofSink;
    final boolean hasSchemas;

    Format(String ofSource, String ofSink, boolean hasSchemas) {
        this.ofSource = ofSource;
        this.ofSink = ofSink;
        this.hasSchemas = hasSchemas;
    }

    /** Gives a connector one of this format's two converters for its keys and values. */
    void configure(Map<String, String> config, String converter, String registryUrl) {
        for (String option : List.of("key.converter", "value.converter")) {
            config.put(option, converter);
            config.put(option + ".schemas.enable", Boolean.toString(hasSchemas));
            if (this == AVRO) {
                config.put(option + ".apicurio.registry.url", registryUrl);
                config.put(option + ".apicurio.registry.auto-register", "true");
            }
        }
    }
}
