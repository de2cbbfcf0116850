package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.smtp.config.MailOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import java.time.Instant;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts a record to its encoded email, within the limits for size and recipients. */
public final class MailConverter implements RecordConverter<Mail> {
    private static final Logger LOG = LoggerFactory.getLogger(MailConverter.class);

    /** The memory of the objects that an email and its delivery need, without their text. */
    private static final int OVERHEAD = 664;

    private final MailRenderer renderer;

    private final String onNull;
    private final int maxBytes;
    private final int maxRecipients;

    /** A user who has chosen to ignore tombstones needs no warning of them. */
    private boolean logsNextTombstone;

    public MailConverter(SmtpSinkConfig config) {
        this.renderer = new MailRenderer(config);
        this.onNull = config.values().text(MailOptions.ON_NULL);
        this.logsNextTombstone = !config.values().isSet(MailOptions.ON_NULL);
        this.maxBytes = config.values().getInt(MailOptions.MAX_BYTES);
        this.maxRecipients = config.values().getInt(MailOptions.MAX_RECIPIENTS);
    }

    @Override
    public Conversion<Mail> convert(SinkRecord record) {
        if (record.value() == null) {
            return tombstone(record);
        }
        MailContent content = renderer.render(record);
        checkRecipients(content.recipients().size());
        // An email that is too large before its encoding is refused without that work.
        checkSize((long) content.text().orElse("").length()
                + content.html().orElse("").length()
                + content.attachments().stream()
                        .mapToLong(file -> file.content().base64().length)
                        .sum());
        Mail mail = new Mail(
                renderer.eventId(record), Request.keyOf(record), content, MimeComposer.compose(content, Instant.now()));
        checkSize(mail.size());
        return new Converted<>(mail, memoryOf(mail) - sharedMemoryOf(content), /* needsValue= */ false);
    }

    private Conversion<Mail> tombstone(SinkRecord record) {
        if (!onNull.equals("ignore")) {
            throw new RecordException(
                    onNull.equals("fail") ? Reaction.FAIL : Reaction.REJECT,
                    "the value is null; set behavior.on.null.values to choose what happens to such records");
        }
        if (logsNextTombstone) {
            logsNextTombstone = false;
            LOG.warn(
                    "{}: the record is counted as filtered, because its value is null. Further such records are not logged.",
                    Coordinates.of(record));
        }
        return new Filtered<>();
    }

    private void checkRecipients(int count) {
        if (count == 0) {
            throw new RecordException(
                    "the email has no recipient; change the producer to write an address for " + MailOptions.TO);
        }
        if (count > maxRecipients) {
            throw new RecordException(
                    "the email has " + count + " recipients, and " + MailOptions.MAX_RECIPIENTS + " is " + maxRecipients
                            + "; write several events, or raise the option if the server accepts more");
        }
    }

    private void checkSize(long bytes) {
        if (bytes > maxBytes) {
            throw new RecordException("the email has at least " + bytes + " bytes, and " + MailOptions.MAX_BYTES
                    + " is " + maxBytes + "; make it smaller, or raise the option if the server accepts more");
        }
    }

    private static long memoryOf(Mail mail) {
        return OVERHEAD
                + mail.chunks().stream()
                        .mapToLong(chunk -> SizeEstimator.ofArray(chunk.length))
                        .sum()
                + SizeEstimator.ofArray(mail.body().length)
                + SizeEstimator.ofString(mail.eventId())
                + SizeEstimator.ofString(mail.messageId())
                + SizeEstimator.ofString(mail.sender())
                + mail.recipients().stream().mapToLong(SizeEstimator::ofString).sum();
    }

    /** The heap has a constant attachment once, however many emails wait. */
    private static long sharedMemoryOf(MailContent content) {
        return content.attachments().stream()
                .filter(MailContent.Attachment::isShared)
                .mapToLong(file -> SizeEstimator.ofArray(file.content().base64().length))
                .sum();
    }
}
