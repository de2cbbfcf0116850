package io.effectivelyonce.source;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.sink.config.ManualPage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the manual's recipes for polling an existing outbox, so that the tests run them unchanged. */
final class PollingGuide {
    private static final String EXAMPLE = "../examples/existing-outbox/README.md";

    private PollingGuide() {}

    /** Returns the statements that create the guide's existing outbox. */
    static String table() throws IOException {
        return existingOutbox("create table");
    }

    /** Returns the first code block in this language of a library's recipe. */
    static String recipe(String library, String language) throws IOException {
        return ManualPage.blocks(EXAMPLE, library, language).get(0);
    }

    /** Returns the first here-document with this beginning in the commands for an existing outbox. */
    private static String existingOutbox(String beginning) throws IOException {
        String section = ManualPage.section(EXAMPLE, "Prepare the takeover");
        int start = section.indexOf("\n" + beginning);
        return section.substring(start, section.indexOf("\nEND\n", start));
    }

    /**
     * Returns the options of the guide's connector for an existing outbox, without its connection. The caller may
     * change them.
     */
    static Map<String, String> connector() throws IOException {
        Map<String, String> options = new LinkedHashMap<>();
        new ObjectMapper()
                .readTree(existingOutbox("{"))
                .path("config")
                .properties()
                .forEach(
                        option -> options.put(option.getKey(), option.getValue().asText()));
        options.keySet().removeIf(key -> key.startsWith("connection."));
        return options;
    }

    /** Keys and values in turn. */
    static String[] inTurn(Map<String, String> options) {
        return options.entrySet().stream()
                .flatMap(option -> Stream.of(option.getKey(), option.getValue()))
                .toArray(String[]::new);
    }
}
