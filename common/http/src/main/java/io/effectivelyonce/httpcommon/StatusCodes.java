package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.config.ParsingValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Status codes and ranges of them, in the syntax of Confluent's sink: {@code 404,408,500-}; also {@code 200-299} and
 * {@code 2xx}.
 */
public final class StatusCodes {
    public static final ConfigDef.Validator VALIDATOR =
            ParsingValidator.of("status codes and ranges, as in 2xx,404,500-", StatusCodes::parse);

    private static final Pattern RANGE = Pattern.compile("([1-5]\\d\\d)(?:(-)([1-5]\\d\\d)?)?");
    private static final int LAST = 599;

    private record Range(int first, int last) {}

    private final List<Range> ranges;

    private StatusCodes(List<Range> ranges) {
        this.ranges = List.copyOf(ranges);
    }

    /**
     * Parses a list.
     *
     * @throws IllegalArgumentException if it can't be parsed
     */
    public static StatusCodes parse(String text) {
        List<Range> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) {
                continue;
            }
            Matcher range =
                    RANGE.matcher(part.trim().replaceAll("\\s*-\\s*", "-").replaceFirst("(?i)^(\\d)xx$", "$100-$199"));
            if (!range.matches()) {
                throw new IllegalArgumentException("'" + part.trim() + "' is neither a status code nor a range");
            }
            int first = Integer.parseInt(range.group(1));
            int last =
                    range.group(2) == null ? first : range.group(3) == null ? LAST : Integer.parseInt(range.group(3));
            if (last < first) {
                throw new IllegalArgumentException("the range '" + part.trim() + "' ends before it begins");
            }
            ranges.add(new Range(first, last));
        }
        return new StatusCodes(ranges);
    }

    public boolean contains(int status) {
        return ranges.stream().anyMatch(range -> range.first() <= status && status <= range.last());
    }
}
