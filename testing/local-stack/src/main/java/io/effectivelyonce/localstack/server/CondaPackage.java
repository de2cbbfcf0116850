package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A program from conda-forge in a certain version. {@code micromamba} installs it once in the build's output. */
public final class CondaPackage {
    private static final String MICROMAMBA = "micromamba";

    /** Long enough for slow networks, because the first package requires the channel's index of about 50 MB. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final String spec;
    private final Path all;
    private final Path folder;

    /** A package, which need not be installed yet. */
    public CondaPackage(BuildLayout layout, String name, String version) {
        this.spec = name + "=" + version;
        this.all = layout.programs("conda");
        // The files contain the path that they are installed for. If the checkout is moved, they are installed again.
        this.folder = all.resolve(
                name + "-" + version + "-" + Integer.toHexString(all.toString().hashCode()));
    }

    /** A package for this checkout, which need not be installed yet. */
    public static CondaPackage named(String name, String version) {
        return new CondaPackage(BuildLayout.find(), name, version);
    }

    /** Whether the package is installed or can be installed. */
    public boolean isAvailable() {
        return Files.isDirectory(folder) || isOnPath(MICROMAMBA);
    }

    private static boolean isOnPath(String program) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.of(path.split(":", -1)).anyMatch(each -> Files.isExecutable(Path.of(each, program)));
    }

    /**
     * The folder with the package and its dependencies, which is installed at the first call and reused by all runs.
     */
    public Path folder() throws IOException {
        Files.createDirectories(all);
        return SharedFolderCache.folder(folder, this::install);
    }

    private void install(Path draft) throws IOException {
        List<String> command = List.of(
                MICROMAMBA,
                "create",
                "--yes",
                "--quiet",
                "--prefix=" + draft,
                "--relocate-prefix=" + folder,
                "--override-channels",
                "--channel=conda-forge",
                spec);
        ServerProcess.run(command, environment(), draft, all.resolve(folder.getFileName() + ".log"), LIMIT);
    }

    /** Keeps downloaded packages for other versions that need them, and replaces a home folder that isn't writable. */
    private Map<String, String> environment() {
        Map<String, String> environment =
                new HashMap<>(Map.of("MAMBA_ROOT_PREFIX", all.resolve("root").toString()));
        String home = System.getenv("HOME");
        if (home == null || !Files.isWritable(Path.of(home))) {
            environment.put("HOME", all.toString());
        }
        return environment;
    }
}
