package io.effectivelyonce.core.config;

import io.effectivelyonce.core.RedactedException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the configuration again after a server has refused credentials or a certificate. Connect resolves config providers each time, so a
 * replaced password or certificate takes effect without a restart.
 */
public final class ConfigRefresher {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigRefresher.class);

    private volatile boolean refused;
    private boolean readable = true;

    /** This method must be called when a server has refused credentials or a certificate. This method is thread-safe. */
    public void refused() {
        refused = true;
    }

    /**
     * Reads the configuration if there was a refusal since the last call. Returns empty if there was none, or if the
     * configuration can't be read. Only the task thread may call this method, because no other thread may request the
     * configuration from Connect.
     */
    public <T> Optional<T> readIfRefused(Supplier<T> configuration) {
        if (!refused) {
            return Optional.empty();
        }
        refused = false;
        try {
            Optional<T> read = Optional.of(configuration.get());
            readable = true;
            return read;
        } catch (RuntimeException e) {
            if (readable) {
                LOG.warn(
                        "The configuration could not be read again ({}); the task continues with the previous one."
                                + " Check what the config providers return.",
                        e.getClass().getName(),
                        RedactedException.of(e));
            }
            readable = false;
            return Optional.empty();
        }
    }
}
