package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.connect.ConnectorKind.JDBC_SINK;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Detects that a file would take the events of a deployed sink. Unlike the check of {@code status}, this one changes no
 * exit code, so it also warns where two addresses only may be the same, and it needs no password of either sink.
 */
public final class CopiedSinkCheck {
    private CopiedSinkCheck() {}

    /** Returns a warning for each sink that isn't stopped, and whose events the file could take. */
    public static List<String> warnings(Sink file, List<Connector> deployed) {
        return deployed.stream()
                .filter(other -> !other.name().equals(file.name()) && !other.is("STOPPED"))
                .flatMap(other -> file.cluster().asSink(other).stream())
                .flatMap(other -> warning(file, other).stream())
                .toList();
    }

    private static Optional<String> warning(Sink file, Sink other) {
        String option = file.connector().kind() == JDBC_SINK ? "dedupe.consumer" : "delivery.consumer";
        boolean sameGroup = file.connector().group().equals(other.connector().group());
        boolean sameConsumer = !table(file).isEmpty()
                && table(file).equalsIgnoreCase(table(other))
                && value(file, option, file.name()).equals(value(other, option, other.name()))
                && mayShareDatabase(file, other);
        if (!(sameGroup || sameConsumer) || !CommandException.valueOr(() -> sharesTopic(file, other), true)) {
            return Optional.empty();
        }
        String effect = "this file would take events from " + other.name() + ", which reads the same topic ";
        if (sameGroup) {
            return Optional.of(effect + "in the same consumer group; give the file its own consumer.override.group.id"
                    + (sameConsumer ? " and " + option : ""));
        }
        boolean certain = CommandException.valueOr(() -> file.claimsAddress().equals(other.claimsAddress()), false);
        return Optional.of(
                (certain ? "" : "if both record their events in the same table, ") + effect
                        + "under the same consumer name; give the file its own " + option
                        + ". If it is to replace that sink, keep the consumer name and follow docs/guides/changes.md#rename-a-connector");
    }

    private static boolean sharesTopic(Sink file, Sink other) {
        String pattern = file.option("topics.regex");
        return (!pattern.isEmpty() && pattern.equals(other.option("topics.regex")))
                || !Collections.disjoint(file.topics(), other.topics());
    }

    /** One server can have several host names, so only the names of two databases prove that they differ. */
    private static boolean mayShareDatabase(Sink file, Sink other) {
        String option = file.connector().kind() == JDBC_SINK ? "connection.url" : "delivery.connection.url";
        String own = value(file, option, "").replaceAll("^[^?]*/|\\?.*", "");
        String others = value(other, option, "").replaceAll("^[^?]*/|\\?.*", "");
        boolean unresolved = (own + others).contains("}");
        return unresolved || own.equals(others);
    }

    /** Returns the name of the sink's claims table or delivery table without its schema; empty if it has none. */
    private static String table(Sink sink) {
        boolean claims = sink.connector().kind() == JDBC_SINK
                && !value(sink, "dedupe.mode", "").equalsIgnoreCase("none");
        String option = claims ? "dedupe.table.name" : "delivery.table";
        return value(sink, option, sink.connector().kind().defaultOf(option)).replaceAll(".*\\.|[\"`]", "");
    }

    /** A reference that has no value on this machine is compared as it is written. */
    private static String value(Sink sink, String option, String byDefault) {
        String value = CommandException.valueOr(
                () -> sink.option(option), sink.connector().written(option));
        return value.isBlank() ? byDefault : value.strip();
    }
}
