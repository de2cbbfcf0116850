package io.effectivelyonce.localstack;

import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** The only way to skip a test of CI's {@linkplain Sampled sample}, so that a green build means that it has run. */
public final class Prerequisites {
    private Prerequisites() {}

    /**
     * Skips the test on a machine that lacks something. In CI, which has to have everything, the test fails instead.
     */
    public static void require(boolean present, String missing) {
        require(present, missing, System.getenv());
    }

    static void require(boolean present, String missing, Map<String, String> environment) {
        if (Boolean.parseBoolean(environment.get("CI"))) {
            Assertions.assertTrue(present, missing + ". With CI=true no test is skipped: provide what is missing");
        }
        Assumptions.assumeTrue(present, missing);
    }

    /** Skips the test if the user lacks a permission, in CI too: hosted runners don't build as root. */
    public static void requirePermission(boolean granted, String missing) {
        Assumptions.assumeTrue(granted, missing);
    }

    /** Skips the test if a busy machine may have kept it from checking something, in CI too. */
    public static void requireIdleMachine(boolean wasIdle, String unchecked) {
        Assumptions.assumeTrue(wasIdle, unchecked);
    }
}
