package io.effectivelyonce.endtoend.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A connector's configuration from a page of the manual. Wherever a method takes a page, {@code page.md#Heading} limits
 * it to the section with that heading.
 */
public record PageConfig(String name, Map<String, String> options) {
    private static final Pattern BLOCK = Pattern.compile("```(json|diff|sh)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<'?END'?\n(.*?\n)END\n", Pattern.DOTALL);

    /** Returns all complete configurations of a page, in their order. A diff gives the old and then the new one. */
    public static List<PageConfig> of(String page) throws IOException {
        return in(text(page));
    }

    /** Returns the old and then the new configuration of a sample in {@code connect-configs/migration}. */
    public static List<PageConfig> ofMigration(String sample) throws IOException {
        return in("```diff\n" + Checkout.find().text("migration/" + sample + ".diff") + "```");
    }

    /** Returns the configurations in the text of a page. */
    public static List<PageConfig> in(String markdown) {
        List<PageConfig> configs = new ArrayList<>();
        Matcher block = BLOCK.matcher(markdown);
        while (block.find()) {
            if (block.group(1).equals("diff") && block.group(2).contains("connector.class")) {
                configs.add(parse(withoutLines("+", block.group(2))).orElseThrow());
                configs.add(parse(withoutLines("-", block.group(2))).orElseThrow());
            } else if (block.group(1).equals("sh")) {
                hereDocumentsIn(block.group(2)).forEach(text -> parse(text).ifPresent(configs::add));
            } else {
                parse(block.group(2)).ifPresent(configs::add);
            }
        }
        return configs;
    }

    private static String withoutLines(String sign, String diff) {
        return diff.lines()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
    }

    private static Optional<PageConfig> parse(String block) {
        ObjectMapper json = new ObjectMapper();
        JsonNode document;
        try {
            document = json.readTree(block);
        } catch (JsonProcessingException e) {
            // The block contains only some options, without braces.
            return Optional.empty();
        }
        if (!document.has("config")) {
            return Optional.empty();
        }
        return Optional.of(new PageConfig(
                document.path("name").asText(),
                json.convertValue(document.path("config"), new TypeReference<LinkedHashMap<String, String>>() {})));
    }

    public static String text(String page) throws IOException {
        String[] pathAndHeading = page.split("#", 2);
        String text = Files.readString(Checkout.find().root().resolve("docs").resolve(pathAndHeading[0]));
        if (pathAndHeading.length == 1) {
            return text;
        }
        Matcher start = Pattern.compile("(?m)^(##+) " + Pattern.quote(pathAndHeading[1]) + "$")
                .matcher(text);
        if (!start.find()) {
            throw new IllegalArgumentException("The manual has no section " + page);
        }
        return text.substring(start.end()).split("(?m)^#{2," + start.group(1).length() + "} ", 2)[0];
    }

    /** The code blocks of a page in this language, in their order. */
    public static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(text(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The here-documents in the commands of a page, in their order. */
    public static List<String> hereDocuments(String page) throws IOException {
        return hereDocumentsIn(text(page));
    }

    private static List<String> hereDocumentsIn(String commands) {
        return HERE_DOCUMENT
                .matcher(commands)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** The same configuration with the addresses of the test's servers. */
    public PageConfig at(String url, Pipeline pipeline) {
        PostgresServer postgres = pipeline.stack().postgres();
        Map<String, String> local = new LinkedHashMap<>(options);
        local.put("connection.url", url);
        local.replace("connection.user", postgres.user());
        local.replace("connection.password", postgres.password());
        return new PageConfig(name, local);
    }
}
