package io.effectivelyonce.elasticsearch.client;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.TextFile;
import io.effectivelyonce.httpcommon.InvalidOptionException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.profiles.ProfileProperty;

/**
 * Reads the access key from an AWS credentials file for each request. The SDK's profile provider isn't used, because it
 * would also run any program that the file specifies, and it fails while the file is being replaced.
 */
final class AwsKeys implements AwsCredentialsProvider {
    private static final Logger LOG = LoggerFactory.getLogger(AwsKeys.class);

    private final Path file;
    private final String profile = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
    private volatile AwsCredentials last;
    private volatile boolean hasWarned;

    private AwsKeys(Path file) {
        this.file = file;
    }

    /** The key in the options, in the configured file, in the worker's environment, or in its default file. */
    static AwsCredentialsProvider of(OptionValues values) {
        String id = values.text(AwsOptions.ACCESS_KEY_ID);
        String secret = values.text(AwsOptions.SECRET_ACCESS_KEY);
        if (!id.isEmpty() && !secret.isEmpty()) {
            return StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret));
        }
        String file = values.text(AwsOptions.CREDENTIALS_FILE);
        if (file.isEmpty()) {
            return ofWorker();
        }
        AwsKeys keys = new AwsKeys(Path.of(file));
        return keys.required(
                AwsOptions.CREDENTIALS_FILE,
                "must be a readable file with aws_access_key_id and aws_secret_access_key below [" + keys.profile
                        + "], on every worker");
    }

    private static AwsCredentialsProvider ofWorker() {
        try {
            return StaticCredentialsProvider.create(
                    EnvironmentVariableCredentialsProvider.create().resolveCredentials());
        } catch (SdkClientException e) {
            Path file = ProfileFileLocation.credentialsFilePath();
            return new AwsKeys(file)
                    .required(
                            AwsOptions.ACCESS_KEY_ID,
                            "is required: there is no key in the worker's environment (AWS_ACCESS_KEY_ID) nor in "
                                    + file + ". For a role set " + AwsOptions.PROVIDER);
        }
    }

    private AwsKeys required(String option, String problem) {
        try {
            last = read().orElseThrow(() -> new InvalidOptionException(option, problem));
        } catch (CharacterCodingException e) {
            throw new InvalidOptionException(option, "can't be taken from " + file + ", which " + TextFile.NOT_UTF_8);
        }
        return this;
    }

    /** While the file is being replaced, this is the previous key. */
    @Override
    public AwsCredentials resolveCredentials() {
        try {
            read().ifPresent(key -> last = key);
            hasWarned = false;
        } catch (CharacterCodingException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn("{} {}. Until then, its previous key is used.", file, TextFile.NOT_UTF_8);
            }
        }
        return last;
    }

    private Optional<AwsCredentials> read() throws CharacterCodingException {
        try {
            // the SDK would take an indented line for the continuation of a value
            String text = TextFile.ascii(Files.readAllBytes(file)).replaceAll("(?m)^\\h+", "");
            return ProfileFile.builder()
                    .type(ProfileFile.Type.CREDENTIALS)
                    .content(text)
                    .build()
                    .profile(profile)
                    .flatMap(AwsKeys::key);
        } catch (CharacterCodingException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<AwsCredentials> key(Profile profile) {
        String id = profile.property(ProfileProperty.AWS_ACCESS_KEY_ID).orElse("");
        String secret = profile.property(ProfileProperty.AWS_SECRET_ACCESS_KEY).orElse("");
        String token = profile.property(ProfileProperty.AWS_SESSION_TOKEN).orElse("");
        if (id.isEmpty() || secret.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }
}
