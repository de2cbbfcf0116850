package io.effectivelyonce.reporting;

import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Turns off Nagle's algorithm in the JDK's HTTP server, which many tests use. That server writes the headers and the body of a response
 * separately, so each body would wait 40 ms for the client's delayed acknowledgement. The JDK reads the property only once, so the property
 * has to be set before the first test.
 */
public final class TcpNoDelayListener implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }
}
