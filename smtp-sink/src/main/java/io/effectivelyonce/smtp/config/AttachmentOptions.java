package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.smtp.template.Base64Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options of one attachment.
 *
 * @param id its name in {@code mail.attachments}; empty for the one that {@code mail.attachment.*} describes
 */
public record AttachmentOptions(String id) {
    private static final Pattern ID = Pattern.compile("[\\w-]{1,64}");

    /** Finds the ID in a reference to an inline image, such as {@code src="cid:logo"}. */
    private static final Pattern CONTENT_ID = Pattern.compile("[\"'(=]cid:([\\w.@-]+)[\"') >]");

    /** The types multipart and message can't be sent as base64. */
    private static final Pattern MEDIA_TYPE =
            Pattern.compile("(?i)(?!multipart/|message/)[\\w.+-]+/[\\w.+-]+(; *[\\w-]+=[\\w.+-]+)*");

    /** Returns the attachments of a configuration, in the order in which an email has them. */
    public static List<AttachmentOptions> of(OptionValues values) {
        List<AttachmentOptions> all = new ArrayList<>(listed(values.configured()));
        if (values.isSet(MailOptions.ATTACHMENT)) {
            all.add(0, new AttachmentOptions(""));
        }
        return all;
    }

    static List<AttachmentOptions> listed(Map<String, String> configured) {
        return RawOptions.list(configured, MailOptions.ATTACHMENTS).stream()
                .filter(ID.asMatchPredicate())
                .distinct()
                .map(AttachmentOptions::new)
                .toList();
    }

    /** Returns the name of the option with the content, as {@link #name} and {@link #type} do for their options. */
    public String content() {
        return key("content");
    }

    public String name() {
        return key("name");
    }

    public String type() {
        return key("type");
    }

    public boolean isInline(OptionValues values) {
        return !id.isEmpty() && values.getBoolean(key("inline"));
    }

    private String key(String suffix) {
        return (id.isEmpty() ? "mail.attachment" : MailOptions.ATTACHMENTS + "." + id) + "." + suffix;
    }

    void define(ConfigDef definitions) {
        new OptionGroup(definitions, "Attachment " + id)
                .add(
                        content(),
                        ConfigDef.Type.STRING,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new ConfigDef.NonEmptyString(),
                        Importance.MEDIUM,
                        "The content: a single placeholder for a bytes or base64 field, such as ${invoicePdf},"
                                + " or a base64 file to attach to every email. With ${invoicePdf?}, a missing or empty"
                                + " field omits the attachment.")
                .text(
                        name(),
                        Importance.MEDIUM,
                        "The file name, such as invoice-${orderId}.pdf. Required unless the type is set.")
                .text(
                        type(),
                        Importance.LOW,
                        "The media type, such as application/pdf. If empty, it is derived from the file name.")
                .flag(
                        key("inline"),
                        Importance.LOW,
                        "Whether this is an inline image, which template.html references as src=\"cid:" + id + "\".");
    }

    static void checkAll(OptionValues values, OptionRules rules) {
        rules.requireTogether(MailOptions.ATTACHMENT, MailOptions.ATTACHMENT_NAME);
        rules.ifSet(MailOptions.ATTACHMENT_TYPE).hasNoEffectWithout(MailOptions.ATTACHMENT);
        List<String> ids = RawOptions.list(values.configured(), MailOptions.ATTACHMENTS);
        if (ids.size() != listed(values.configured()).size()) {
            rules.refuse(
                    MailOptions.ATTACHMENTS,
                    "must list different names of up to 64 letters, digits, _ and -, as in logo,invoice");
        }
        for (String key : values.configured().keySet()) {
            String[] words = key.split("\\.", -1);
            if (key.startsWith(MailOptions.ATTACHMENTS + ".") && words.length == 4 && !ids.contains(words[2])) {
                rules.refuse(
                        key,
                        "has no effect; add " + words[2] + " to " + MailOptions.ATTACHMENTS
                                + ", or remove this option");
            }
        }
        of(values).forEach(attachment -> attachment.check(values, rules));
        checkReferences(values, rules);
        long constantBytes = of(values).stream()
                .map(attachment -> values.text(attachment.content()))
                .filter(text -> !text.contains("${"))
                .mapToLong(String::length)
                .sum();
        if (rules.areValid(MailOptions.MAX_BYTES) && constantBytes > values.getInt(MailOptions.MAX_BYTES)) {
            rules.refuse(
                    MailOptions.MAX_BYTES,
                    "is less than the " + constantBytes
                            + " bytes of the attachments that are added to every email; make them smaller, or raise"
                            + " the option");
        }
    }

    private void check(OptionValues values, OptionRules rules) {
        rules.parse(content(), text -> {
            if (RecordTemplate.parse(text).single().isEmpty() && !Base64Text.isCanonical(text)) {
                rules.refuse(
                        content(),
                        "must be one placeholder for a field with bytes or base64, as in ${invoicePdf}, or the base64 of"
                                + " a file; the sink reads no file or URL");
            }
        });
        rules.parse(name(), RecordTemplate::parse);
        if (!values.isSet(type())) {
            rules.ifSet(content())
                    .requires(name(), "set it to a file name such as logo.png, from which the type follows");
        } else if (!MEDIA_TYPE.matcher(values.text(type())).matches()) {
            rules.refuse(type(), "must be the media type of a file, without placeholders, as in application/pdf");
        }
        if (isInline(values)) {
            rules.ifSet(key("inline")).hasNoEffectWithout(Markup.HTML.option());
        }
    }

    /** Rejects HTML that would show a broken image. */
    private static void checkReferences(OptionValues values, OptionRules rules) {
        for (String option : LocalizedOption.keys(values, Markup.HTML.option())) {
            CONTENT_ID
                    .matcher(values.text(option))
                    .results()
                    .map(found -> found.group(1))
                    .filter(id -> rules.areValid(MailOptions.ATTACHMENTS, new AttachmentOptions(id).key("inline")))
                    .filter(id -> !new AttachmentOptions(id).isInline(values))
                    .forEach(id -> rules.refuse(
                            option,
                            "refers to cid:" + id + ", which is not an inline attachment; use a NAME from "
                                    + MailOptions.ATTACHMENTS + ", and set mail.attachments.NAME.inline=true"));
        }
    }
}
