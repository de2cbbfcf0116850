package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Accepts a JSON object, the name of a file that contains one, or an empty value. */
final class JsonOptionValidator implements ConfigDef.Validator {

    @Override
    public void ensureValid(String name, Object value) {
        read(name, (String) value);
    }

    static Map<String, Object> read(String name, String value) {
        if (value == null || value.isBlank()) {
            return Map.of();
        }
        boolean inline = value.trim().startsWith("{");
        try {
            return inline ? JsonObjects.object(value) : JsonObjects.object(Files.readAllBytes(Path.of(value.trim())));
        } catch (IOException | InvalidPathException e) {
            throw new ConfigException(name
                    + (inline
                            ? " is not a valid JSON object"
                            : " isn't the path of a readable file with a JSON object in UTF-8; put the file on every"
                                    + " worker, or set the option to the JSON itself"));
        }
    }

    @Override
    public String toString() {
        return "a JSON object, or the path of a file with one";
    }
}
