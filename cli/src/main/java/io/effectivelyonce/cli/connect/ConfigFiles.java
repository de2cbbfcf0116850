package io.effectivelyonce.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.output.CommandException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the files that the operator names. */
public final class ConfigFiles {
    private ConfigFiles() {}

    public static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }

    public static JsonNode json(Path file) {
        try {
            return new ObjectMapper().readTree(bytes(file));
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }

    public static Map<String, String> properties(Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(bytes(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw CommandException.unreadable(file, e);
        }
        return properties.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, properties::getProperty));
    }

    /** A connector's properties, or its JSON in either form that Connect takes. */
    public static Map<String, String> connector(Path file) {
        Map<String, String> config = file.toString().endsWith(".json") ? options(json(file)) : properties(file);
        if (!config.containsKey("name")) {
            throw new CommandException(
                    file + " has no name; add that of the connector, on which its offsets and claims depend");
        }
        return config;
    }

    static Map<String, String> options(JsonNode connector) {
        Map<String, String> options = new TreeMap<>();
        Stream.of(connector, connector.path("config"))
                .flatMap(JsonNode::propertyStream)
                .filter(member ->
                        member.getValue().isValueNode() && !member.getValue().isNull())
                .forEach(
                        member -> options.put(member.getKey(), member.getValue().asText()));
        return options;
    }

    /** The options that begin with the prefix, without it. */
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
