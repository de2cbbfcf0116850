package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.smtp.template.HeaderText;
import io.effectivelyonce.smtp.template.LinkHeaders;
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
import jakarta.mail.internet.PreencodedMimeBodyPart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds an email as a {@link MimeMessage}, which the mail library then serialises. The parts are nested as
 * {@code mixed(alternative(text, related(html, images)), files)}, without the levels that would have only one part.
 */
final class MimeComposer {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM uuuu HH:mm:ss Z", Locale.US).withZone(ZoneOffset.UTC);

    /** A longer file name outside of ASCII may not fit into a line, and the library folds only names in ASCII. */
    private static final int MAX_UNFOLDED_NAME_LENGTH = 100;

    private static final Pattern NAME_SEGMENT = Pattern.compile("(?s).{1,6}");

    /** Sets the content of the message or of one of its parts. */
    private interface Content {
        void addTo(MimePart part) throws MessagingException;
    }

    private interface BodyWriter {
        void writeTo(OutputStream out) throws IOException, MessagingException;
    }

    private final List<byte[]> chunks = new ArrayList<>();
    private final ByteArrayOutputStream currentChunk = new ByteArrayOutputStream();

    private MimeComposer() {}

    /** Returns the email's bytes in chunks. The content of each attachment is a chunk, so that it isn't copied. */
    static List<byte[]> compose(MailContent mail, Instant date) {
        try {
            return new MimeComposer().write(mail, date);
        } catch (MessagingException | IOException e) {
            throw new IllegalStateException("writing a valid email to memory does not fail", RedactedException.of(e));
        }
    }

    private List<byte[]> write(MailContent mail, Instant date) throws MessagingException, IOException {
        MimeMessage message = new MimeMessage((Session) null) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader(MailContent.MESSAGE_ID, mail.messageId());
            }
        };
        message.setHeader("Date", DATE.format(date));
        addHeaders(mail, message);
        body(mail).addTo(message);
        message.writeTo(currentChunk, new String[] {MailContent.BCC});
        endChunk();
        return List.copyOf(chunks);
    }

    /** The library's setters would not encode a record's text that looks like an encoded word, or can't be folded. */
    private static void addHeaders(MailContent mail, MimeMessage message) throws MessagingException {
        for (Map.Entry<String, List<Mailbox>> header : mail.addresses().entrySet()) {
            if (!header.getValue().isEmpty()) {
                String text = header.getValue().stream().map(Mailbox::encoded).collect(Collectors.joining(", "));
                message.setHeader(header.getKey(), HeaderText.fold(header.getKey(), text));
            }
        }
        for (Map.Entry<String, String> header : mail.headers()) {
            String text =
                    LinkHeaders.includes(header.getKey()) ? header.getValue() : HeaderText.encode(header.getValue());
            message.addHeader(header.getKey(), HeaderText.fold(header.getKey(), text));
        }
    }

    private Content body(MailContent mail) throws MessagingException {
        List<MimeBodyPart> images = new ArrayList<>();
        List<MimeBodyPart> files = new ArrayList<>();
        for (MailContent.Attachment attachment : mail.attachments()) {
            (attachment.contentId().isPresent() ? images : files).add(file(attachment));
        }
        if (mail.html().isEmpty()) {
            return multipart("mixed", text("plain", mail.text().orElseThrow()), files);
        }
        Content body = multipart("related", text("html", mail.html().get()), images);
        if (mail.text().isPresent()) {
            body = multipart("alternative", text("plain", mail.text().get()), List.of(partOf(body)));
        }
        return multipart("mixed", body, files);
    }

    private static Content multipart(String subtype, Content first, List<MimeBodyPart> others)
            throws MessagingException {
        if (others.isEmpty()) {
            return first;
        }
        MimeMultipart parts = new MimeMultipart(subtype, others.toArray(MimeBodyPart[]::new));
        parts.addBodyPart(partOf(first), 0);
        // RFC 2387 requires the type of the part that refers to the others.
        String type = parts.getContentType() + (subtype.equals("related") ? "; type=\"text/html\"" : "");
        return part -> setContent(part, parts, type, parts::writeTo);
    }

    private static MimeBodyPart partOf(Content content) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        content.addTo(part);
        return part;
    }

    /** The library's boundaries contain {@code =_}, which no text can imitate in quoted-printable. */
    private static Content text(String subtype, String text) {
        return part -> {
            setContent(
                    part,
                    text,
                    "text/" + subtype + "; charset=UTF-8",
                    out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
            part.setHeader("Content-Transfer-Encoding", "quoted-printable");
        };
    }

    private MimeBodyPart file(MailContent.Attachment attachment) throws MessagingException {
        MimeBodyPart part = new PreencodedMimeBodyPart("base64");
        setContent(part, attachment, attachment.type(), out -> {
            out.flush();
            // The content becomes a chunk between what the library has written and what it will write.
            endChunk();
            chunks.add(attachment.content().base64());
        });
        part.setHeader("Content-Transfer-Encoding", "base64");
        part.setHeader(
                "Content-Disposition",
                disposition(attachment.contentId().isPresent() ? "inline" : "attachment", attachment.name()));
        if (attachment.contentId().isPresent()) {
            part.setContentID("<" + attachment.contentId().get() + ">");
        }
        return part;
    }

    private static String disposition(String kind, String fileName) {
        ParameterList parameters = new ParameterList();
        if (fileName.length() <= MAX_UNFOLDED_NAME_LENGTH || HeaderText.isAscii(fileName)) {
            parameters.set("filename", fileName, "UTF-8");
        } else {
            Matcher segments = NAME_SEGMENT.matcher(fileName);
            // RFC 2231 splits a value into filename*0*, filename*1* and so on, and only the first specifies the
            // charset.
            for (int index = 0; segments.find(); index++) {
                parameters.set(
                        "filename*" + index + "*",
                        (index == 0 ? "UTF-8''" : "") + PercentEncoding.ofUrl(segments.group()));
            }
            parameters.combineSegments();
        }
        return new ContentDisposition(kind, parameters).toString();
    }

    /** Without this writer, the library would look for one in the mailcap files of the worker and of its user. */
    private static void setContent(MimePart part, Object content, String type, BodyWriter writer)
            throws MessagingException {
        part.setDataHandler(new DataHandler(content, type) {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                try {
                    writer.writeTo(out);
                } catch (MessagingException e) {
                    throw new IOException(e);
                }
            }
        });
        part.setHeader("Content-Type", type);
    }

    private void endChunk() {
        chunks.add(currentChunk.toByteArray());
        currentChunk.reset();
    }
}
