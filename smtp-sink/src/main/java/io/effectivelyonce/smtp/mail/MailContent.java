package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.smtp.template.Mailbox;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of an email before encoding. They include values from the record.
 *
 * @param bounceAddress the envelope's sender, if it is not the address in {@code From}
 * @param addresses the addresses by the names of their headers, including {@code Bcc}
 * @param headers the subject and the additional headers
 */
public record MailContent(
        String messageId,
        Optional<Mailbox> bounceAddress,
        Map<String, List<Mailbox>> addresses,
        List<Map.Entry<String, String>> headers,
        Optional<String> text,
        Optional<String> html,
        List<Attachment> attachments) {
    static final String FROM = "From";
    static final String TO = "To";
    static final String CC = "Cc";
    static final String BCC = "Bcc";
    static final String REPLY_TO = "Reply-To";
    static final String SUBJECT = "Subject";
    static final String MESSAGE_ID = "Message-ID";

    /**
     * A file that is sent with the email.
     *
     * @param contentId the name by which the HTML refers to an inline image
     * @param isShared whether all emails of the task have the same object as their content
     */
    public record Attachment(
            String name, String type, Optional<String> contentId, FileContent content, boolean isShared) {
        /** Returns the form for people, which contains values of the record. */
        public String readable() {
            return name + " (" + type + ", " + content.size() + " bytes"
                    + contentId.map(id -> ", cid:" + id).orElse("") + ")";
        }
    }

    String sender() {
        return bounceAddress.orElse(addresses.get(FROM).get(0)).address();
    }

    /** Returns each address that gets the email once. */
    List<String> recipients() {
        return Stream.of(TO, CC, BCC)
                .flatMap(header -> addresses.get(header).stream())
                .map(Mailbox::address)
                .distinct()
                .toList();
    }

    /** Returns the Message-ID, the addresses and the subject as people read them. */
    public Map<String, String> summary() {
        Map<String, String> summary = new LinkedHashMap<>();
        summary.put(MESSAGE_ID, messageId);
        addresses.forEach((header, mailboxes) -> {
            if (!mailboxes.isEmpty()) {
                summary.put(header, mailboxes.stream().map(Mailbox::readable).collect(Collectors.joining(", ")));
            }
        });
        summary.put(SUBJECT, headers.get(0).getValue());
        return summary;
    }

    /** Shows no value of the record. */
    @Override
    public String toString() {
        return "content of an email";
    }
}
