package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.delivery.template.FormatOptions;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.smtp.config.AttachmentOptions;
import io.effectivelyonce.smtp.config.MailOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.template.AddressTemplate;
import io.effectivelyonce.smtp.template.HeaderTemplate;
import io.effectivelyonce.smtp.template.HeaderText;
import io.effectivelyonce.smtp.template.Mailbox;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** Fills the templates of an email with the values of a record. */
public final class MailRenderer {
    /** An event ID that can be a part of a Message-ID as it is. */
    private static final Pattern PLAIN_ID = Pattern.compile("[\\w-]{1,64}");

    private static final int HASH_BYTES = 12;

    private record AddressHeader(String name, String option, AddressTemplate template) {}

    private final OptionValues options;
    private final EventIdExtractor ids;
    private final String consumer;
    private final ValueWriter values;
    private final List<AddressHeader> addresses;
    private final AddressTemplate bounceAddress;
    private final FormatOptions formats;
    private final LocalizedOption<RecordTemplate> subjects;
    private final List<HeaderTemplate> headers;
    private final Map<String, MustacheTemplate> bodies;
    private final List<AttachmentTemplate> attachments;
    private final DeleteTargetCheck deleteTargets;

    /** The selectors that identify an email's recipients or its event, by option. */
    private final Map<String, List<Selector>> addressing = new LinkedHashMap<>();

    public MailRenderer(SmtpSinkConfig config) {
        this.options = config.values();
        this.ids = config.eventId();
        this.consumer = config.consumer();
        this.values = new ValueWriter(
                new ValueFormat(/* compactMaps= */ true, /* numericDates= */ false, UnavailableValue.of(options)),
                Map.of(),
                this::eventId,
                config.templateTexts(),
                Risk.SHADOWED_FIELDS.isAcceptedIn(options.configured()));
        this.addresses = List.of(
                addressHeader(MailContent.FROM, MailOptions.FROM),
                addressHeader(MailContent.TO, MailOptions.TO),
                addressHeader(MailContent.CC, MailOptions.CC),
                addressHeader(MailContent.BCC, MailOptions.BCC),
                addressHeader(MailContent.REPLY_TO, MailOptions.REPLY_TO));
        this.bounceAddress = AddressTemplate.parse(options.text(MailOptions.BOUNCE));
        this.formats = new FormatOptions(options);
        this.subjects = new LocalizedOption<>(options, MailOptions.SUBJECT, RecordTemplate::parse);
        this.headers =
                HeaderTemplate.parse(options.text(MailOptions.HEADERS), options.text(MailOptions.HEADER_SEPARATOR));
        this.bodies = MustacheTemplate.byOption(options, formats);
        this.attachments = AttachmentOptions.of(options).stream()
                .map(keys -> new AttachmentTemplate(keys, options))
                .toList();
        this.deleteTargets = new DeleteTargetCheck(options.configured());
        for (String option : List.of(MailOptions.TO, MailOptions.CC, MailOptions.BCC)) {
            addressing.put(option, AddressTemplate.parse(options.text(option)).selectors());
        }
        addressing.put(EventIdOptions.FROM, ids.selectors());
    }

    private AddressHeader addressHeader(String name, String option) {
        return new AddressHeader(name, option, AddressTemplate.parse(options.text(option)));
    }

    String eventId(SinkRecord record) {
        return ids.require(record, EventIdOptions.onMissingId(options)).text();
    }

    /**
     * Returns the contents of the email for a record.
     *
     * @throws RecordException if the record is invalid; the message identifies the option
     */
    public MailContent render(SinkRecord record) {
        deleteTargets.requireRealAddress(record, addressing);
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
                    MailOptions.FROM + ": an email needs exactly one sender; change the producer to write one address");
        }
        return new MailContent(
                messageId(consumer, eventId, senders.get(0).domain()),
                within(MailOptions.BOUNCE, () -> bounceAddress(record)),
                mailboxes,
                headers(record),
                body(Markup.TEXT, record),
                body(Markup.HTML, record),
                attachments.stream()
                        .flatMap(each -> each.render(record, values).stream())
                        .toList());
    }

    private Optional<Mailbox> bounceAddress(SinkRecord record) {
        List<Mailbox> mailboxes = bounceAddress.render(record, values);
        if (mailboxes.size() > 1) {
            throw new RecordException("bounces go to only one address; change the producer to write one address");
        }
        return mailboxes.stream().findFirst();
    }

    /**
     * The ID begins with the event ID, for which an operator can search the server's log. The hash keeps the emails of
     * two consumers apart, because some mailboxes drop an email whose Message-ID they know.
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
        rendered.add(Map.entry(MailContent.SUBJECT, subject(record)));
        for (HeaderTemplate header : headers) {
            within(MailOptions.HEADERS, () -> header.render(record, values))
                    .ifPresent(text -> rendered.add(Map.entry(header.name(), text)));
        }
        return rendered;
    }

    private String subject(SinkRecord record) {
        LocalizedOption.Variant<RecordTemplate> variant = subjects.choose(formats.locale(record, values));
        return within(
                variant.option(),
                () -> HeaderText.onOneLine(
                        values.render(variant.value(), record).orElse("")));
    }

    private Optional<String> body(Markup markup, SinkRecord record) {
        MustacheTemplate template = bodies.get(markup.option());
        if (template == null) {
            return Optional.empty();
        }
        String text = (String) template.render(record, values).value();
        return Optional.of(within(markup.option(), () -> HeaderText.requireUnicode(text)));
    }

    /** Renders a part of the email, and adds its option to the message if that fails. */
    static <T> T within(String option, Supplier<T> rendering) {
        try {
            return rendering.get();
        } catch (RecordException e) {
            throw e.withContext(option);
        }
    }
}
