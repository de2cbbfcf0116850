package io.effectivelyonce.elasticsearch.config;

/** How the server compares the version of a write with that of the document. */
public enum VersionType {
    /** Only a higher version is written. */
    EXTERNAL,
    /** A higher or equal version is written. */
    EXTERNAL_GTE,
    /** Only a missing document is written, and the server assigns it version 1. */
    INTERNAL
}
