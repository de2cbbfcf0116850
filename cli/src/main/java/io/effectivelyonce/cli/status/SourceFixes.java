package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.SendFailure;
import io.effectivelyonce.core.config.RawOptions;
import java.util.Map;

/**
 * The fixes for a source that has failed at a row or a DDL statement. None of them changes the row, because Debezium
 * would still read the original from the write-ahead log or the binary log.
 */
final class SourceFixes {
    /** Debezium's ParsingException and MultipleParsingExceptions are in this package. */
    static final String UNPARSED_DDL = "io.debezium.text.";

    private static final String MAX_BYTES = "event.max.bytes";
    private static final String WITHOUT_KEY = "correct the option that selects the key if it is wrong; if only this row"
            + " has no key, give the topic cleanup.policy=delete together with retention.ms=-1";

    private SourceFixes() {}

    static String of(SendFailure failure) {
        return switch (failure.kind()) {
            case TOO_LARGE_FOR_PRODUCER ->
                "raise the topic's max.message.bytes and the connector's producer.override.max.request.size above that"
                        + " size";
            case TOO_LARGE_FOR_TOPIC ->
                "raise max.message.bytes of the first topic that the worker's log shows after \"failed to send record"
                        + " to\"";
            case NO_KEY -> WITHOUT_KEY;
            case INVALID_BATCH ->
                "the worker's log has the topic and the reason after \"failed to send record to\". If the topic is"
                        + " compacted, " + WITHOUT_KEY;
            case INVALID_TIMESTAMP ->
                "raise the topic's message.timestamp.after.max.ms, or message.timestamp.before.max.ms for an old event";
            case ILLEGAL_TOPIC ->
                "correct the option that produces this name, or add a RegexRouter that renames the topic";
            case MISSING_PARTITION -> "add that partition to the topic, or correct the option that chooses it";
            case MISSING_TOPIC -> "create the topic; if it exists, check the brokers";
            case UNCONFIRMED ->
                "create any topic of the connector that was deleted, with as many partitions as it had, and check the brokers";
        };
    }

    static String ofUnparsedDdl(Connector connector) {
        return "Debezium can't follow a DDL statement; GET " + connector.path("status") + " has the"
                + " ParsingException. If that mentions a table that the connector doesn't capture, set"
                + " schema.history.internal.skip.unparseable.ddl=true and leave it set. For its risk, and for a change"
                + " of the outbox, see docs/reference/outbox-rules.md#if-debezium-fails-at-a-ddl-statement";
    }

    static String ofInvalidRow(Connector connector) {
        if (connector.failedWith("'op' should be an operation that ")) {
            return "if that operation was intended, set that option of the transform to drop, or to warn for an update;"
                    + " a quarantine doesn't apply to it";
        }
        if (connector.failedWith(", which StringConverter would lose") || connector.failedWith("of a large object")) {
            return "edit the connector as the error says; a quarantine doesn't apply, because every row has this"
                    + " problem";
        }
        Map<String, String> router = connector.outboxRouter().orElse(Map.of());
        boolean quarantines = RawOptions.text(router, "behavior.on.invalid.row").equalsIgnoreCase("quarantine");
        // An oversized row that is also invalid for another reason fails with that reason.
        if (connector.failedWith("(" + MAX_BYTES + ")") || (quarantines && router.containsKey(MAX_BYTES))) {
            return "raise the transform's " + MAX_BYTES + " above the row's size, because a larger"
                    + " row can't be quarantined. The topic's max.message.bytes and the connector's"
                    + " producer.override.max.request.size must be higher still";
        }
        return "if a table.field option of the transform specifies the wrong column, correct it. If only this row is"
                + " wrong and outbox-source polls it, correct the row and restart the task. Otherwise give the"
                + " transform the options behavior.on.invalid.row=quarantine and quarantine.topic, with its prefix,"
                + " and create that topic";
    }
}
