package io.effectivelyonce.cli.command;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a time such as 6h, 2026-12-01 or beginning. A time of day needs its UTC offset, because a guess could be hours off. */
final class TimeConverter implements ITypeConverter<Instant> {
    private static final Pattern AGO = Pattern.compile("(\\d{1,6})([smhd])");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

    @Override
    public Instant convert(String text) {
        if (text.equals("beginning")) {
            return Instant.EPOCH;
        }
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            return Instant.now().minus(Long.parseLong(ago.group(1)), UNITS.get(ago.group(2)));
        }
        try {
            return OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00Z")
                    .toInstant();
        } catch (DateTimeException e) {
            throw new TypeConversionException("write a time like 30m, 6h, 3d, 2026-12-01 or 2026-12-01T08:00:00Z");
        }
    }
}
