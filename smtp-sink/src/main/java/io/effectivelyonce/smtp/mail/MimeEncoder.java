package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.smtp.template.HeaderText;
import io.effectivelyonce.smtp.template.Mailbox;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.ParameterList;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.angus.mail.util.QPEncoderStream;

/**
 * Writes a mail as the ASCII text that the server gets. It uses the library's encoders directly, because
 * {@code MimeMessage} searches all jars for them several times for each mail, which doubles the cost of a record.
 */
final class MimeEncoder {
    /** Neither quoted-printable nor base64 can contain {@code =_}, so no content can imitate these boundaries. */
    private static final String MIXED = "=_mixed";

    private static final String ALTERNATIVE = "=_alternative";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private MimeEncoder() {}

    static byte[] encode(MailContent content, Instant date) {
        MimeEncoder encoder = new MimeEncoder();
        encoder.writeHeaders(content, date);
        if (content.attachment().isPresent()) {
            encoder.writeParts(
                    "mixed",
                    MIXED,
                    () -> encoder.writeBody(content),
                    () -> encoder.writeFile(content.attachment().get()));
        } else {
            encoder.writeBody(content);
        }
        return encoder.out.toByteArray();
    }

    private void writeHeaders(MailContent content, Instant date) {
        header(
                "Date",
                DateTimeFormatter.RFC_1123_DATE_TIME
                        .format(date.atOffset(ZoneOffset.UTC))
                        .replace("GMT", "+0000"));
        header(MailContent.MESSAGE_ID, content.messageId());
        content.addresses().forEach((name, mailboxes) -> {
            if (!mailboxes.isEmpty() && !name.equals(MailContent.BCC)) {
                header(
                        name,
                        HeaderText.fold(
                                name, mailboxes.stream().map(Mailbox::encoded).collect(Collectors.joining(", "))));
            }
        });
        for (Map.Entry<String, String> each : content.headers()) {
            header(each.getKey(), HeaderText.fold(each.getKey(), HeaderText.encode(each.getValue())));
        }
        header("MIME-Version", "1.0");
    }

    private void writeBody(MailContent content) {
        if (content.html().isEmpty()) {
            writeText("plain", content.text().orElseThrow());
        } else if (content.text().isEmpty()) {
            writeText("html", content.html().get());
        } else {
            writeParts(
                    "alternative",
                    ALTERNATIVE,
                    () -> writeText("plain", content.text().get()),
                    () -> writeText("html", content.html().get()));
        }
    }

    private void writeParts(String subtype, String boundary, Runnable first, Runnable second) {
        header("Content-Type", "multipart/" + subtype + "; boundary=\"" + boundary + "\"");
        for (Runnable part : List.of(first, second)) {
            write("\r\n--" + boundary + "\r\n");
            part.run();
        }
        write("\r\n--" + boundary + "--\r\n");
    }

    private void writeText(String subtype, String text) {
        header("Content-Type", "text/" + subtype + "; charset=UTF-8");
        header("Content-Transfer-Encoding", "quoted-printable");
        write("\r\n");
        try (OutputStream encoded = new QPEncoderStream(out)) {
            encoded.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory does not fail", e);
        }
    }

    private void writeFile(MailContent.Attachment attachment) {
        ParameterList parameters = new ParameterList();
        parameters.set("filename", attachment.name(), "UTF-8");
        header("Content-Type", attachment.type());
        header("Content-Transfer-Encoding", "base64");
        header("Content-Disposition", new ContentDisposition("attachment", parameters).toString());
        write("\r\n");
        out.writeBytes(Base64.getMimeEncoder().encode(attachment.content()));
    }

    private void header(String name, String value) {
        write(name + ": " + value + "\r\n");
    }

    private void write(String ascii) {
        out.writeBytes(ascii.getBytes(StandardCharsets.US_ASCII));
    }
}
