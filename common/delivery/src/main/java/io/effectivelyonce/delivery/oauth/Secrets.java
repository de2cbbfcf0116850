package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.core.config.TextFile;
import io.effectivelyonce.httpcommon.WatchedFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds usernames, passwords and tokens, keyed by option name. They come from the configuration, or from a file that
 * overrides it and is reloaded when it changes. {@code toString} shows none of them.
 */
public final class Secrets {
    private static final Logger LOG = LoggerFactory.getLogger(Secrets.class);

    private Map<String, String> configured;
    private final ConfigRefresher refresher = new ConfigRefresher();
    private final Optional<Path> file;
    private final WatchedFiles watched;
    private Properties read = new Properties();

    /** @param nanos a monotonic clock */
    public Secrets(Map<String, String> configured, Optional<Path> file, LongSupplier nanos) {
        this.configured = Map.copyOf(configured);
        this.file = file;
        this.watched = new WatchedFiles(file.stream().toList(), nanos);
    }

    /** The current value; empty if there is none. While the file is being replaced, its previous content is used. */
    public synchronized String get(String option) {
        if (watched.haveChanged()) {
            try {
                read = CredentialsFile.read(file.orElseThrow());
            } catch (CharacterCodingException e) {
                LOG.warn("{} {}. Until then, its previous content is used.", file.orElseThrow(), TextFile.NOT_UTF_8);
            } catch (IOException | IllegalArgumentException e) {
                watched.forget(); // it is being replaced
            }
        }
        return read.getProperty(option, configured.getOrDefault(option, "")).trim();
    }

    /** Must be called when the endpoint rejects the secrets, so that they are read again. */
    public synchronized void refuse() {
        refresher.refused();
        watched.lookAgain();
    }

    /** Reads the configuration again if the secrets were refused since the last call. */
    public void refreshIfRefused(Supplier<Map<String, String>> current) {
        refresher.refreshIfRefused(() -> replace(current.get()));
    }

    private synchronized void replace(Map<String, String> read) {
        configured = Map.copyOf(read);
    }
}
