package io.effectivelyonce.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;

/** How values are written for a terminal. */
public final class Texts {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final Pattern INVALID_VALUE = Pattern.compile("(?s)Invalid value .*?( for configuration |$)");

    private Texts() {}

    /** Kafka's message about an invalid option quotes the value, also if it comes from a config provider. */
    public static String withoutInvalidValue(String message) {
        return INVALID_VALUE.matcher(message).replaceAll("Invalid value for configuration ");
    }

    public static String messageOf(Exception failure) {
        return withoutInvalidValue(String.valueOf(failure.getMessage()));
    }

    /**
     * The message of the innermost Kafka exception, because Kafka's clients wrap the reason in "Failed to construct". Other causes, such as
     * those about sasl.jaas.config, are left out, because they may quote a password.
     */
    public static String reasonOf(KafkaException e) {
        return !(e instanceof ConnectException) && e.getCause() instanceof KafkaException cause
                ? reasonOf(cause)
                : messageOf(e);
    }

    /** Escapes, as JSON does, the characters that could move the cursor or reorder the line. */
    public static String escaped(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(found.group()
                        .chars()
                        .mapToObj(unit -> unit == '\n' ? "\\n" : "\\u%04x".formatted(unit))
                        .collect(Collectors.joining())));
    }

    /** The text in lines that are broken between words. */
    static List<String> wrapped(String text, int columns, String indent) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > columns) {
            int cut = rest.lastIndexOf(' ', columns);
            cut = cut > indent.length() ? cut : rest.indexOf(' ', columns);
            if (cut < 0) {
                break;
            }
            lines.add(rest.substring(0, cut));
            rest = indent + rest.substring(cut + 1);
        }
        lines.add(rest);
        return lines;
    }

    /** Null stays null. */
    public static String of(byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    /** The last header of this name; empty also if it is null. */
    public static Optional<String> header(ConsumerRecord<?, ?> record, String name) {
        return Optional.ofNullable(record.headers().lastHeader(name)).map(header -> of(header.value()));
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The value as a text, number, map or null. */
    static Object plain(Object value) {
        if (value instanceof Optional<?> optional) {
            return plain(optional.orElse(null));
        }
        if (value instanceof Instant time) {
            return time.truncatedTo(ChronoUnit.SECONDS).toString();
        }
        if (value instanceof Enum<?> constant) {
            return word(constant);
        }
        if (value instanceof Number) {
            return new BigDecimal(value.toString());
        }
        return value == null || value instanceof Boolean || value instanceof Map ? value : value.toString();
    }
}
