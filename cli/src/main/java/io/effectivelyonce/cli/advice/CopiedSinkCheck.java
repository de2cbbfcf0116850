package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;

/**
 * Detects that a configuration file has the same consumer group as a deployed sink, and would therefore consume some of
 * that sink's events. No task can detect this. A shared consumer name needs no such check, because it makes the task
 * fail.
 */
public final class CopiedSinkCheck {
    private CopiedSinkCheck() {}

    /** Returns a warning for each sink that isn't stopped, and whose events the file could take. */
    public static List<String> warnings(Sink file, List<Connector> deployed) {
        return deployed.stream()
                .filter(other -> !other.name().equals(file.name()) && !other.is("STOPPED"))
                .filter(other -> other.group().equals(file.connector().group()))
                .flatMap(other -> file.cluster().asSink(other).stream())
                .filter(file::mayShareTopic)
                .map(other -> "this file would take events from " + other.name() + ", which reads the same topic in the"
                        + " same consumer group. If the file replaces that sink, keep the group, and stop that sink first."
                        + " If it is a further sink, give it its own consumer.override.group.id, with which it reads the"
                        + " topic from the beginning")
                .toList();
    }
}
