package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Detects that files with keys, certificates or passwords have changed. */
public final class WatchedFiles {
    /** The minimum time between two checks of the files. */
    private static final long PAUSE = Duration.ofSeconds(1).toNanos();

    private static final FileTime NEVER = FileTime.fromMillis(0);

    private final List<Path> files;
    private final LongSupplier nanos;
    private List<FileTime> seen = List.of();
    private long lookedAt;

    /** @param nanos a monotonic clock */
    public WatchedFiles(List<Path> files, LongSupplier nanos) {
        this.files = List.copyOf(files);
        this.nanos = nanos;
        lookAgain();
    }

    /** Whether a file has changed since the last call; true at the first call if there are files. */
    public synchronized boolean haveChanged() {
        if (files.isEmpty() || nanos.getAsLong() - lookedAt < PAUSE) {
            return false;
        }
        lookedAt = nanos.getAsLong();
        List<FileTime> now = new ArrayList<>();
        for (Path file : files) {
            now.add(modified(file));
        }
        boolean changed = !now.equals(seen);
        seen = now;
        return changed;
    }

    private static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return NEVER;
        }
    }

    /** Makes the next check of the files report a change. */
    public synchronized void forget() {
        seen = List.of();
    }

    /** Makes the next call check the files at once and report a change. */
    public synchronized void lookAgain() {
        forget();
        lookedAt = nanos.getAsLong() - PAUSE;
    }
}
