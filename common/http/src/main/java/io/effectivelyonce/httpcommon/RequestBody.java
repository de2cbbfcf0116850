package io.effectivelyonce.httpcommon;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * The body of a request, optionally compressed with gzip.
 *
 * @param parts the bytes to send, one part after the other; not copied
 * @param encoding the value of {@code Content-Encoding}; empty for none
 * @param plainLength the number of bytes before compression
 */
public record RequestBody(List<byte[]> parts, Optional<String> encoding, int plainLength) {

    public static RequestBody plain(List<byte[]> parts) {
        return new RequestBody(parts, Optional.empty(), length(parts));
    }

    public static RequestBody compressed(List<byte[]> parts) {
        int plain = length(parts);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(plain / 4 + 64);
        try (OutputStream gzip = new GZIPOutputStream(compressed, 8192)) {
            for (byte[] part : parts) {
                gzip.write(part);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory does not fail", e);
        }
        return new RequestBody(List.of(compressed.toByteArray()), Optional.of("gzip"), plain);
    }

    /** The number of bytes to send. */
    public int length() {
        return length(parts);
    }

    private static int length(List<byte[]> parts) {
        return parts.stream().mapToInt(part -> part.length).sum();
    }

    /**
     * The body for the HTTP client. Its length is sent in advance, because some proxies don't support chunked requests.
     */
    public BodyPublisher publisher() {
        return BodyPublishers.fromPublisher(BodyPublishers.ofByteArrays(parts), length());
    }
}
