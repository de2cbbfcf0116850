package io.effectivelyonce.compatibility.released;

import io.effectivelyonce.compatibility.LoadedPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Loads a plugin from its archive for the tests of one class. */
final class PluginExtension implements BeforeAllCallback, AfterAllCallback {
    private final Plugin plugin;
    private LoadedPlugin loaded;

    PluginExtension(Plugin plugin) {
        this.plugin = plugin;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        Path target = Path.of(System.getProperty("project.root"), "testing/compatibility/target");
        loaded = LoadedPlugin.callable(plugin.archive(), Files.createTempDirectory(target, "plugin-"));
    }

    PackagedSink sink() {
        return new PackagedSink(() -> loaded.instance(plugin.type()));
    }

    SourceConnector source() throws ReflectiveOperationException {
        return (SourceConnector) loaded.instance(plugin.type());
    }

    Converter exactJsonConverter() throws ReflectiveOperationException {
        Converter converter = (Converter) loaded.instance("io.effectivelyonce.sink.json.ExactJsonConverter");
        converter.configure(Map.of("schemas.enable", "false"), false);
        return converter;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        loaded.close();
    }
}
