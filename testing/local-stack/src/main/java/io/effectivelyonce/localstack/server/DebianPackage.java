package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program from a Debian package, for programs that are in no Maven repository. The system's own tools download it
 * with the libraries that the system lacks. It is unpacked and not installed, which doesn't require root. It is
 * downloaded once and kept in the build's output.
 */
public final class DebianPackage {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /**
     * Runs in an empty folder, with the package's name as its argument. The package lists are kept next to the folder
     * for the next package.
     */
    private static final String FETCH = """
            set -e
            lists=$(dirname "$PWD")/lists
            mkdir -p "$lists/partial" cache/archives/partial
            own="-q -o Dir::State::lists=$lists -o Dir::Cache=$PWD/cache -o Debug::NoLocking=1"
            (
              flock 9
              [ -n "$(find "$lists" -name complete -mtime -1)" ] || { apt-get $own update; touch "$lists/complete"; }
            ) 9>"$lists.lock"
            names=$(apt-get $own -s install --no-install-recommends "$1" |
              awk -v name="$1" '$1 == "Inst" && ($2 ~ "^" name "(-[0-9]+)?$" || $2 ~ /^lib/ && $2 !~ /^lib(js-|llvm)/) {print $2}')
            apt-get $own download $names
            for package in *.deb; do dpkg -x "$package" .; done
            rm -rf cache *.deb
            """;

    private final Path root;

    DebianPackage(Path root) {
        this.root = root;
    }

    /**
     * Downloads a package if necessary; empty if the system lacks these tools, or if they can't reach their archive.
     */
    public static Optional<DebianPackage> named(String name) {
        Path folder = BuildLayout.find().programs("debian");
        Path log = folder.resolve(name + ".log");
        try {
            Files.createDirectories(folder);
            return Optional.of(new DebianPackage(
                    SharedFolderCache.folder(folder.resolve(name), draft -> fetch(name, draft, log))));
        } catch (IOException | ServerFailedException e) {
            return Optional.empty();
        }
    }

    private static void fetch(String name, Path draft, Path log) throws IOException {
        ServerProcess.run(List.of("sh", "-c", FETCH, "sh", name), draft, log, LIMIT);
    }

    /** A program, by its path in the system: {@code usr/bin/prometheus}. */
    public Path program(String path) {
        return root.resolve(path);
    }

    /** The environment variables with which its programs find their libraries. */
    public Map<String, String> environment() throws IOException {
        List<String> libraries = new ArrayList<>();
        // Some packages of Debian 12, such as ncurses, put their libraries into /lib.
        for (Path folder : List.of(root.resolve("usr/lib"), root.resolve("lib"))) {
            if (Files.isDirectory(folder)) {
                try (DirectoryStream<Path> processors = Files.newDirectoryStream(folder, "*-linux-*")) {
                    processors.forEach(each -> libraries.add(each.toString()));
                }
            }
        }
        return libraries.isEmpty() ? Map.of() : Map.of("LD_LIBRARY_PATH", String.join(":", libraries));
    }
}
