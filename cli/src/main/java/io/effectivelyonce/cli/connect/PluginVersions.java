package io.effectivelyonce.cli.connect;

import java.lang.module.ModuleDescriptor;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Chooses among the installed versions of a plugin as a worker does: the newest that its {@code plugin.version} allows.
 */
public final class PluginVersions {

    private static final Pattern RANGE = Pattern.compile("[\\[(]([^,\\])]*),([^,\\])]*)[\\])]");

    private PluginVersions() {}

    /**
     * Returns the newest version that matches {@code plugin.version}, which is empty, one version, or a range such as
     * {@code [1.0,2.0)}.
     */
    public static Optional<String> choose(Collection<String> versions, String pinned) {
        return versions.stream()
                .filter(version -> allows(pinned.replace(" ", ""), version))
                .max(PluginVersions::compare);
    }

    private static boolean allows(String pinned, String version) {
        Matcher range = RANGE.matcher(pinned);
        if (range.matches()) {
            int toLower = range.group(1).isEmpty() ? 1 : compare(version, range.group(1));
            int toUpper = range.group(2).isEmpty() ? -1 : compare(version, range.group(2));
            return (pinned.startsWith("[") ? toLower >= 0 : toLower > 0)
                    && (pinned.endsWith("]") ? toUpper <= 0 : toUpper < 0);
        }
        return List.of("", "latest", version, "[" + version + "]").contains(pinned);
    }

    private static int compare(String one, String other) {
        try {
            return ModuleDescriptor.Version.parse(one).compareTo(ModuleDescriptor.Version.parse(other));
        } catch (IllegalArgumentException e) {
            return one.compareTo(other);
        }
    }
}
