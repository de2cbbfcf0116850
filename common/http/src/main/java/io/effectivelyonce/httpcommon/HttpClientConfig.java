package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.ConfigRefresher;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings that all requests of a connector share: TLS, the proxy, and headers with credentials. Files are reloaded
 * when they change. The configuration is reloaded when the server has rejected the credentials or the certificate. Any
 * thread may use an instance. It has no {@code toString}, because the settings contain secrets.
 */
public final class HttpClientConfig {
    private static final Logger LOG = LoggerFactory.getLogger(HttpClientConfig.class);
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int PROXY_UNAUTHORIZED = 407;

    private final Map<String, String> customHeaders;
    private volatile HttpSettings settings;
    private volatile WatchedFiles files;
    private volatile TlsContext tls;
    private volatile Map<String, String> headers;

    /** Remembers that something was rejected until {@link #refreshIfRefused} reads the configuration again. */
    private final ConfigRefresher refresher = new ConfigRefresher();

    /**
     * Whether the last attempt to use new settings or files has succeeded, so that a lasting problem is logged once.
     */
    private boolean usable = true;

    /**
     * Reads the files that the settings refer to.
     *
     * @param customHeaders headers for every request, by name; headers with credentials take precedence
     * @throws InvalidOptionException if an option can't be used; the message identifies the option
     */
    public HttpClientConfig(HttpSettings settings, Map<String, String> customHeaders) {
        this.customHeaders = Map.copyOf(customHeaders);
        use(settings);
    }

    private void use(HttpSettings newSettings) {
        WatchedFiles watched = new WatchedFiles(
                Stream.of(HttpSetting.TRUST_STORE, HttpSetting.KEY_STORE)
                        .filter(newSettings::isSet)
                        .map(setting -> Path.of(newSettings.text(setting)))
                        .toList(),
                System::nanoTime);
        watched.haveChanged(); // so that anything written from here on counts as a change
        TlsContext read = TlsContext.of(newSettings);
        settings = newSettings;
        files = watched;
        headers = headers(newSettings);
        tls = read; // set last, because a new one leads to new connections
    }

    private Map<String, String> headers(HttpSettings newSettings) {
        Map<String, String> all = new LinkedHashMap<>(customHeaders);
        authorization(newSettings).ifPresent(value -> all.put("Authorization", value));
        basic(newSettings, HttpSetting.PROXY_USERNAME, HttpSetting.PROXY_PASSWORD)
                .ifPresent(value -> all.put("Proxy-Authorization", value));
        return all;
    }

    private static Optional<String> authorization(HttpSettings newSettings) {
        if (newSettings.isSet(HttpSetting.API_KEY)) {
            return Optional.of("ApiKey " + newSettings.text(HttpSetting.API_KEY));
        }
        if (newSettings.isSet(HttpSetting.BEARER_TOKEN)) {
            return Optional.of("Bearer " + newSettings.text(HttpSetting.BEARER_TOKEN));
        }
        return basic(newSettings, HttpSetting.USERNAME, HttpSetting.PASSWORD);
    }

    private static Optional<String> basic(HttpSettings newSettings, HttpSetting user, HttpSetting password) {
        if (!newSettings.isSet(user)) {
            return Optional.empty();
        }
        String pair = newSettings.text(user) + ":" + newSettings.text(password);
        return Optional.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * The current certificates and keys. If the object is not the same as before, earlier connections may have used
     * others.
     */
    public TlsContext tls() {
        if (files.haveChanged()) {
            readFilesAgain();
        }
        return tls;
    }

    private synchronized void readFilesAgain() {
        if (!refresh(settings)) {
            files.forget(); // a file may be half written
            refresher.refused(); // or it has a new password, which is in the configuration
        }
    }

    /** Uses new settings. Returns whether that was possible. */
    private synchronized boolean refresh(HttpSettings newSettings) {
        try {
            use(newSettings);
            usable = true;
        } catch (InvalidOptionException e) {
            if (usable) {
                LOG.warn("{}. The task continues with the previous settings.", e.getMessage());
            }
            usable = false;
        }
        return usable;
    }

    /** To be called when a TLS handshake has failed. */
    public void handshakeFailed() {
        refresher.refused();
    }

    /**
     * To be called when a connection was closed without a response, which is how some servers reject a client's
     * certificate.
     */
    void connectionCut() {
        if (settings.isSet(HttpSetting.PRIVATE_KEY) || settings.isSet(HttpSetting.KEY_STORE)) {
            refresher.refused();
        }
    }

    /** To be called with each response. */
    void answered(HttpResult.Response response) {
        int status = response.status();
        if (((status == UNAUTHORIZED || status == FORBIDDEN) && headers.containsKey("Authorization"))
                || (status == PROXY_UNAUTHORIZED && headers.containsKey("Proxy-Authorization"))
                || CertificateRejection.matches(status, response.body())) {
            refresher.refused();
        }
    }

    /**
     * Reads the configuration again if the server or the proxy has rejected a certificate, a key or a password since
     * the last call. To be called by the task thread, because only that may request the configuration from Connect.
     */
    public void refreshIfRefused(Supplier<HttpSettings> configuration) {
        refresher.refreshIfRefused(() -> {
            HttpSettings newSettings = configuration.get();
            if (!newSettings.hasSameValuesAs(settings)) {
                refresh(newSettings);
            }
        });
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    public BooleanSupplier staleCredentialsCheck() {
        return refresher.staleCredentialsCheck();
    }

    /**
     * The configured proxy, or else that of the JVM for an address. Its host name is not resolved yet, because its
     * address may change.
     */
    Optional<InetSocketAddress> proxy(URI address) {
        return settings.isSet(HttpSetting.PROXY_HOST)
                ? Optional.of(InetSocketAddress.createUnresolved(
                        settings.text(HttpSetting.PROXY_HOST), Integer.parseInt(settings.text(HttpSetting.PROXY_PORT))))
                : Stream.ofNullable(ProxySelector.getDefault())
                        .flatMap(selector -> selector.select(address).stream())
                        .filter(each -> each.type() == Proxy.Type.HTTP)
                        .map(each -> (InetSocketAddress) each.address())
                        .findFirst();
    }

    String proxyOption() {
        return settings.option(HttpSetting.PROXY_HOST);
    }

    /** Sets the headers of every request. */
    void addHeaders(HttpRequest.Builder request) {
        headers.forEach(request::setHeader);
    }

    /** The headers of every request; they contain secrets. */
    public Map<String, String> headers() {
        return Map.copyOf(headers);
    }

    /** The option to check if the server rejects the credentials, or if they lack privileges. */
    public String credentialsOption() {
        if (settings.isSet(HttpSetting.API_KEY)) {
            return settings.option(HttpSetting.API_KEY);
        }
        return settings.option(
                settings.isSet(HttpSetting.BEARER_TOKEN) ? HttpSetting.BEARER_TOKEN : HttpSetting.USERNAME);
    }

    /** The option to check if the server rejects the client's certificate. */
    public String keyOption() {
        return settings.option(
                settings.isSet(HttpSetting.PRIVATE_KEY) ? HttpSetting.PRIVATE_KEY : HttpSetting.KEY_STORE);
    }

    /** The option to check if the server's certificate isn't trusted. */
    public String trustOption() {
        if (settings.isSet(HttpSetting.FINGERPRINT)) {
            return settings.option(HttpSetting.FINGERPRINT);
        }
        return settings.option(
                settings.isSet(HttpSetting.TRUSTED_CERTIFICATES)
                        ? HttpSetting.TRUSTED_CERTIFICATES
                        : HttpSetting.TRUST_STORE);
    }
}
