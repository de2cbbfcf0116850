package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.smtp.template.HeaderText;
import io.effectivelyonce.smtp.template.Mailbox;
import jakarta.activation.DataHandler;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.ParameterList;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Writes a mail as the ASCII text that the server gets. */
final class MimeEncoder {
    private final Session session = Session.getInstance(new Properties());

    byte[] encode(MailContent content) {
        String messageId = content.messageId();
        try {
            MimeMessage message = new MimeMessage(session) {
                /** The library would replace the id with a random one. */
                @Override
                protected void updateMessageID() throws MessagingException {
                    setHeader(MailContent.MESSAGE_ID, messageId);
                }
            };
            if (content.attachment().isPresent()) {
                MimeBodyPart body = new MimeBodyPart();
                setBody(body, content);
                message.setContent(new MimeMultipart(
                        "mixed", body, file(content.attachment().get())));
            } else {
                setBody(message, content);
            }
            addHeaders(message, content);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            message.writeTo(bytes);
            return bytes.toByteArray();
        } catch (MessagingException | IOException e) {
            throw new IllegalStateException("writing a checked mail to memory does not fail", e);
        }
    }

    private static void addHeaders(MimeMessage message, MailContent content) throws MessagingException {
        for (Map.Entry<String, List<Mailbox>> header : content.addresses().entrySet()) {
            if (!header.getValue().isEmpty() && !header.getKey().equals(MailContent.BCC)) {
                String list = header.getValue().stream().map(Mailbox::encoded).collect(Collectors.joining(", "));
                message.addHeader(header.getKey(), HeaderText.fold(header.getKey(), list));
            }
        }
        for (Map.Entry<String, String> header : content.headers()) {
            message.addHeader(header.getKey(), HeaderText.fold(header.getKey(), HeaderText.encode(header.getValue())));
        }
    }

    private static void setBody(MimePart part, MailContent content) throws MessagingException {
        if (content.html().isEmpty()) {
            setText(part, "plain", content.text().orElseThrow());
        } else if (content.text().isEmpty()) {
            setText(part, "html", content.html().get());
        } else {
            MimeBodyPart plain = new MimeBodyPart();
            MimeBodyPart html = new MimeBodyPart();
            setText(plain, "plain", content.text().get());
            setText(html, "html", content.html().get());
            part.setContent(new MimeMultipart("alternative", plain, html));
        }
    }

    /** The boundary between parts contains an equals sign, so text in quoted-printable can't imitate it. */
    private static void setText(MimePart part, String subtype, String text) throws MessagingException {
        setBytes(
                part, text.getBytes(StandardCharsets.UTF_8), "text/" + subtype + "; charset=UTF-8", "quoted-printable");
    }

    private static MimeBodyPart file(MailContent.Attachment attachment) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        setBytes(part, attachment.content(), attachment.type(), "base64");
        ParameterList parameters = new ParameterList();
        parameters.set("filename", attachment.name(), "UTF-8");
        part.setHeader("Content-Disposition", new ContentDisposition(MimePart.ATTACHMENT, parameters).toString());
        return part;
    }

    private static void setBytes(MimePart part, byte[] bytes, String type, String encoding) throws MessagingException {
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(bytes, type)));
        part.setHeader("Content-Type", type);
        part.setHeader("Content-Transfer-Encoding", encoding);
    }
}
