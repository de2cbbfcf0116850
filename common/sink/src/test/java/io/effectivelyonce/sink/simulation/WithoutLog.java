package io.effectivelyonce.sink.simulation;

import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Drops the log during a test, because each run warns of its faults. */
public final class WithoutLog implements BeforeEachCallback, AfterEachCallback {
    private PrintStream log;

    @Override
    public void beforeEach(ExtensionContext context) {
        log = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.setErr(log);
    }
}
