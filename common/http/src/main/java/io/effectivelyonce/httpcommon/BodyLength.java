package io.effectivelyonce.httpcommon;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpMessage;

/**
 * Determines where a response body ends. A repeated length, which some proxies send, is accepted, and transfer codings
 * other than chunked are ignored.
 */
final class BodyLength {
    static final long UNTIL_CLOSED = ContentLengthStrategy.UNDEFINED;

    private static final Pattern NUMBER = Pattern.compile("\\+?\\d{1,18}");

    private BodyLength() {}

    /**
     * The length, or a constant of {@link ContentLengthStrategy}; empty if the headers contradict each other or can't
     * be read.
     */
    static OptionalLong of(HttpMessage response) {
        if (values(response, HttpHeaders.TRANSFER_ENCODING).contains("chunked")) {
            return OptionalLong.of(ContentLengthStrategy.CHUNKED);
        }
        List<String> lengths = values(response, HttpHeaders.CONTENT_LENGTH);
        if (lengths.isEmpty()) {
            return OptionalLong.of(UNTIL_CLOSED);
        }
        return lengths.size() == 1 && NUMBER.matcher(lengths.get(0)).matches()
                ? OptionalLong.of(Long.parseLong(lengths.get(0)))
                : OptionalLong.empty();
    }

    private static List<String> values(HttpMessage response, String name) {
        return Arrays.stream(response.getHeaders(name))
                .flatMap(header -> Arrays.stream(header.getValue().split(",", -1)))
                .map(value -> value.trim().toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }
}
