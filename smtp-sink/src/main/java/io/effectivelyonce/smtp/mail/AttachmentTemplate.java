package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.UnionStructs;
import io.effectivelyonce.smtp.config.AttachmentOptions;
import io.effectivelyonce.smtp.template.Base64Text;
import io.effectivelyonce.smtp.template.HeaderText;
import java.net.URLConnection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Renders the content, name and type of one attachment for a record.
 *
 * <p>Every email carries all constant inline images, even those that its template doesn't show.
 */
final class AttachmentTemplate {
    private static final String ANY_FILE = "application/octet-stream";
    private static final int MAX_FILE_NAME_LENGTH = 255;

    /** The types that some versions of the JDK don't know. */
    private static final Map<String, String> TYPES =
            Map.of(".csv", "text/csv", ".ics", "text/calendar", ".vcf", "text/vcard", ".webp", "image/webp");

    private final AttachmentOptions optionNames;
    private final UnavailableValue unavailable;

    /** The field with the content; empty if the content is {@link #constant}. */
    private final Optional<Placeholder> field;

    private final RecordTemplate name;
    private final Optional<String> type;
    private final Optional<String> contentId;

    /** All emails share this content, because a poll of 500 small records would otherwise hold 500 copies of it. */
    private final Optional<FileContent> constant;

    AttachmentTemplate(AttachmentOptions optionNames, OptionValues options) {
        this.optionNames = optionNames;
        this.unavailable = UnavailableValue.of(options);
        this.field = RecordTemplate.parse(options.text(optionNames.content())).single();
        this.constant = Base64Text.decode(options.text(optionNames.content())).map(FileContent::new);
        this.name = RecordTemplate.parse(options.optional(optionNames.name()).orElse(optionNames.id()));
        this.type = options.optional(optionNames.type());
        this.contentId = optionNames.isInline(options) ? Optional.of(optionNames.id()) : Optional.empty();
    }

    /**
     * Returns the attachment, or empty if its field is optional and has no content.
     *
     * @throws RecordException if the record is invalid; the message identifies the option
     */
    Optional<MailContent.Attachment> render(SinkRecord record, ValueWriter values) {
        Optional<FileContent> content = constant.isPresent()
                ? constant
                : MailRenderer.within(optionNames.content(), () -> contentOf(field.orElseThrow(), record, values));
        if (content.isEmpty()) {
            return Optional.empty();
        }
        String fileName = MailRenderer.within(optionNames.name(), () -> fileName(record, values));
        return Optional.of(new MailContent.Attachment(
                fileName, typeOf(fileName, content.get()), contentId, content.get(), constant.isPresent()));
    }

    private Optional<FileContent> contentOf(Placeholder placeholder, SinkRecord record, ValueWriter values) {
        if (values.isLeftOut(placeholder, record)) {
            return Optional.empty();
        }
        byte[] bytes = unavailable.requireNotIn(
                bytes(UnionStructs.unwrap(values.select(placeholder, record)).value()));
        return bytes.length == 0 && placeholder.isOptional() ? Optional.empty() : Optional.of(new FileContent(bytes));
    }

    private static byte[] bytes(Object value) {
        if (ConnectValues.isBytes(value)) {
            return ConnectValues.bytes(value);
        }
        Optional<byte[]> decoded = value instanceof String text ? Base64Text.decode(text) : Optional.empty();
        return decoded.orElseThrow(() -> new RecordException(
                "the value is neither bytes nor base64; change the producer to write the file's content,"
                        + " because the sink reads no file or URL"));
    }

    private String fileName(SinkRecord record, ValueWriter values) {
        String text =
                HeaderText.onOneLine(values.render(name, record).orElse("")).strip();
        if (text.isEmpty() || text.length() > MAX_FILE_NAME_LENGTH) {
            throw new RecordException(
                    "the name must have 1 to " + MAX_FILE_NAME_LENGTH + " characters; use another field");
        }
        return text;
    }

    /** Readers take text without a charset for ASCII. The charset of text that isn't UTF-8 can't be known. */
    private String typeOf(String fileName, FileContent content) {
        String mediaType = type.orElseGet(() -> guessType(fileName));
        String lowerCase = mediaType.toLowerCase(Locale.ROOT);
        boolean lacksCharset = lowerCase.startsWith("text/") && !lowerCase.contains("charset=");
        return lacksCharset && content.isUtf8() ? mediaType + "; charset=UTF-8" : mediaType;
    }

    private static String guessType(String fileName) {
        String extension =
                fileName.substring(Math.max(0, fileName.lastIndexOf('.'))).toLowerCase(Locale.ROOT);
        String guess = TYPES.getOrDefault(extension, URLConnection.guessContentTypeFromName("file" + extension));
        return guess == null || guess.startsWith("message/") || guess.startsWith("multipart/") ? ANY_FILE : guess;
    }
}
