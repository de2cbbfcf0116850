package io.effectivelyonce.core.connector;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.core.TaskThread;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** The part of a validation that needs a server. */
@FunctionalInterface
public interface ServerCheck {
    /** The option that turns the check off. */
    String ENABLED = "connection.validate";

    /** This text ends a message about a server that may be unavailable only for the moment. */
    String FIX = "; " + ENABLED + "=false applies a configuration without connecting";

    /**
     * How long a check of several steps waits for each. On a busy worker, the first connection takes seconds, because
     * it loads the driver. Three steps stay below the 30 seconds after which many REST clients give up.
     */
    int STEP_SECONDS = 9;

    Duration STEP_TIMEOUT = Duration.ofSeconds(STEP_SECONDS);

    /** Returns the problems that the check has found, by the option that causes each. */
    Map<String, String> problems() throws InterruptedException, ExecutionException;

    /**
     * Runs a check whose steps have this timeout. The whole check may take as long as three steps. If the check fails
     * or times out, the problem is reported on the option with the server's address.
     */
    static Map<String, String> run(String addressOption, Duration stepTimeout, ServerCheck check) {
        long limitSeconds = stepTimeout.multipliedBy(3).toSeconds();
        FutureTask<Map<String, String>> result = new FutureTask<>(check::problems);
        TaskThread.factory("validate-" + addressOption).newThread(result).start();
        try {
            return result.get(limitSeconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return Map.of(addressOption, "the server did not answer within " + limitSeconds + " seconds" + FIX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of(addressOption, "could not be checked because the worker is stopping");
        } catch (ExecutionException e) {
            LoggerFactory.getLogger(ServerCheck.class)
                    .warn("The check of {} failed unexpectedly.", addressOption, RedactedException.of(e.getCause()));
            return Map.of(
                    addressOption,
                    "the check failed (" + e.getCause().getClass().getName() + ")" + FIX);
        } finally {
            result.cancel(true);
        }
    }
}
