package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.httpcommon.CustomHeaders;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings for requests to the nodes: TLS, proxy, credentials, headers and signatures. {@code toString} shows none
 * of them.
 */
public final class ConnectionConfig {
    private final HttpClientConfig http;
    private final Optional<RequestSigner> signer;

    private ConnectionConfig(HttpClientConfig http, Optional<RequestSigner> signer) {
        this.http = http;
        this.signer = signer;
    }

    /**
     * Reads the options, and the files that they name.
     *
     * @throws ConfigException naming the option that can't be used
     */
    public static ConnectionConfig of(OptionValues values) {
        Map<String, String> props = values.configured();
        return new ConnectionConfig(
                new HttpClientConfig(
                        SecurityOptions.settings(props), CustomHeaders.in(props, SecurityOptions.HEADER_PREFIX)),
                values.text(AwsOptions.REGION).isEmpty() ? Optional.empty() : Optional.of(new RequestSigner(props)));
    }

    /**
     * Reads the configuration again if a node or the proxy has refused credentials, a certificate or a key since the
     * last call. Must be called on the task's thread.
     */
    public void refreshIfRefused(Supplier<Map<String, String>> configuration) {
        http.refreshIfRefused(() -> SecurityOptions.settings(configuration.get()));
        signer.ifPresent(signing -> signing.refreshIfRefused(configuration));
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    BooleanSupplier staleCredentialsCheck() {
        BooleanSupplier login = http.staleCredentialsCheck();
        BooleanSupplier signature =
                signer.map(RequestSigner::staleCredentialsCheck).orElse(() -> false);
        return () -> login.getAsBoolean() || signature.getAsBoolean();
    }

    HttpClientConfig http() {
        return http;
    }

    /** Signs a complete request if signatures are configured. */
    void sign(HttpRequest.Builder request, List<byte[]> body) throws IOException {
        if (signer.isPresent()) {
            signer.get().sign(request, body);
        }
    }

    /** To be called when a signature may be the reason that a request has failed. */
    void signatureRefused() {
        signer.ifPresent(RequestSigner::refused);
    }

    void close() {
        signer.ifPresent(RequestSigner::close);
    }

    /** Whether requests have credentials, whose privileges can be checked. */
    public boolean hasCredentials() {
        return http.headers().containsKey("Authorization");
    }

    /** The option to check if the credentials are refused or lack a privilege. */
    public String credentialsKey() {
        return signer.isPresent() ? AwsOptions.REGION : http.credentialsOption();
    }

    /** The option to check if the certificate of a node isn't trusted. */
    public String trustKey() {
        return http.trustOption();
    }
}
