package io.effectivelyonce.cli.connect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.config.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the configuration and password files that the operator specifies on the command line. */
public final class ConfigFiles {
    public static final int MAX_BYTES = 4 << 20;

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** The members of a request that creates a connector, and of Connect's response to it. */
    private static final Set<String> ENVELOPE = Set.of("name", "config", "initial_state", "tasks", "type");

    private ConfigFiles() {}

    /** Returns the path that an option in such a file names. */
    public static Path path(String option, String value) {
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw new CommandException(option + " is not a valid path (" + e.getReason() + "); correct it");
        }
    }

    public static byte[] bytes(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            byte[] bytes = content.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw CommandException.usage(file + " is larger than the " + (MAX_BYTES >> 20)
                        + " MB that the CLI reads of a file; check that it is the right one");
            }
            return bytes;
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }

    public static String text(Path file) {
        try {
            return TextFile.utf8(bytes(file));
        } catch (CharacterCodingException e) {
            throw CommandException.usage(file + " " + TextFile.NOT_UTF_8);
        }
    }

    /** Returns the password in a file, without the line breaks that editors add at the end. */
    public static String password(Path file) {
        return text(file).replaceFirst("\\R+$", "");
    }

    public static JsonNode json(Path file) {
        try {
            return JSON.readTree(bytes(file));
        } catch (IOException e) {
            throw positionIn(e)
                    .map(position -> new CommandException(
                            file + " can't be read: " + position + "; correct it there, or save the file as UTF-8"))
                    .orElseGet(() -> CommandException.unreadable(file, e));
        }
    }

    /**
     * Returns the line and column at which a JSON parser has failed. The parser's own message is left out, because it
     * quotes the text.
     */
    public static Optional<String> positionIn(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .flatMap(cause -> cause instanceof JsonProcessingException json
                        ? Stream.ofNullable(json.getLocation())
                        : Stream.empty())
                .findFirst()
                .map(at -> "no valid JSON at line " + at.getLineNr() + ", column " + at.getColumnNr());
    }

    /** Reads the properties of a worker or a connector, and refuses those that a worker would garble. */
    public static Map<String, String> properties(Path file) {
        return PropertiesFile.parse(file, bytes(file));
    }

    /** Reads the operator's own properties. No worker reads them, so a byte order mark does no harm. */
    public static Map<String, String> commandConfig(Path file) {
        return PropertiesFile.parse(file, TextFile.withoutByteOrderMarks(bytes(file)));
    }

    /**
     * Reads a connector's options from a properties file, or from JSON with or without the enclosing member
     * {@code config}.
     */
    public static Map<String, String> connector(Path file) {
        Map<String, String> config = file.toString().matches("(?is).*\\.json") ? jsonConnector(file) : properties(file);
        if (!config.containsKey("name")) {
            throw new CommandException(
                    file + " has no name; add the connector's name, on which its offsets and stored event IDs depend");
        }
        return config;
    }

    private static Map<String, String> jsonConnector(Path file) {
        JsonNode root = json(file);
        if (countOfConfigs(file) > 1) {
            throw new CommandException(file + " has config more than once; merge them, or remove all but one");
        }
        if (!root.path("config").isObject()) {
            return root.isObject() ? optionsAt(file, root, "") : Map.of();
        }
        root.forEachEntry((member, value) -> {
            if (!ENVELOPE.contains(member)) {
                throw new CommandException(file + " has " + member + " outside config, where Connect reads no option;"
                        + " move it into config, or remove it");
            }
        });
        Map<String, String> options = optionsAt(file, root, "/config");
        if (root.hasNonNull("name")) {
            String name = root.get("name").asText();
            if (!options.computeIfAbsent("name", absent -> name).equals(name)) {
                throw new CommandException(file + " has one name outside config and another inside; remove one");
            }
        }
        return options;
    }

    /** Counts the top-level members named {@code config}, of which a tree keeps only the last. */
    private static int countOfConfigs(Path file) {
        try (JsonParser parser = JSON.createParser(bytes(file))) {
            int count = 0;
            parser.nextToken();
            for (String member = parser.nextFieldName(); member != null; member = parser.nextFieldName()) {
                count += member.equals("config") ? 1 : 0;
                parser.nextToken();
                parser.skipChildren();
            }
            return count;
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }

    /** Binds the text of the file as Connect does, because a tree would turn a number such as 1.10 into 1.1. */
    private static Map<String, String> optionsAt(Path file, JsonNode root, String pointer) {
        root.at(pointer).forEachEntry((option, value) -> {
            if (value.isContainerNode() || value.isNull()) {
                throw new CommandException(file + " sets " + option + " to a JSON " + Texts.word(value.getNodeType())
                        + ", which Connect rejects; write a string, with commas between the items of a list");
            }
        });
        try {
            ObjectReader reader = new ObjectMapper().readerFor(new TypeReference<TreeMap<String, String>>() {});
            return (pointer.isEmpty() ? reader : reader.at(pointer)).readValue(bytes(file));
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }

    /** Returns the options of a configuration that Connect has stored. */
    public static Map<String, String> options(JsonNode config) {
        Map<String, String> options = new TreeMap<>();
        config.propertyStream()
                .filter(member ->
                        member.getValue().isValueNode() && !member.getValue().isNull())
                .forEach(
                        member -> options.put(member.getKey(), member.getValue().asText()));
        return options;
    }

    /** Returns the options whose names begin with the prefix, with the prefix removed from their names. */
    public static Map<String, String> under(String prefix, Map<String, String> options) {
        Map<String, String> found = new HashMap<>();
        options.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }
}
