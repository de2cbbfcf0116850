package io.effectivelyonce.compatibility;

import java.util.EnumSet;
import java.util.List;

/** The versions that a run tests: the oldest and newest worker and the newest server, or all of them with {@code -Dcompatibility.lines=all}. */
public final class VersionMatrix {
    private static final boolean ALL = "all".equals(System.getProperty("compatibility.lines"));

    private VersionMatrix() {}

    /**
     * The worker's {@code plugin.discovery}. In a run with all versions, workers also scan every class, which takes longer, and fail if a
     * plugin has no service file. With every build, {@link ArchivesIT} compares the classes with the service files.
     */
    static String discovery() {
        return ALL ? "hybrid_fail" : "service_load";
    }

    public static List<WorkerVersion> workers() {
        return ALL ? List.of(WorkerVersion.values()) : List.of(WorkerVersion.V3_7, WorkerVersion.V4_4);
    }

    static EnumSet<PostgresVersion> servers() {
        return ALL ? EnumSet.allOf(PostgresVersion.class) : EnumSet.of(PostgresVersion.V18);
    }
}
