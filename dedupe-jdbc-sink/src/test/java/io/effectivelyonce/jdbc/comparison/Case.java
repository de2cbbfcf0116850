package io.effectivelyonce.jdbc.comparison;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A schema and a configuration to compare. The first line is the title, and each other begins with a label:
 *
 * <ul>
 *   <li>{@code given}, {@code later}: SQL that runs first, and between the two batches.
 *   <li>{@code all}, {@code A}, {@code B}: a statement for all events, or for one kind. {@code rows}: the rows that
 *       each must change.
 *   <li>{@code table}: table mode writes {@code stock}, with this field of the events as the key.
 *   <li>{@code set}: an option. {@code batch}: the number of events in a batch. {@code keys}: one of
 *       {@link Events.Keys}.
 *   <li>{@code odd}: the value of the field {@code extra} in a few events in the middle of a batch; see
 *       {@link Events#withOddValues}.
 *   <li>{@code ways}: a pattern for the names of the {@link Way}s with which {@link RandomCases} may combine the case.
 *   <li>{@code listen}: a channel whose notifications are compared.
 *   <li>{@code read}: a query whose rows are compared, in place of those of the usual tables.
 *   <li>{@code log}, {@code not}: what the sink's log has, and hasn't. A $ stands for the end of a line.
 * </ul>
 */
public record Case(List<String> lines) {

    /** The paragraphs of a resource. */
    public static Stream<Case> in(String resource) {
        try (InputStream file = Case.class.getResourceAsStream(resource)) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^#.*\n", "");
            return Stream.of(text.strip().split("\n\n"))
                    .map(paragraph -> new Case(paragraph.lines().toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> values(String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label + ": "))
                .map(line -> line.substring(label.length() + 2))
                .toList();
    }

    Optional<String> value(String label) {
        return values(label).stream().findFirst();
    }

    /** Returns this case with a further line. */
    public Case with(String line) {
        return new Case(Stream.concat(lines.stream(), Stream.of(line)).toList());
    }

    Optional<Integer> batch() {
        return value("batch").map(Integer::parseInt);
    }

    /** Adds the case's options to those of a connection. */
    public JdbcSinkProperties configure(JdbcSinkProperties setup) {
        setup.set("foreign.key.wait.ms", "0");
        List<String> names = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(": ", 2);
            if (parts[0].matches("all|A|B")) {
                String name = "s" + names.size();
                names.add(name);
                setup.set("statements." + name + ".sql", parts[1])
                        .set("statements." + name + ".when.in", parts[0].replace("all", "A,B"));
                values("rows").forEach(rows -> setup.set("statements." + name + ".rows", rows));
            }
        }
        if (value("table").isPresent()) {
            setup.set("table.name.format", "stock")
                    .set("insert.mode", "upsert")
                    .set("pk.mode", "record_key")
                    .set("pk.fields", "k");
        } else {
            setup.set("statements", String.join(",", names));
        }
        values("set").forEach(option -> setup.set(option.split("=", 2)[0], option.split("=", 2)[1]));
        return setup;
    }

    @Override
    public String toString() {
        return lines.get(0);
    }
}
