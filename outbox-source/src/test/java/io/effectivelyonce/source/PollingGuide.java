package io.effectivelyonce.source;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The recipes of the guide, as they stand on the page. */
final class PollingGuide {
    private PollingGuide() {}

    /** The first block of code in this language after the heading. */
    static String block(String heading, String language) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs/guides/polling-outbox.md"));
        String fence = "```" + language + "\n";
        int start = page.indexOf(fence, page.indexOf("# " + heading + "\n")) + fence.length();
        return page.substring(start, page.indexOf("```", start));
    }

    /** The options of the guide's first connector, without its connection. The caller may change them. */
    static Map<String, String> connector() throws IOException {
        Map<String, String> options = new LinkedHashMap<>();
        new ObjectMapper()
                .readTree(block("The table that you have", "json"))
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
