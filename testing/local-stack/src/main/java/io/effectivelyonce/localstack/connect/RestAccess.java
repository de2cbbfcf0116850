package io.effectivelyonce.localstack.connect;

import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How clients access a worker's REST interface.
 *
 * @param trust trusts the worker's certificate; empty if it has none
 * @param authorization the header {@code Authorization}; empty if no credentials are required
 */
record RestAccess(Optional<SSLContext> trust, Optional<String> authorization) {
    static final RestAccess OPEN = new RestAccess(Optional.empty(), Optional.empty());

    static RestAccess secured(SSLContext trust, String user, String password) {
        byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return new RestAccess(
                Optional.of(trust), Optional.of("Basic " + Base64.getEncoder().encodeToString(credentials)));
    }

    String scheme() {
        return trust.isPresent() ? "https" : "http";
    }

    HttpClient client() {
        HttpClient.Builder client = HttpClient.newBuilder();
        trust.ifPresent(client::sslContext);
        return client.build();
    }
}
