package io.effectivelyonce.localstack.postgres;

import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.CondaPackage;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.ServerFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * PostgreSQL's programs: those of conda-forge, or those of Debian if {@code micromamba} is missing or fails.
 *
 * @param home the folder with {@code bin}
 * @param environment the environment variables that they need
 * @param template the data folder that all servers copy
 */
record PostgresPrograms(Path home, int major, Map<String, String> environment, Path template) {
    private static final String NEWEST = "18.6";
    private static final String FIX = "install micromamba, which is a single program, and put it on the PATH";

    /** Whether conda-forge was unreachable. It is remembered because each attempt takes a while. */
    private static boolean condaFailed;

    /** The folder with a subfolder for each major version, relative to the system's root or to an unpacked package. */
    private static final String DEBIAN_HOMES = "usr/lib/postgresql";

    /**
     * Installs the programs if necessary.
     *
     * @param version the required version; if empty, the newest one, or the one of this Debian release
     */
    static synchronized PostgresPrograms of(BuildLayout layout, Optional<String> version) throws IOException {
        String required = version.orElse(NEWEST);
        CondaPackage conda = conda(layout, required);
        if (version.isPresent() && !conda.isAvailable()) {
            throw new IOException("There is no PostgreSQL " + required + " here: " + FIX);
        }
        if (!conda.isAvailable() || condaFailed) {
            return debian(layout);
        }
        try {
            Path home = conda.folder();
            int major = Integer.parseInt(required.split("\\.", -1)[0]);
            return new PostgresPrograms(home, major, Map.of(), Path.of(home + "-data"));
        } catch (IOException | ServerFailedException e) {
            if (version.isPresent()) {
                throw e;
            }
            condaFailed = true;
            try {
                return debian(layout);
            } catch (IOException | ServerFailedException other) {
                e.addSuppressed(other);
                throw e;
            }
        }
    }

    /** Whether {@link #of} can install exactly this version. */
    static boolean isAvailable(BuildLayout layout, String version) {
        return conda(layout, version).isAvailable();
    }

    private static CondaPackage conda(BuildLayout layout, String version) {
        return new CondaPackage(layout, "postgresql", version);
    }

    private static PostgresPrograms debian(BuildLayout layout) throws IOException {
        Path packages = Files.createDirectories(layout.programs("debian"));
        Optional<Path> installed = newest(Path.of("/"));
        if (installed.isPresent()) {
            return debian(installed.get(), Map.of(), packages);
        }
        DebianPackage unpacked = DebianPackage.named("postgresql")
                .orElseThrow(
                        () -> new IOException("There is no PostgreSQL here, and Debian's tools could not install it ("
                                + packages.resolve("postgresql.log") + "): " + FIX + ", or use Debian or Ubuntu"));
        Path home = newest(unpacked.program(""))
                .orElseThrow(() -> new IOException("Debian's package postgresql has no server: " + FIX));
        return debian(home, unpacked.environment(), packages);
    }

    private static PostgresPrograms debian(Path home, Map<String, String> environment, Path packages) {
        int major = major(home);
        return new PostgresPrograms(home, major, environment, packages.resolve("postgresql-" + major + "-data"));
    }

    private static Optional<Path> newest(Path root) throws IOException {
        Path homes = root.resolve(DEBIAN_HOMES);
        if (!Files.isDirectory(homes)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(homes)) {
            // a folder may contain only the clients
            return all.filter(home -> Files.isExecutable(home.resolve("bin/initdb")))
                    .max(Comparator.comparingInt(PostgresPrograms::major));
        }
    }

    private static int major(Path debianHome) {
        return Integer.parseInt(debianHome.getFileName().toString());
    }

    String program(String name) {
        return home.resolve("bin").resolve(name).toString();
    }
}
