package io.effectivelyonce.reporting;

import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Changes defaults of the JDK that only make tests slow. The JDK reads some of them only once, so they are set before
 * the first test.
 */
public final class JdkSettingsListener implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        // The JDK's HTTP server writes headers and body separately, so each body would wait 40 ms for an
        // acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        // A key store would hash its password 10,000 times for each entry that is written or read.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
        System.setProperty("keystore.pkcs12.certPbeIterationCount", "1");
        System.setProperty("keystore.pkcs12.macIterationCount", "1");
        // A server's compiler would read the container's free memory all the time, to decide on its number of threads.
        System.setProperty("servers.jvm.option", "-XX:-UseDynamicNumberOfCompilerThreads");
    }
}
