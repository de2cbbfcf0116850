package io.effectivelyonce.jdbc;

import io.effectivelyonce.sink.testing.Waiting;

/** Creates connectors for tests that validate a configuration against a server. */
public final class TestConnectors {
    private TestConnectors() {}

    /**
     * A connector whose validation waits so long for each response that the result doesn't depend on the machine's
     * speed.
     */
    public static DedupeJdbcSinkConnector withLongTimeout() {
        return new DedupeJdbcSinkConnector(Waiting.LIMIT);
    }
}
