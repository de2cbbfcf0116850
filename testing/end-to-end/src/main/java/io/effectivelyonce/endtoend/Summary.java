package io.effectivelyonce.endtoend;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.AuditSection;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The result of a run of the demo, as JSON for other programs.
 *
 * @param orders orders that were placed and paid
 * @param events outbox rows that were committed
 * @param kills how often the worker was killed with SIGKILL
 * @param offsetResets how often the offsets of a sink were reset to the beginning
 * @param republished records that were published again
 * @param sink the result for the events, the business tables and the e-mail commands
 * @param control the result of the sink without claims
 * @param mails the result for the e-mails
 * @param documents the result for the index of products
 * @param copies the result for the table and the index that are copies of a table of the shop
 * @param deadLettered records in dead letter queues
 * @param seconds from the start of the stack to the last comparison
 */
record Summary(
        long orders,
        long events,
        int kills,
        @JsonProperty("offset_resets") int offsetResets,
        int republished,
        Sink sink,
        Control control,
        Mails mails,
        Documents documents,
        Copies copies,
        @JsonProperty("dead_lettered") long deadLettered,
        long seconds) {

    /**
     * The topics of events, the business tables and the e-mail commands.
     *
     * @param expected the required rows, movements and records
     * @param lost those that are missing or have other content
     * @param doubled surplus rows, movements and records
     * @param duplicates repeated deliveries that the sink recognised by their event ids, at least
     */
    record Sink(long expected, long lost, long doubled, long duplicates) {
        static Sink of(AuditReport report, long duplicates) {
            return new Sink(
                    report.expected(AuditSection.EFFECTS),
                    report.count(AuditSection.EFFECTS, ViolationKind.LOST) + report.wrong(AuditSection.EFFECTS),
                    report.count(AuditSection.EFFECTS, ViolationKind.DOUBLED),
                    duplicates);
        }
    }

    /**
     * The invoices of the sink without claims.
     *
     * @param doubled surplus invoices
     */
    record Control(long doubled) {}

    /**
     * The e-mails that the provider accepted.
     *
     * @param expected the required e-mails, one for each order
     * @param accepted the accepted e-mails, including repeated ones
     * @param lost those that weren't accepted or have other content
     * @param doubled surplus e-mails: those that were accepted again
     * @param controlDoubled the same for the provider without idempotency keys
     */
    record Mails(
            long expected,
            long accepted,
            long lost,
            long doubled,
            @JsonProperty("control_doubled") long controlDoubled) {
        static Mails of(AuditReport report) {
            return new Mails(
                    report.expected(AuditSection.MAILS),
                    report.found(AuditSection.MAILS),
                    report.count(AuditSection.MAILS, ViolationKind.LOST) + report.wrong(AuditSection.MAILS),
                    report.count(AuditSection.MAILS, ViolationKind.DOUBLED),
                    report.mailsDoubledByControl());
        }
    }

    /**
     * The index of products.
     *
     * @param expected products
     * @param wrong documents that are missing or don't have the newest version of their product
     * @param stale deliveries of older versions that the index refused, at least
     */
    record Documents(long expected, long wrong, long stale) {
        static Documents of(AuditReport report, long stale) {
            return new Documents(
                    report.expected(AuditSection.DOCUMENTS),
                    report.count(AuditSection.DOCUMENTS, ViolationKind.LOST)
                            + report.count(AuditSection.DOCUMENTS, ViolationKind.DOUBLED)
                            + report.wrong(AuditSection.DOCUMENTS),
                    stale);
        }
    }

    /**
     * The table and the index that are copies of a table of the shop.
     *
     * @param expected the required rows and documents
     * @param lost those that are missing
     * @param doubled surplus rows and documents
     * @param wrong those with a field that differs from the source, or that must not exist
     */
    record Copies(long expected, long lost, long doubled, long wrong) {
        static Copies of(AuditReport report) {
            return new Copies(
                    report.expected(AuditSection.COPIES),
                    report.count(AuditSection.COPIES, ViolationKind.LOST),
                    report.count(AuditSection.COPIES, ViolationKind.DOUBLED),
                    report.wrong(AuditSection.COPIES));
        }
    }

    /** Writes the summary as one JSON object. */
    void write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, new ObjectMapper().writeValueAsString(this) + System.lineSeparator());
    }
}
