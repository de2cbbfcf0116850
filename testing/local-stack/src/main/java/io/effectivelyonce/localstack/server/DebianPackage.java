package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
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
     * for the next package. Two further arguments name another release of Debian and of Ubuntu. That release comes from
     * the system's own archive, and an empty list of installed packages makes it bring all its libraries.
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
            if [ $# = 3 ]; then
              . /etc/os-release
              case $ID in debian) release="$2 main" ;; ubuntu) release="$3 main universe" ;; *) exit 1 ;; esac
              archive=$(apt-get $own indextargets --format '$(REPO_URI)' \\
                "Origin: ${NAME%% *}" "Release: $VERSION_CODENAME" | head -n 1)
              mkdir -p cache/lists/partial cache/sources
              echo "deb [signed-by=/usr/share/keyrings/$ID-archive-keyring.gpg] $archive $release" >cache/sources/other.list
              : >cache/status
              own="$own -o Dir::State::lists=$PWD/cache/lists -o Dir::State::status=$PWD/cache/status"
              own="$own -o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts=$PWD/cache/sources"
              apt-get $own update
            fi
            names=$(apt-get $own -s install --no-install-recommends "$1" |
              awk -v name="$1" '$1 == "Inst" && ($2 ~ "^" name "(-[0-9]+)?$" || $2 ~ /^z?lib/ && $2 !~ /^lib(js-|llvm)/) {print $2}')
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
        return fetched(name, List.of(name));
    }

    /**
     * Like {@link #named}, but from another release of the system's distribution. Its programs need the
     * {@link #loader}.
     *
     * @param debian the code name of the release if the system is Debian
     * @param ubuntu the code name of the release if the system is Ubuntu
     */
    public static Optional<DebianPackage> ofRelease(String name, String debian, String ubuntu) {
        return fetched(name + "-" + debian + "-" + ubuntu, List.of(name, debian, ubuntu));
    }

    private static Optional<DebianPackage> fetched(String name, List<String> arguments) {
        Path folder = BuildLayout.find().programs("debian");
        Path log = folder.resolve(name + ".log");
        try {
            Files.createDirectories(folder);
            return Optional.of(new DebianPackage(
                    SharedFolderCache.folder(folder.resolve(name), draft -> fetch(arguments, draft, log))));
        } catch (IOException | ServerFailedException e) {
            return Optional.empty();
        }
    }

    private static void fetch(List<String> arguments, Path draft, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", FETCH, "sh"));
        command.addAll(arguments);
        ServerProcess.run(command, draft, log, LIMIT);
    }

    /** A program, by its path in the system: {@code usr/bin/prometheus}. */
    public Path program(String path) {
        return root.resolve(path);
    }

    /** The environment variables with which its programs find their libraries. */
    public Map<String, String> environment() throws IOException {
        List<String> libraries = libraryFolders();
        return libraries.isEmpty() ? Map.of() : Map.of("LD_LIBRARY_PATH", String.join(":", libraries));
    }

    /**
     * The beginning of a command that runs a program of another release. That release's C library works only with its
     * own loader, and would break the system's programs if it were in the {@link #environment}.
     */
    public List<String> loader() throws IOException {
        List<String> libraries = libraryFolders();
        for (String folder : libraries) {
            try (DirectoryStream<Path> loaders = Files.newDirectoryStream(Path.of(folder), "ld-linux*")) {
                Iterator<Path> found = loaders.iterator();
                if (found.hasNext()) {
                    return List.of(found.next().toString(), "--library-path", String.join(":", libraries));
                }
            }
        }
        throw new IOException(root + " has no C library of its own");
    }

    private List<String> libraryFolders() throws IOException {
        List<String> libraries = new ArrayList<>();
        // Some packages of Debian 12, such as ncurses, put their libraries into /lib.
        for (Path folder : List.of(root.resolve("usr/lib"), root.resolve("lib"))) {
            if (Files.isDirectory(folder)) {
                try (DirectoryStream<Path> processors = Files.newDirectoryStream(folder, "*-linux-*")) {
                    processors.forEach(each -> libraries.add(each.toString()));
                }
            }
        }
        return libraries;
    }
}
