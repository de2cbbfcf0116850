package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.sink.json.UnavailableValue;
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
    public static final String SUBJECT = "mail.subject";
    public static final String HEADERS = "mail.headers";
    public static final String HEADER_SEPARATOR = "header.separator";
    public static final String ATTACHMENT = "mail.attachment.content";
    public static final String ATTACHMENT_NAME = "mail.attachment.name";
    public static final String ATTACHMENT_TYPE = "mail.attachment.type";
    public static final String MAX_BYTES = "mail.max.bytes";
    public static final String MAX_RECIPIENTS = "mail.max.recipients";
    public static final String ON_NULL = "behavior.on.null.values";

    static final List<String> ADDRESSES = List.of(FROM, TO, CC, BCC, REPLY_TO);

    /** The options that have placeholders such as {@code ${name}}. */
    static final List<String> WITH_PLACEHOLDERS =
            List.of(FROM, TO, CC, BCC, REPLY_TO, SUBJECT, HEADERS, ATTACHMENT, ATTACHMENT_NAME);

    private MailOptions() {}

    static void define(OptionGroup group) {
        required(
                group,
                FROM,
                "The sender, such as shop@example.com, with or without a name as in mail.to. Bounces go to this address too.");
        required(
                group,
                TO,
                "The recipients as in a header, such as ${name} <${email}>, archive@example.com. A placeholder that"
                        + " stands alone may be one address or an array of addresses; no other value adds a recipient. An"
                        + " address such as ${copyTo?} is left out if it has no value. Addresses must be in ASCII. If the"
                        + " server refuses one recipient, nobody gets the mail.");
        group.text(CC, Importance.MEDIUM, "The recipients of copies, written as in mail.to.")
                .text(BCC, Importance.MEDIUM, "The recipients whom the others don't see, written as in mail.to.")
                .text(REPLY_TO, Importance.MEDIUM, "The addresses for replies, written as in mail.to.");
        required(
                group,
                SUBJECT,
                "The subject, such as Your order ${orderId}. A value with a line break makes the record invalid.");
        group.text(
                        Markup.TEXT.option(),
                        Importance.HIGH,
                        "A Mustache template for the body as plain text, such as Hello {{name}}. Set it, template.html, or both.")
                .text(
                        Markup.HTML.option(),
                        Importance.HIGH,
                        "A Mustache template for the body as HTML, in which values are escaped.")
                .password(
                        HEADERS,
                        Importance.LOW,
                        "Further headers, as in Auto-Submitted:auto-generated|X-Order:${orderId}. A header that is only a"
                                + " placeholder such as ${tenant?} is left out if it has no value.")
                .name(HEADER_SEPARATOR, "|", Importance.LOW, "The separator between the headers.")
                .text(
                        ATTACHMENT,
                        Importance.MEDIUM,
                        "One placeholder for a field with the bytes of an attachment, or with their base64, such as ${invoicePdf}."
                                + " With ${invoicePdf?}, a record without the field gets no attachment.")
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
                        "The largest size of a mail as it is sent, in which an attachment is a third larger than its bytes. A"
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
                        "What to do with a record whose value is null. ignore: skip it (counted as filtered). reject: apply"
                                + " errors.tolerance, with the dead letter queue. fail: stop the task at this record.");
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
