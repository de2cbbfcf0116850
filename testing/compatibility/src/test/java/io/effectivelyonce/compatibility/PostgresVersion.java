package io.effectivelyonce.compatibility;

import io.effectivelyonce.localstack.postgres.PostgresServer;

/** The versions of PostgreSQL that the JDBC sink must support. */
public enum PostgresVersion {
    V13("13.23"),
    V14("14.23"),
    V15("15.18"),
    V16("16.14"),
    V17("17.10"),
    V18("18.6");

    private final String version;

    PostgresVersion(String version) {
        this.version = version;
    }

    String version() {
        return version;
    }

    /** The version as a part of names of folders, topics and connectors. */
    String suffix() {
        return "postgres-" + version.replace('.', '_');
    }

    boolean runsHere() {
        return PostgresServer.isAvailable(version);
    }

    @Override
    public String toString() {
        return "PostgreSQL " + version;
    }
}
