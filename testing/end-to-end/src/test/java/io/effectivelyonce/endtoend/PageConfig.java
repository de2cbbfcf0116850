package io.effectivelyonce.endtoend;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connector's configuration from a page of the manual. */
record PageConfig(String name, Map<String, String> options) {
    private static final Pattern BLOCK = Pattern.compile("```json\n(.*?)```", Pattern.DOTALL);
    private static final Pattern OUTPUT = Pattern.compile("```text\n(.*?)```", Pattern.DOTALL);

    /** All complete configurations of a page, in their order. */
    static List<PageConfig> of(String page) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<PageConfig> configs = new ArrayList<>();
        Matcher block = BLOCK.matcher(text(page));
        while (block.find()) {
            JsonNode document;
            try {
                document = json.readTree(block.group(1));
            } catch (JsonProcessingException e) {
                // the block contains only some options without braces
                continue;
            }
            if (document.has("config")) {
                configs.add(new PageConfig(
                        document.path("name").asText(),
                        json.convertValue(
                                document.path("config"), new TypeReference<LinkedHashMap<String, String>>() {})));
            }
        }
        return configs;
    }

    static String text(String page) throws IOException {
        return Files.readString(Checkout.find().root().resolve("docs").resolve(page));
    }

    /** The code blocks of a page in this language, in their order. */
    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(text(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The first output that a page shows. */
    static String output(String page) throws IOException {
        return OUTPUT.matcher(text(page)).results().findFirst().orElseThrow().group(1);
    }

    /** The rows of a table as psql or MySQL's client prints it, each with spaces between its values. */
    static List<String> rows(String printed) {
        return printed.lines()
                .filter(line -> line.contains("|"))
                .skip(1)
                .map(line -> line.replaceAll("[ |]+", " ").strip())
                .toList();
    }

    /** The same configuration with the addresses of the test's servers. */
    PageConfig at(String url, Pipeline pipeline) {
        PostgresServer postgres = pipeline.stack().postgres();
        Map<String, String> local = new LinkedHashMap<>(options);
        local.replace("connection.url", url);
        local.replace("connection.user", postgres.user());
        local.replace("connection.password", postgres.password());
        local.replace("database.hostname", postgres.host());
        local.replace("database.port", Integer.toString(postgres.port()));
        local.replace("database.user", postgres.user());
        local.replace("database.password", postgres.password());
        return new PageConfig(name, local);
    }
}
