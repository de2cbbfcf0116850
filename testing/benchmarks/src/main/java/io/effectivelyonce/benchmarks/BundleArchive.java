package io.effectivelyonce.benchmarks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The archive with all plugins that the build has created. */
public final class BundleArchive {
    private BundleArchive() {}

    /**
     * Finds the archive in a checkout.
     *
     * @throws IllegalStateException if there is none
     */
    public static Path in(Path root) {
        try (DirectoryStream<Path> archives =
                Files.newDirectoryStream(root.resolve("bundle").resolve("target"), "effectively-once-*.zip")) {
            return archives.iterator().next();
        } catch (IOException e) {
            throw new IllegalStateException("The plugins are not built; run mvn package first", e);
        }
    }
}
