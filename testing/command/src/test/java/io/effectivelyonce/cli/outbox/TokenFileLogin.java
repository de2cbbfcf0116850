package io.effectivelyonce.cli.outbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;

/** A login plugin for PostgreSQL's driver. Like those of the clouds, it reads a property of its own. */
public final class TokenFileLogin implements AuthenticationPlugin {
    private final Path token;

    public TokenFileLogin(Properties properties) {
        this.token = Path.of(properties.getProperty("token.file"));
    }

    @Override
    public char[] getPassword(AuthenticationRequestType type) {
        try {
            return Files.readString(token).toCharArray();
        } catch (IOException e) {
            throw new IllegalStateException("this machine has no identity", e);
        }
    }
}
