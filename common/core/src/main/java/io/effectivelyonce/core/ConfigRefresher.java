package io.effectivelyonce.core;

import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the configuration again after a server has rejected credentials or a certificate. Connect resolves config
 * providers each time, so a replaced password or certificate takes effect without a restart.
 */
public final class ConfigRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigRefresher.class);

    private volatile boolean refused;
    private volatile boolean everRefused;
    private volatile boolean refreshed;
    private boolean readable = true;

    /**
     * This method must be called when a server has rejected credentials or a certificate. This method is thread-safe.
     */
    public void refused() {
        everRefused = true;
        refused = true;
    }

    /**
     * Runs the refresh, which reads the configuration and puts it to use, if a server has rejected something since the
     * last call. Only the task thread may call this method, because no other thread may request the configuration from
     * Connect.
     */
    public void refreshIfRefused(Runnable refresh) {
        if (!refused) {
            return;
        }
        refused = false;
        try {
            refresh.run();
            readable = true;
        } catch (RuntimeException e) {
            if (readable) {
                LOG.warn(
                        "The configuration could not be reloaded ({}); the task continues with the previous one."
                                + " Check what the config providers return.",
                        e.getClass().getName(),
                        RedactedException.of(e));
            }
            readable = false;
        }
        refreshed = true;
    }

    /**
     * Returns a check for the attempt that begins now. After the attempt has failed, the check says whether the server
     * has rejected credentials that were read at the task's start. That must not fail the task, because the secret may
     * have been rotated before its first use. This method is thread-safe.
     */
    public BooleanSupplier staleCredentialsCheck() {
        return refreshed ? () -> false : () -> everRefused;
    }
}
