package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import io.effectivelyonce.smtp.config.MailOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.template.AddressTemplate;
import io.effectivelyonce.smtp.template.HeaderTemplate;
import io.effectivelyonce.smtp.template.HeaderText;
import io.effectivelyonce.smtp.template.Mailbox;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** Fills the templates of a mail with the values of a record. */
public final class MailRenderer {
    private static final String ANY_FILE = "application/octet-stream";
    private static final int MAX_FILE_NAME_LENGTH = 255;
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    /** An event id that can be a part of a Message-ID as it is. */
    private static final Pattern PLAIN_ID = Pattern.compile("[\\w-]{1,64}");

    private static final int HASH_BYTES = 12;

    private record AddressHeader(String name, String option, AddressTemplate template) {}

    private final OptionValues options;
    private final EventIdExtractor ids;
    private final Function<SinkRecord, String> consumers;
    private final UnavailableValue unavailable;
    private final ValueWriter values;
    private final List<AddressHeader> addresses;
    private final RecordTemplate subject;
    private final List<HeaderTemplate> headers;
    private final Map<String, MustacheTemplate> bodies;
    private final Optional<Placeholder> attachment;
    private final RecordTemplate attachmentName;

    public MailRenderer(SmtpSinkConfig config) {
        this.options = config.values();
        this.ids = config.eventId();
        this.consumers = config.consumers();
        this.unavailable = UnavailableValue.of(options);
        this.values = new ValueWriter(
                new ValueFormat(true, false, unavailable), Map.of(), this::eventId, config.templateTexts());
        this.addresses = List.of(
                addressHeader(MailContent.FROM, MailOptions.FROM),
                addressHeader(MailContent.TO, MailOptions.TO),
                addressHeader(MailContent.CC, MailOptions.CC),
                addressHeader(MailContent.BCC, MailOptions.BCC),
                addressHeader(MailContent.REPLY_TO, MailOptions.REPLY_TO));
        this.subject = RecordTemplate.parse(options.text(MailOptions.SUBJECT));
        this.headers =
                HeaderTemplate.parse(options.text(MailOptions.HEADERS), options.text(MailOptions.HEADER_SEPARATOR));
        this.bodies = MustacheTemplate.byOption(options);
        this.attachment =
                RecordTemplate.parse(options.text(MailOptions.ATTACHMENT)).single();
        this.attachmentName = RecordTemplate.parse(options.text(MailOptions.ATTACHMENT_NAME));
    }

    private AddressHeader addressHeader(String name, String option) {
        return new AddressHeader(name, option, AddressTemplate.parse(options.text(option)));
    }

    String eventId(SinkRecord record) {
        return ids.require(record, EventIdOptions.onMissingId(options)).text();
    }

    /**
     * Returns what the mail for a record says.
     *
     * @throws RecordException if the record is invalid; the message names the option
     */
    public MailContent render(SinkRecord record) {
        String eventId = eventId(record);
        Map<String, List<Mailbox>> mailboxes = new LinkedHashMap<>();
        for (AddressHeader header : addresses) {
            mailboxes.put(
                    header.name(),
                    within(header.option(), () -> header.template().render(record, values)));
        }
        List<Mailbox> senders = mailboxes.get(MailContent.FROM);
        if (senders.size() != 1) {
            throw new RecordException(
                    MailOptions.FROM + ": a mail needs exactly one sender; let the producer write one address");
        }
        return new MailContent(
                messageId(consumers.apply(record), eventId, senders.get(0).domain()),
                mailboxes,
                headers(record),
                body(Markup.TEXT, record),
                body(Markup.HTML, record),
                attachment(record));
    }

    /**
     * The id begins with the event id, for which an operator can search the server's log. The hash keeps the mails of
     * two consumers apart, because some mailboxes drop a mail whose Message-ID they know.
     */
    private static String messageId(String consumer, String eventId, String domain) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest((consumer + '\0' + eventId).getBytes(StandardCharsets.UTF_8));
            String readable = PLAIN_ID.matcher(eventId).matches() ? eventId + "." : "";
            return "<" + readable + HexFormat.of().formatHex(hash, 0, HASH_BYTES) + "@" + domain + ">";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private List<Map.Entry<String, String>> headers(SinkRecord record) {
        List<Map.Entry<String, String>> rendered = new ArrayList<>();
        rendered.add(Map.entry(
                MailContent.SUBJECT,
                headerText(MailOptions.SUBJECT, subject, record).orElse("")));
        for (HeaderTemplate header : headers) {
            headerText(MailOptions.HEADERS, header.value(), record)
                    .ifPresent(text -> rendered.add(Map.entry(header.name(), text)));
        }
        return rendered;
    }

    private Optional<String> headerText(String option, RecordTemplate template, SinkRecord record) {
        return within(option, () -> values.render(template, record).map(HeaderText::requireValid));
    }

    private Optional<String> body(Markup markup, SinkRecord record) {
        MustacheTemplate template = bodies.get(markup.option());
        if (template == null) {
            return Optional.empty();
        }
        String text = (String) template.render(record, values).value();
        return Optional.of(within(markup.option(), () -> HeaderText.requireUnicode(text)));
    }

    private Optional<MailContent.Attachment> attachment(SinkRecord record) {
        if (attachment.isEmpty() || within(MailOptions.ATTACHMENT, () -> values.isLeftOut(attachment.get(), record))) {
            return Optional.empty();
        }
        byte[] content = within(MailOptions.ATTACHMENT, () -> bytes(values.select(attachment.get(), record)));
        String name =
                headerText(MailOptions.ATTACHMENT_NAME, attachmentName, record).orElse("");
        if (name.isBlank() || name.length() > MAX_FILE_NAME_LENGTH) {
            throw new RecordException(MailOptions.ATTACHMENT_NAME + ": the name must have 1 to " + MAX_FILE_NAME_LENGTH
                    + " characters; use another field");
        }
        return Optional.of(new MailContent.Attachment(
                name, options.optional(MailOptions.ATTACHMENT_TYPE).orElseGet(() -> typeOf(name)), content));
    }

    private byte[] bytes(SelectedValue selected) {
        Object value = UnionStructs.unwrap(selected).value();
        if (ConnectValues.isBytes(value)) {
            return unavailable.requireNotIn(ConnectValues.bytes(value));
        }
        try {
            if (value instanceof String text) {
                return unavailable.requireNotIn(
                        Base64.getDecoder().decode(WHITE_SPACE.matcher(text).replaceAll("")));
            }
        } catch (IllegalArgumentException e) {
            // The exception quotes a character of the value, and the message below says enough.
        }
        throw new RecordException(
                "the value is neither bytes nor base64; let the producer write the file's content, because the sink reads no file or URL");
    }

    private static String typeOf(String name) {
        String type =
                URLConnection.guessContentTypeFromName("file" + name.substring(Math.max(0, name.lastIndexOf('.'))));
        return type == null || type.startsWith("message/") || type.startsWith("multipart/") ? ANY_FILE : type;
    }

    /** Renders a part of the mail, and adds its option to the message if that fails. */
    private static <T> T within(String option, Supplier<T> rendering) {
        try {
            return rendering.get();
        } catch (RecordException e) {
            throw e.withContext(option);
        }
    }
}
