package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.IdTable;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.List;
import java.util.Locale;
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
        String option = file.traits().idTable().map(IdTable::consumerOption).orElse("");
        boolean sameGroup = file.connector().group().equals(other.connector().group());
        boolean sameConsumer = !option.isEmpty()
                && tableAndConsumer(file).equals(tableAndConsumer(other))
                && mayShareDatabase(file, other);
        if (!(sameGroup || sameConsumer) || !file.mayShareTopic(other)) {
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

    /** One server can have several host names, so only the names of two databases prove that they differ. */
    private static boolean mayShareDatabase(Sink file, Sink other) {
        String ofFile = file.traits().address().database();
        String others = other.traits().address().database();
        boolean unresolved = (ofFile + others).contains("}");
        return unresolved || ofFile.equals(others);
    }

    /** The table's name is without its schema, which can depend on the login. */
    private static Optional<List<String>> tableAndConsumer(Sink sink) {
        SinkTraits traits = sink.traits();
        return traits.idTable()
                .map(table -> List.of(
                        traits.meaning(table.nameOption())
                                .replaceFirst(".*\\.", "")
                                .toLowerCase(Locale.ROOT),
                        traits.text(table.consumerOption())));
    }
}
