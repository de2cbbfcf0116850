package io.effectivelyonce.debezium;

import java.io.IOException;
import java.security.CodeSource;
import java.util.Objects;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;
import org.slf4j.LoggerFactory;

/**
 * Logs the same startup line as the other plugins. This jar is installed on its own, so it can't use their shared code.
 */
final class JarVersion {
    private static final String UNKNOWN = "unknown";

    private JarVersion() {}

    static void logStart(Class<?> plugin) {
        String version = Objects.requireNonNullElse(plugin.getPackage().getImplementationVersion(), "unpackaged");
        LoggerFactory.getLogger(plugin)
                .info("Starting {} {}, commit {}", plugin.getSimpleName(), version, commitOf(plugin));
    }

    private static String commitOf(Class<?> plugin) {
        CodeSource source = plugin.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return UNKNOWN;
        }
        try (JarInputStream jar = new JarInputStream(source.getLocation().openStream(), false)) {
            Manifest manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
            return Objects.requireNonNullElse(manifest.getMainAttributes().getValue("Implementation-Build"), UNKNOWN);
        } catch (IOException e) {
            // A line of the log must not keep the plugin from starting.
            return UNKNOWN;
        }
    }
}
