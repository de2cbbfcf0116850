package io.effectivelyonce.core;

import java.util.Objects;

/** The version of a plugin, from the manifest of its jar. */
public final class PluginVersion {
    private PluginVersion() {}

    public static String of(Class<?> plugin) {
        return Objects.requireNonNullElse(plugin.getPackage().getImplementationVersion(), "unpackaged");
    }
}
