package io.effectivelyonce.http;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.delivery.table.DeliveryTableValidator;
import io.effectivelyonce.http.auth.AuthType;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.httpcommon.ConnectionProbe;
import io.effectivelyonce.httpcommon.ConnectionProbe.Problem;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSender;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Connects to the endpoint without sending a request, fetches a token if one is needed, and checks the delivery table.
 */
final class EndpointValidator {

    private final AcceptedOptions accepted;
    private final HttpSinkConfig config;
    private final Duration stepTimeout;

    EndpointValidator(AcceptedOptions accepted, Duration stepTimeout) {
        this.accepted = accepted;
        this.config = new HttpSinkConfig(accepted);
        this.stepTimeout = stepTimeout;
    }

    /** The problems found, each on the key that causes it. */
    Map<String, String> problems() {
        return ServerCheck.run(RequestOptions.URL, stepTimeout, this::check);
    }

    private Map<String, String> check() throws InterruptedException, ExecutionException {
        Map<String, String> problems = new TreeMap<>(checkEndpoint());
        problems.putAll(DeliveryTableValidator.independentProblems(
                config, accepted, "idempotent-http-sink-validate", stepTimeout));
        return problems;
    }

    private Map<String, String> checkEndpoint() throws InterruptedException, ExecutionException {
        if (!accepted.areValid("http.", "https.", "ssl.", "proxy.")) {
            return Map.of();
        }
        HttpClientConfig client = config.client();
        Optional<Problem> problem =
                new ConnectionProbe(client, stepTimeout).problem(config.url().origin(), RequestOptions.URL);
        if (problem.isPresent()) {
            return Map.of(problem.get().option(), problem.get().message() + ServerCheck.FIX);
        }
        if (!accepted.areValid("auth.", "oauth2.", "credentials.", "webhook.", "hmac.")
                || config.credentials().type() != AuthType.OAUTH2) {
            return Map.of();
        }
        try (HttpSender sender = new HttpSender(client, stepTimeout, stepTimeout)) {
            CompletableFuture<Optional<NoCredentialsException>> fetched = new CompletableFuture<>();
            ConfiguredCredentials.of(config.credentials(), sender).prepare(Runnable::run, fetched::complete);
            return fetched.get()
                    .map(missing -> Map.of(OAuthOptions.TOKEN_URL, missing.getMessage() + ServerCheck.FIX))
                    .orElse(Map.of());
        }
    }
}
