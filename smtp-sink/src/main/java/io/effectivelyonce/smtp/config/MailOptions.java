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

/** Options for the email of a record. */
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
        required(group, FROM, "The sender, such as shop@example.com, with an optional display name as in mail.to.");
        required(
                group,
                TO,
                "The recipients in header syntax, such as ${name?} <${email}>, archive@example.com. A"
                        + " standalone placeholder may contain one address or an array; no other value can add a"
                        + " recipient. An optional address such as ${copyTo?} is omitted if missing. The part"
                        + " before the @ must be ASCII. If the SMTP server rejects one recipient, nobody receives"
                        + " the email.");
        group.text(CC, Importance.MEDIUM, "The Cc recipients, in the syntax of mail.to.")
                .text(BCC, Importance.MEDIUM, "The Bcc recipients, in the syntax of mail.to.")
                .text(REPLY_TO, Importance.MEDIUM, "The Reply-To addresses, in the syntax of mail.to.")
                .text(
                        BOUNCE,
                        Importance.LOW,
                        "The envelope sender, which receives bounces, such as bounces+${orderId}@example.com."
                                + " Defaults to the address in mail.from.");
        required(
                group,
                SUBJECT,
                "The subject, such as Your order ${orderId}. It can have localised variants, such as"
                        + " mail.subject.de.");
        group.text(
                        Markup.TEXT.option(),
                        Importance.HIGH,
                        "A Mustache template for the plain text body, such as Hello {{name}}. Set this option,"
                                + " template.html or both.")
                .text(
                        Markup.HTML.option(),
                        Importance.HIGH,
                        "A Mustache template for the HTML body. Values are escaped.");
        FormatOptions.define(group);
        group.password(
                        HEADERS,
                        Importance.LOW,
                        "Additional headers, such as Auto-Submitted:auto-generated|X-Order:${orderId}. A header"
                                + " that contains only an optional placeholder such as ${tenant?} is omitted if the value"
                                + " is missing.")
                .name(HEADER_SEPARATOR, "|", Importance.LOW, "The separator between the headers.")
                .list(
                        ATTACHMENTS,
                        Importance.MEDIUM,
                        "The names of the attachments and inline images, such as logo,invoice. Configure each"
                                + " with mail.attachments.NAME.*.")
                .text(
                        ATTACHMENT,
                        Importance.MEDIUM,
                        "The content of a single attachment, in the syntax of mail.attachments.NAME.content. It"
                                + " needs no entry in mail.attachments.")
                .text(ATTACHMENT_NAME, Importance.MEDIUM, "The attachment's file name, such as invoice-${orderId}.pdf.")
                .text(
                        ATTACHMENT_TYPE,
                        Importance.LOW,
                        "The attachment's media type, such as application/pdf. If empty, it is derived from the"
                                + " file name.")
                .add(
                        MAX_BYTES,
                        ConfigDef.Type.INT,
                        10 * 1024 * 1024,
                        Range.between(1, 128 * 1024 * 1024),
                        Importance.LOW,
                        "The maximum size of an encoded email, in bytes. Encoding enlarges attachments by a"
                                + " third. A larger email makes the record invalid.")
                .add(
                        MAX_RECIPIENTS,
                        ConfigDef.Type.INT,
                        50,
                        Range.between(1, 1_000),
                        Importance.LOW,
                        "The maximum number of recipients per email, including Cc and Bcc. More make the record"
                                + " invalid.")
                .choice(
                        ON_NULL,
                        List.of("ignore", "reject", "fail"),
                        Importance.LOW,
                        "How to handle a record with a null value. ignore: the record is counted as filtered."
                                + " reject: the record is invalid. fail: the task fails.");
        UnavailableValue.define(group, "A record is rejected if its email would contain the placeholder.");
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
