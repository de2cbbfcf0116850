package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.maven.artifact.versioning.DefaultArtifactVersion;
import org.apache.maven.artifact.versioning.InvalidVersionSpecificationException;
import org.apache.maven.artifact.versioning.VersionRange;

/**
 * Chooses among the installed versions of a plugin as a worker does: it selects the newest version that
 * {@code plugin.version} allows.
 */
public final class PluginVersions {
    private PluginVersions() {}

    /**
     * Returns the newest version that matches {@code plugin.version}, which is empty, one version, or a range such as
     * {@code [1.0,2.0)}.
     */
    public static Optional<String> choose(Collection<String> versions, String pinned) {
        return versions.stream()
                .filter(allowedBy(pinned.strip()))
                .max(Comparator.comparing(DefaultArtifactVersion::new));
    }

    private static Predicate<String> allowedBy(String pinned) {
        if (pinned.isEmpty() || pinned.equals("latest")) {
            return version -> true;
        }
        // Maven takes a version without brackets for a recommendation, whereas a worker requires that version.
        String spec = pinned.startsWith("[") || pinned.startsWith("(") ? pinned : "[" + pinned + "]";
        try {
            VersionRange range = VersionRange.createFromVersionSpec(spec);
            return version -> range.containsVersion(new DefaultArtifactVersion(version));
        } catch (InvalidVersionSpecificationException e) {
            throw CommandException.refused(
                    "plugin.version is " + pinned + "; write one version, or a range such as [1.0,2.0)");
        }
    }
}
