package io.effectivelyonce.cli.connect;

import io.effectivelyonce.core.MessageParts;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The advice for a sink whose ids or versions are offsets, after its topic was recreated or has moved to another
 * cluster. The repair depends on what the new topic contains, which only the operator knows, so the advice leads to the
 * runbook.
 */
public final class ReusedOffsets {
    public static final String PAGE = MessageParts.REUSED_OFFSETS;

    public static final String REMEDY = "follow \"Reused offsets\" in " + PAGE;

    /** Ends the precaution for a sink that has not stopped, because the sinks can't notice every change of a topic. */
    public static final String PRECAUTION =
            ". If the topic was recreated, renamed, moved to another cluster or given more partitions, don't go on, but "
                    + REMEDY;

    private ReusedOffsets() {}

    /**
     * Returns whether the ids or versions of a sink are offsets. The function gives "" for an option that isn't set.
     */
    public static boolean canAffect(UnaryOperator<String> options) {
        return options.apply("key.ignore").equalsIgnoreCase("true")
                || Stream.of("event.id.from", "document.id.from", "version.from")
                        .map(options)
                        .anyMatch(selectors -> selectors.matches("(?s)(.*,)?\\s*offset\\s*(,.*)?"));
    }

    /** Returns whether a task has stopped because of reused offsets. */
    public static boolean haveStopped(Connector connector) {
        return connector.failedWith(MessageParts.REUSED_OFFSETS);
    }
}
