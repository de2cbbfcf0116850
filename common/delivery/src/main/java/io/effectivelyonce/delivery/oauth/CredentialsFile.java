package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.config.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** A file whose entries override the credential options. */
public final class CredentialsFile {
    private CredentialsFile() {}

    /**
     * Reads the entries.
     *
     * @throws IOException if it can't be read, or isn't UTF-8
     * @throws IllegalArgumentException if it isn't a properties file
     */
    public static Properties read(Path file) throws IOException {
        Properties entries = new Properties();
        entries.load(new StringReader(TextFile.utf8(Files.readAllBytes(file))));
        return entries;
    }
}
