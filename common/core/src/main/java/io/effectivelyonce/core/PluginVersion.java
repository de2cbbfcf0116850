package io.effectivelyonce.core;

import java.io.IOException;
import java.security.CodeSource;
import java.util.Objects;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;
import org.slf4j.LoggerFactory;

/** The version and the commit of a plugin, from the manifest of its jar. */
public final class PluginVersion {
    private static final String UNKNOWN = "unknown";

    private PluginVersion() {}

    /** The version doesn't name the commit, because users pin it in their configurations. */
    public static String of(Class<?> plugin) {
        return Objects.requireNonNullElse(plugin.getPackage().getImplementationVersion(), "unpackaged");
    }

    /** Logs which build is starting, because many commits share a version. */
    public static void logStart(Class<?> plugin) {
        LoggerFactory.getLogger(plugin)
                .info("Starting {} {}, commit {}", plugin.getSimpleName(), of(plugin), commitOf(plugin));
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
