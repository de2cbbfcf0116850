package io.effectivelyonce.cli.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads a properties file as ISO 8859-1, as Kafka does. It rejects a file that this encoding would garble, because the
 * CLI would otherwise approve option values that a worker never receives.
 */
final class PropertiesFile {
    /** ISO 8859-1 has no text at these bytes, which UTF-16 uses, and Windows-1252 for signs such as the euro's. */
    private static final Pattern NO_TEXT = Pattern.compile("[\\x00\\x80-\\x9F]");

    private PropertiesFile() {}

    static Map<String, String> parse(Path file, byte[] content) {
        Map<String, String> ofKafka = load(file, new String(content, ISO_8859_1));
        try {
            Map<String, String> meant = load(file, TextFile.utf8(content));
            meant.forEach((key, value) -> {
                if (!ofKafka.containsKey(key)) {
                    throw garbled(file, "the name of an option", "save the file without a byte order mark");
                }
                if (!value.equals(ofKafka.get(key))) {
                    throw garbled(file, key, "keep the file in UTF-8");
                }
            });
            return meant;
        } catch (CharacterCodingException e) {
            if (NO_TEXT.matcher(ofKafka.toString()).find()) {
                throw garbled(file, "its text", "save the file as UTF-8, and not as UTF-16 or ANSI");
            }
            return ofKafka;
        }
    }

    private static CommandException garbled(Path file, String part, String fix) {
        return CommandException.usage(
                file + " is rejected, because Kafka reads properties as ISO 8859-1 and would garble " + part + "; "
                        + fix + ", and write each character outside of ASCII as an escape such as \\u00fc");
    }

    private static Map<String, String> load(Path file, String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw CommandException.unreadable(file, e);
        }
        Map<String, String> options = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> options.put(key, properties.getProperty(key)));
        return options;
    }
}
