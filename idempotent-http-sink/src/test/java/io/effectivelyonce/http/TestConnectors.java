package io.effectivelyonce.http;

import io.effectivelyonce.sink.testing.Waiting;

/** Creates connectors for tests that validate a configuration against a server. */
public final class TestConnectors {
    private TestConnectors() {}

    /**
     * A connector whose validation waits so long for each response that the result doesn't depend on the machine's
     * speed.
     */
    public static IdempotentHttpSinkConnector withLongTimeout() {
        return new IdempotentHttpSinkConnector(Waiting.LIMIT);
    }
}
