package io.effectivelyonce.localstack.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFolderCacheIT {
    @TempDir
    private Path parent;

    private Path wanted;

    @BeforeEach
    void name() {
        wanted = parent.resolve("home");
    }

    @Test
    void workThatFailsLeavesNothing() {
        assertThatThrownBy(() -> SharedFolderCache.folder(wanted, folder -> {
                    Files.writeString(folder.resolve("half"), "");
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void whatIsThereIsUsedAgain() throws IOException {
        SharedFolderCache.folder(wanted, folder -> Files.writeString(folder.resolve("file"), "first"));
        SharedFolderCache.folder(wanted, folder -> Files.writeString(folder.resolve("file"), "second"));
        assertThat(wanted.resolve("file")).hasContent("first");
    }

    @Test
    void everyUserMayReadIt() throws IOException {
        SharedFolderCache.folder(wanted, folder -> {
            Path inner = Files.createDirectory(folder.resolve("inner"), mode("rwx------"));
            Files.createFile(inner.resolve("file"), mode("rw-------"));
        });
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(wanted.resolve("inner"))))
                .isEqualTo("rwxr-xr-x");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(wanted.resolve("inner/file"))))
                .isEqualTo("rw-r--r--");
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    @Test
    void aRunThatIsOvertakenUsesWhatTheOtherMade() throws IOException {
        SharedFolderCache.folder(wanted, folder -> {
            Files.writeString(folder.resolve("file"), "slow");
            Files.createDirectory(wanted);
            Files.writeString(wanted.resolve("file"), "fast");
        });
        assertThat(wanted.resolve("file")).hasContent("fast");
        assertThat(parent).isDirectoryNotContaining(path -> !path.equals(wanted));
    }

    @Test
    void aRunWhoseProgramFailsUsesWhatAnotherMade() throws IOException {
        SharedFolderCache.folder(wanted, folder -> {
            Files.createDirectory(wanted);
            throw new ServerFailedException("the cache is locked", parent.resolve("log"));
        });
        assertThat(wanted).isDirectory();
    }
}
