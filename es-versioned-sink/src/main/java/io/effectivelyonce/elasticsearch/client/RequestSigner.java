package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.http.HttpRequest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** Signs requests with Signature Version 4. A retry needs a new signature, because the signature contains the time. */
final class RequestSigner {
    private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
    private final ConfigRefresher refresher = new ConfigRefresher();
    private volatile OptionValues values;
    private volatile AwsCredentialsSource credentials;

    /** @throws InvalidOptionException if there is no key to sign with */
    RequestSigner(Map<String, String> props) {
        values = AwsOptions.parse(props);
        credentials = new AwsCredentialsSource(values);
    }

    /**
     * Adds the signature to a complete request.
     *
     * @throws IOException if there are no credentials at the moment
     */
    void sign(HttpRequest.Builder unsigned, List<byte[]> body) throws IOException {
        HttpRequest request = unsigned.build();
        AwsCredentials key = credentials.now();
        signer.sign(signing -> signing.identity(key)
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.fromValue(request.method()))
                                .uri(request.uri())
                                .build())
                        .payload(() -> new SequenceInputStream(Collections.enumeration(
                                body.stream().map(ByteArrayInputStream::new).toList())))
                        .putProperty(AwsV4HttpSigner.REGION_NAME, values.text(AwsOptions.REGION))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, values.text(AwsOptions.SERVICE)))
                .request()
                .forEachHeader((name, value) -> {
                    if (!name.equalsIgnoreCase("Host")) { // the client sets it
                        unsigned.setHeader(name, value.get(0));
                    }
                });
    }

    /** To be called when a signature was refused, or none could be made. */
    void refused() {
        refresher.refused();
    }

    /** Takes the key that a config provider has now. Must be called on the task's thread. */
    void refreshIfRefused(Supplier<Map<String, String>> configuration) {
        refresher.refreshIfRefused(() -> {
            AwsCredentialsSource next = sourceFor(AwsOptions.parse(configuration.get()));
            if (next != credentials) {
                close();
                credentials = next;
            }
        });
    }

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    BooleanSupplier staleCredentialsCheck() {
        return refresher.staleCredentialsCheck();
    }

    private AwsCredentialsSource sourceFor(OptionValues next) {
        if (next.hasSameValuesAs(values)) {
            return credentials;
        }
        AwsCredentialsSource source = new AwsCredentialsSource(next);
        values = next;
        return source;
    }

    void close() {
        credentials.close();
    }
}
