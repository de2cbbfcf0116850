package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/** Folders that are created once and used by all later runs. Two runs may create the same one at the same time. */
public final class SharedFolderCache {
    /** Fills the folder. */
    public interface Work {
        void fill(Path folder) throws IOException;
    }

    private static final Set<PosixFilePermission> TO_READ = PosixFilePermissions.fromString("r--r--r--");
    private static final Set<PosixFilePermission> TO_ENTER = PosixFilePermissions.fromString("r-xr-xr-x");

    private SharedFolderCache() {}

    /** Creates the folder unless it exists. It gets its name only when the work is done. */
    public static Path folder(Path folder, Work work) throws IOException {
        if (Files.isDirectory(folder)) {
            return folder;
        }
        Path draft = Files.createTempDirectory(folder.getParent(), folder.getFileName() + ".");
        try {
            work.fill(draft);
            publish(draft);
            Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | ServerFailedException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
            // another run was faster, and its result is the same
        } finally {
            Folders.delete(draft);
        }
        return folder;
    }

    /**
     * Makes the contents readable for everyone. Temporary folders and files of some programs are private, but the
     * server may run as another user.
     */
    private static void publish(Path folder) throws IOException {
        try (Stream<Path> contents = Files.walk(folder)) {
            for (Path each :
                    contents.filter(path -> !Files.isSymbolicLink(path)).toList()) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(each);
                if (permissions.addAll(Files.isDirectory(each) ? TO_ENTER : TO_READ)) {
                    Files.setPosixFilePermissions(each, permissions);
                }
            }
        }
    }
}
