package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionValues;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Supplies AWS credentials from the configured provider only, with no fallback to other providers. The SDK renews a
 * role's credentials before they expire.
 */
final class AwsCredentialsSource {
    private static final Duration STS_TIMEOUT = Duration.ofSeconds(10);

    private final List<SdkAutoCloseable> resources = new ArrayList<>();
    private final AwsCredentialsProvider provider;

    /** Sends no request yet. */
    AwsCredentialsSource(OptionValues values) {
        AwsCredentialsProvider chosen = switch (values.text(AwsOptions.PROVIDER).toLowerCase(Locale.ROOT)) {
            case AwsOptions.WEB_IDENTITY ->
                closedLater(StsWebIdentityTokenFileCredentialsProvider.builder()
                        .stsClient(sts(values, AnonymousCredentialsProvider.create()))
                        .build());
            case AwsOptions.CONTAINER ->
                closedLater(ContainerCredentialsProvider.builder().build());
            default -> AwsKeys.of(values);
        };
        provider = values.text(AwsOptions.ROLE).isEmpty() ? chosen : assumedRole(values, chosen);
    }

    private AwsCredentialsProvider assumedRole(OptionValues values, AwsCredentialsProvider caller) {
        String externalId = values.text(AwsOptions.EXTERNAL_ID);
        return closedLater(StsAssumeRoleCredentialsProvider.builder()
                .stsClient(sts(values, caller))
                .refreshRequest(request -> request.roleArn(values.text(AwsOptions.ROLE))
                        .roleSessionName(values.text(AwsOptions.SESSION_NAME))
                        .externalId(externalId.isEmpty() ? null : externalId))
                .build());
    }

    /** Everything is stated, so that the SDK looks nothing up in profiles or at a metadata service. */
    private StsClient sts(OptionValues values, AwsCredentialsProvider caller) {
        StsClientBuilder sts = StsClient.builder()
                .region(Region.of(values.text(AwsOptions.REGION)))
                .credentialsProvider(caller)
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(client ->
                        client.defaultProfileFile(ProfileFile.aggregator().build()))
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(STS_TIMEOUT)
                        .proxyConfiguration(proxy -> proxy.useEnvironmentVariablesValues(false)));
        String endpoint = values.text(AwsOptions.STS_ENDPOINT);
        return closedLater((endpoint.isEmpty() ? sts : sts.endpointOverride(URI.create(endpoint))).build());
    }

    private <T extends SdkAutoCloseable> T closedLater(T resource) {
        resources.add(resource);
        return resource;
    }

    /** @throws IOException if the provider has none at the moment */
    AwsCredentials now() throws IOException {
        try {
            return provider.resolveCredentials();
        } catch (RuntimeException e) { // the SDK has no common type for missing settings, unreadable files and denials
            throw new IOException(
                    "there are no AWS credentials to sign with (" + e.getMessage() + "); check " + AwsOptions.PROVIDER
                            + " and " + AwsOptions.ROLE,
                    e);
        }
    }

    void close() {
        resources.forEach(SdkAutoCloseable::close);
    }
}
