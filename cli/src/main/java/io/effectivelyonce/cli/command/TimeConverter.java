package io.effectivelyonce.cli.command;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a point in time, such as 6h, 2026-12-01 or beginning. A time of day requires a UTC offset, because a guess
 * could be hours off.
 */
final class TimeConverter implements ITypeConverter<Instant> {

    @Override
    public Instant convert(String text) {
        if (text.equals("beginning")) {
            return Instant.EPOCH;
        }
        if (text.matches("\\d{1,6}[smhd]")) {
            return Instant.now().minus(Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
        }
        try {
            return OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00Z")
                    .toInstant();
        } catch (DateTimeException e) {
            throw new TypeConversionException("specify a time such as 30m, 6h, 3d, 2026-12-01 or 2026-12-01T08:00:00Z");
        }
    }
}
