package io.effectivelyonce.cli.connect;

import java.lang.module.ModuleDescriptor;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses among the installed versions of a plugin as a worker does: the newest that its {@code plugin.version} allows. */
public final class PluginVersions {

    private static final Pattern RANGE = Pattern.compile("([\\[(])([^,\\])]*),([^,\\])]*)([\\])])");

    private PluginVersions() {}

    /** Returns the newest version that matches {@code plugin.version}, which is empty, one version, or a range such as {@code [1.0,2.0)}. */
    public static Optional<String> choose(Collection<String> versions, String pinned) {
        return versions.stream()
                .filter(version -> allows(pinned.replace(" ", ""), version))
                .max(PluginVersions::compare);
    }

    private static boolean allows(String pinned, String version) {
        Matcher range = RANGE.matcher(pinned);
        if (range.matches()) {
            return (range.group(2).isEmpty()
                            || compare(version, range.group(2))
                                    > (range.group(1).equals("[") ? -1 : 0))
                    && (range.group(3).isEmpty()
                            || compare(version, range.group(3))
                                    < (range.group(4).equals("]") ? 1 : 0));
        }
        return pinned.isEmpty()
                || pinned.equals("latest")
                || pinned.equals(version)
                || pinned.equals("[" + version + "]");
    }

    private static int compare(String one, String other) {
        try {
            return Integer.signum(ModuleDescriptor.Version.parse(one).compareTo(ModuleDescriptor.Version.parse(other)));
        } catch (IllegalArgumentException e) {
            return Integer.signum(one.compareTo(other));
        }
    }
}
