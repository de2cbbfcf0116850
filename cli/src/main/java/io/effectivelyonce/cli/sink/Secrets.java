package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces what config providers have put into a sink's statements and requests with the references to it. */
public final class Secrets {
    private static final Pattern SELECTOR = Pattern.compile("\\$\\{[^}]*}");
    /** The options of clients, whose values get into no statement, document or request. */
    private static final Pattern OF_CLIENTS =
            Pattern.compile("connection\\.|converter|\\.override\\.|^topics|^errors\\.");
    /** A shorter value, such as a port, would be found in all kinds of text. */
    private static final int SHORTEST_SECRET = 6;

    private final Map<String, String> references =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    public Secrets(Sink sink) {
        sink.connector().config().forEach((key, value) -> {
            if (!OF_CLIENTS.matcher(key).find()) {
                sink.worker().referencesIn(value).forEach((secret, reference) -> add(key, secret, reference));
            }
        });
    }

    /** A sink drops the line break at the end of a file, fills in the selectors of a URL, and encodes a form. */
    private void add(String option, String secret, String reference) {
        (option.endsWith(".url") ? SELECTOR.splitAsStream(secret) : Stream.of(secret))
                .map(String::strip)
                .filter(part -> part.length() >= SHORTEST_SECRET)
                .flatMap(part -> Stream.of(part, inForm(part)))
                .forEach(text -> references.put(text, reference));
    }

    private static String inForm(String text) {
        try {
            return URLEncoder.encode(URLDecoder.decode(text, UTF_8), UTF_8);
        } catch (IllegalArgumentException e) {
            return text; // the sink refuses a form with this text
        }
    }

    public String hiddenIn(String text) {
        String shown = text;
        for (Map.Entry<String, String> secret : references.entrySet()) {
            shown = shown.replace(secret.getKey(), secret.getValue());
        }
        return shown;
    }
}
