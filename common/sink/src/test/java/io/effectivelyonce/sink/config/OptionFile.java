package io.effectivelyonce.sink.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/**
 * A committed file of the reference that is generated from a plugin's option definitions. A test of each plugin
 * compares the two.
 */
abstract class OptionFile {
    private final String plugin;
    private final String extension;
    private final String text;

    /** {@code plugin} is the name of the file. */
    OptionFile(String plugin, String extension, String text) {
        this.plugin = plugin;
        this.extension = extension;
        this.text = text;
    }

    /** The expected text of the file. */
    public final String text() {
        return text;
    }

    /** The text of the committed file; {@code -Ddocs.write} writes the file first. */
    public final String written() throws IOException {
        Path file = file(plugin + extension);
        if (System.getProperty("docs.write") != null) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        return Files.readString(file);
    }

    /** What to do if the two differ. */
    public final String fix() {
        return "write it with ./mvnw -Dtest='*ReferencePageTest' -Ddocs.write test";
    }

    static Path file(String name) {
        return Path.of(System.getProperty("project.root"), "docs", "reference", name);
    }

    /** The options group by group, as a form shows them. */
    static List<ConfigKey> inOrder(ConfigDef options) {
        return options.names().stream()
                .map(options.configKeys()::get)
                .sorted(Comparator.comparingInt(
                                (ConfigKey key) -> options.groups().indexOf(key.group))
                        .thenComparingInt(key -> key.orderInGroup))
                .toList();
    }
}
