package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.template.FormatOptions;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for the mail of a record. */
public final class MailOptions {
    public static final String FROM = "mail.from";
    public static final String TO = "mail.to";
    public static final String CC = "mail.cc";
    public static final String BCC = "mail.bcc";
    public static final String REPLY_TO = "mail.reply.to";
    public static final String BOUNCE = "mail.bounce.address";
    public static final String SUBJECT = "mail.subject";
    public static final String HEADERS = "mail.headers";
    public static final String HEADER_SEPARATOR = "header.separator";
    public static final String ATTACHMENTS = "mail.attachments";
    public static final String ATTACHMENT = "mail.attachment.content";
    public static final String ATTACHMENT_NAME = "mail.attachment.name";
    public static final String ATTACHMENT_TYPE = "mail.attachment.type";
    public static final String MAX_BYTES = "mail.max.bytes";
    public static final String MAX_RECIPIENTS = "mail.max.recipients";
    public static final String ON_NULL = "behavior.on.null.values";

    static final List<String> ADDRESSES = List.of(FROM, TO, CC, BCC, REPLY_TO, BOUNCE);

    private MailOptions() {}

    /** Returns the options that have placeholders such as {@code ${name}}. */
    static List<String> withPlaceholders(OptionValues values) {
        List<String> options = new ArrayList<>(ADDRESSES);
        options.addAll(LocalizedOption.keys(values, SUBJECT));
        options.add(HEADERS);
        options.addAll(FormatOptions.ALL);
        AttachmentOptions.of(values).forEach(each -> options.addAll(List.of(each.content(), each.name())));
        return options;
    }

    static void define(OptionGroup group) {
        required(group, FROM, "The sender, such as shop@example.com, with or without a name as in mail.to.");
        required(
                group,
                TO,
                "The recipients as in a header, such as ${name?} <${email}>, archive@example.com. A placeholder that"
                        + " stands alone may be one address or an array of addresses; no other value adds a recipient. An"
                        + " address such as ${copyTo?} is left out if it has no value. The part before the @ must be in ASCII. If the"
                        + " server refuses one recipient, nobody gets the mail.");
        group.text(CC, Importance.MEDIUM, "The recipients of copies, written as in mail.to.")
                .text(BCC, Importance.MEDIUM, "The recipients whom the others don't see, written as in mail.to.")
                .text(REPLY_TO, Importance.MEDIUM, "The addresses for replies, written as in mail.to.")
                .text(
                        BOUNCE,
                        Importance.LOW,
                        "The envelope's sender, to which bounces go, such as bounces+${orderId}@example.com. Empty: the"
                                + " address in mail.from.");
        required(
                group,
                SUBJECT,
                "The subject, such as Your order ${orderId}. Like a template, it can have variants for locales, such as"
                        + " mail.subject.de.");
        group.text(
                        Markup.TEXT.option(),
                        Importance.HIGH,
                        "A Mustache template for the body as plain text, such as Hello {{name}}. Set it, template.html, or both.")
                .text(
                        Markup.HTML.option(),
                        Importance.HIGH,
                        "A Mustache template for the body as HTML, in which values are escaped.");
        FormatOptions.define(group);
        group.password(
                        HEADERS,
                        Importance.LOW,
                        "Further headers, as in Auto-Submitted:auto-generated|X-Order:${orderId}. A header that is only a"
                                + " placeholder such as ${tenant?} is left out if it has no value.")
                .name(HEADER_SEPARATOR, "|", Importance.LOW, "The separator between the headers.")
                .list(
                        ATTACHMENTS,
                        Importance.MEDIUM,
                        "The names of the attachments and inline images, such as logo,invoice. The options"
                                + " mail.attachments.NAME.* describe each.")
                .text(
                        ATTACHMENT,
                        Importance.MEDIUM,
                        "The content of a single attachment that needs no entry in mail.attachments, written as in"
                                + " mail.attachments.NAME.content.")
                .text(ATTACHMENT_NAME, Importance.MEDIUM, "The attachment's file name, such as invoice-${orderId}.pdf.")
                .text(
                        ATTACHMENT_TYPE,
                        Importance.LOW,
                        "The attachment's media type, such as application/pdf. Empty: it follows from the file name.")
                .add(
                        MAX_BYTES,
                        ConfigDef.Type.INT,
                        10 * 1024 * 1024,
                        Range.between(1, 128 * 1024 * 1024),
                        Importance.LOW,
                        "The largest size of a mail as it is sent, in which each attachment is a third larger than its bytes. A"
                                + " larger mail makes the record invalid.")
                .add(
                        MAX_RECIPIENTS,
                        ConfigDef.Type.INT,
                        50,
                        Range.between(1, 1_000),
                        Importance.LOW,
                        "The most recipients of a mail, including copies. More make the record invalid.")
                .choice(
                        ON_NULL,
                        List.of("ignore", "reject", "fail"),
                        Importance.LOW,
                        "What to do with a record whose value is null. ignore: skip it (counted as filtered). reject:"
                                + " the record is invalid. fail: stop the task.");
        UnavailableValue.define(group, "A record is rejected if its mail would contain the placeholder.");
    }

    private static void required(OptionGroup group, String key, String documentation) {
        group.add(
                key,
                ConfigDef.Type.STRING,
                ConfigDef.NO_DEFAULT_VALUE,
                new ConfigDef.NonEmptyString(),
                Importance.HIGH,
                documentation);
    }
}
