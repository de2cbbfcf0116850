package io.effectivelyonce.smtp.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.smtp.TestConfigs;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A record's text stays text. */
class MailConverterTest {
    private static final UUID ID = UUID.fromString("0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d90");
    private static final List<String> FRAGMENTS = List.of(
            "a",
            " ",
            ",",
            ";",
            ":",
            "\"",
            "\\",
            "<",
            ">",
            "(",
            ")",
            "@",
            "\t",
            "é",
            "😀",
            "=?UTF-8?Q?x?=",
            "eve@example.org",
            "Bcc: ",
            "x".repeat(600));

    private final Map<String, String> config = TestConfigs.offline();
    private final Map<String, Object> value = new HashMap<>(Map.of("to", "ann@example.com", "subject", "Hello"));

    private Mail convert() {
        return convert(SinkRecords.topic("mails").id(ID).value(value));
    }

    private Mail convert(SinkRecord record) {
        return ((RecordConverter.Converted<Mail>) new MailConverter(new SmtpSinkConfig(config)).convert(record))
                .event();
    }

    private static byte[] bytes(Mail mail) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        mail.chunks().forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static MimeMessage parse(Mail mail) throws MessagingException {
        return new MimeMessage((Session) null, new ByteArrayInputStream(bytes(mail)));
    }

    @ParameterizedTest
    @CsvSource({"mail.subject, ${header.file}", "template.text, {{header.file}}"})
    void refusesHeaderThatIsNotUtf8(String option, String template) {
        config.put(option, template);
        SinkRecord record = SinkRecords.topic("mails").id(ID).value(value);
        record.headers().addString("file", "M\uFFFDller.pdf");
        assertThatThrownBy(() -> convert(record))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("Have the producer write the header as text");
    }

    /** Debezium has filled the deleted row's columns outside the key with their defaults. */
    private Mail convertDebeziumDelete() {
        value.putAll(Map.of("__deleted", "true", "owner", "nobody@example.com"));
        return convert(SinkRecords.topic("mails")
                .id(ID)
                .key(Map.of("to", "ann@example.com"))
                .value(value));
    }

    @ParameterizedTest
    @CsvSource({"mail.to, ${owner}", "mail.cc, Owner <${owner?}>", "mail.bcc, ${owner}", "event.id.from, value.owner"})
    void failsAtDebeziumDeleteThatIsAddressedByNonKeyColumn(String option, String text) {
        config.putAll(Map.of(option, text, "event.id.type", "text"));
        assertThatThrownBy(this::convertDebeziumDelete)
                .hasMessageContainingAll(option + " reads value.owner", "misdirected-deletes");

        config.put("accept.risks", "misdirected-deletes");
        assertThat(convertDebeziumDelete().recipients()).isNotEmpty();
    }

    @Test
    void sendsDebeziumDeleteWithNonKeyColumnsInItsText() {
        config.putAll(
                Map.of("mail.to", "${subject} <${to}>", "mail.subject", "${owner}", "template.text", "{{owner}}"));
        assertThat(convertDebeziumDelete().recipients()).containsExactly("ann@example.com");
    }

    @Test
    void keepsRandomNamesAndSubjectsAsText() throws MessagingException {
        config.put("mail.to", "${subject} <${to}>");
        SplittableRandom random = new SplittableRandom(Long.getLong("seed", 22));
        for (int run = 0; run < 200; run++) {
            String text = random.ints(random.nextInt(8), 0, FRAGMENTS.size())
                    .mapToObj(FRAGMENTS::get)
                    .collect(Collectors.joining("", "a", "z"));
            value.put("subject", text);
            Mail mail = convert();
            MimeMessage parsed = parse(mail);

            assertThat(mail.recipients()).containsExactly("ann@example.com");
            assertThat(parsed.getSubject()).isEqualTo(text);
            assertThat(parsed.getAllRecipients())
                    .singleElement()
                    .satisfies(to -> assertThat(
                                    ((InternetAddress) to).getPersonal().replaceAll("\r\n", ""))
                            .isEqualTo(text));
            assertThat(new String(bytes(mail), StandardCharsets.ISO_8859_1).lines())
                    .allMatch(line -> line.length() <= 998 && line.matches("[\\t -~]*"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ann",
                "ann@",
                "a@example.com, b@example.com",
                "a@example.com b@example.com",
                "a@example.com;b@example.com",
                "g:a@example.com,b@example.com;",
                "a@example.com>\r\nRCPT TO:<b@example.com",
                "<a@example.com> <b@example.com>",
                "a..b@example.com",
                "ann@straße.example",
                "ann@STRAẞE.example",
                "ann@οδός.example",
                "ann@a\u200Db.example",
                "ann@ｅxample.com",
                "änn@example.com",
                "Ann <a@example.com> b@example.com"
            })
    void rejectsBadAddress(String address) {
        value.put("to", address);
        for (String template : List.of("${to}", "Ann <${to}>")) {
            config.put("mail.to", template);
            assertThatThrownBy(this::convert)
                    .isInstanceOf(RecordException.class)
                    .hasMessageStartingWith("mail.to: ")
                    .hasMessageNotContaining("b@example.com");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"mail.subject;${text}", "mail.cc;${text} <${to}>", "mail.attachment.name;${text}"})
    void replacesLineBreakWithSpace(String option, String template) {
        config.putAll(Map.of("mail.attachment.content", "${pdf}", "mail.attachment.name", "a.pdf"));
        config.put(option, template);
        value.putAll(Map.of("text", "a\r\nBcc: eve@example.org", "pdf", new byte[1]));

        assertThat(new String(bytes(convert()), StandardCharsets.US_ASCII))
                .contains("a Bcc: eve@")
                .doesNotContain("\nBcc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Note:${text}", "List-Unsubscribe:<https://example.com/${text}>"})
    void rejectsLineBreakInHeader(String header) {
        config.put("mail.headers", header);
        value.put("text", "a\r\nBcc: eve@example.org");

        assertThatThrownBy(this::convert).hasMessageStartingWith("mail.headers: a value has a line break");
    }

    @Test
    void takesRecipientsFromArray() throws MessagingException {
        config.putAll(Map.of(
                "mail.to",
                "\"Doe, J\" <j@example.com>, ${to}",
                "mail.cc",
                "${none?}, Copy <${none?}>",
                "mail.bcc",
                "archive@example.com, j@example.com",
                "mail.headers",
                "X-Subject:${subject}|X-None:${none?}"));
        value.put("to", List.of("a@example.com", "Bo <b@example.com>"));
        Mail mail = convert();

        assertThat(mail.recipients())
                .containsExactly("j@example.com", "a@example.com", "b@example.com", "archive@example.com");
        assertThat(Collections.list(parse(mail).getAllHeaderLines()))
                .contains("To: \"Doe, J\" <j@example.com>, a@example.com, \"Bo\" <b@example.com>", "X-Subject: Hello")
                .noneMatch(line -> line.matches("(Cc|Bcc|X-None):.*"));
    }

    @Test
    void rejectsMailAboveLimits() {
        config.putAll(Map.of("mail.max.recipients", "1", "mail.max.bytes", "1000", "template.text", "{{subject}}"));
        value.put("subject", "word ".repeat(100));
        assertThatThrownBy(this::convert).hasMessageContaining("mail.max.bytes is 1000");

        value.put("to", List.of("a@example.com", "b@example.com"));
        assertThatThrownBy(this::convert).hasMessageContaining("mail.max.recipients is 1");

        value.put("to", List.of());
        assertThatThrownBy(this::convert).hasMessageContaining("no recipient");
    }

    @Test
    void attachesOnlyContentOfRecord() throws MessagingException, IOException {
        config.putAll(Map.of("mail.attachment.content", "${file?}", "mail.attachment.name", "${subject}.txt"));
        assertThat(parse(convert()).getContent()).isEqualTo("Hello");

        byte[] bytes = {'a', '\n', 0};
        value.put("file", ByteBuffer.wrap(bytes));
        assertThat(((Multipart) parse(convert()).getContent()).getBodyPart(1).getInputStream())
                .hasBinaryContent(bytes);

        value.put("file", "file:///invoices/1.pdf");
        assertThatThrownBy(this::convert).hasMessageContaining("neither bytes nor base64");
    }

    /** The hash is the beginning of {@code printf 'mailer\0%s' ID | sha256sum}. */
    @Test
    void derivesMessageIdFromConsumerAndEvent() throws MessagingException {
        String messageId = "<" + ID + ".c83d044e8727bd3910f177dd@example.com>";
        assertThat(parse(convert()).getMessageID()).isEqualTo(messageId);

        config.put("delivery.consumer", "other");
        assertThat(convert().messageId()).isNotEqualTo(messageId);

        config.putAll(Map.of("event.id.from", "value.to", "event.id.type", "text"));
        assertThat(convert().messageId()).matches("<[0-9a-f]{24}@example\\.com>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a@müller.test", "Ann <a@MÜLLER.test>", "a@xn--mller-kva.test"})
    void writesDomainAsPunycode(String address) {
        value.put("to", address);
        assertThat(convert().recipients()).containsExactly("a@xn--mller-kva.test");
    }

    @Test
    void encodesNameAsOneWord() throws MessagingException {
        config.put("mail.to", "François Lefèvre <${to}>");
        assertThat(parse(convert()).getHeader("To", null)).containsOnlyOnce("=?UTF-8?");
    }

    @Test
    void advisesOptionalName() throws MessagingException {
        value.put("name", null);
        config.put("mail.to", "${name} <${to}>");
        assertThatThrownBy(this::convert).hasMessageContaining("write ${name?}");

        config.put("mail.to", "${name?} <${to}>");
        assertThat(parse(convert()).getHeader("To")).containsExactly("ann@example.com");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <https://x.test/u?e=${x}> | r+1@x.test                | <https://x.test/u?e=r%2B1@x.test>
            <https://x.test/u?e=${x}> | r%2B1                     | <https://x.test/u?e=r%2B1>
            <https://x.test/u?e=${x}> | a>, <b                    | <https://x.test/u?e=a%3E,%20%3Cb>
            <${x}>, <mailto:u@x.test> | https://müller.test/ü?a&b | <https://xn--mller-kva.test/%C3%BC?a&b>, <mailto:u@x.test>
            <https://x.test/u/${x}>   | a>, <https://y.test/      | <https://x.test/u/a%3E,%20%3Chttps://y.test/>
            <https://x.test/u/${x}>   | a/b+c?d&e                 | <https://x.test/u/a/b+c?d&e>
            <mailto:u-${x}@x.test>    | a>,<b                     | <mailto:u-a%3E,%3Cb@x.test>
            <${x}>                    | https://x.test/>,<b       | <https://x.test/%3E,%3Cb>
            <https://x.test> (${x})   | ), <b>                    | <https://x.test> (), %3Cb%3E)
            ${x}                      | <https://x.test>, <b:c>   | <https://x.test>, <b:c>
            (Leave (now)) ${x}        | <https://x.test>          | (Leave (now)) <https://x.test>
            <mailto:u@x.test>; ${x}   | <https://x.test>          | <mailto:u@x.test>; <https://x.test>
            https://x.test/${x}       | <b>                       | https://x.test/%3Cb%3E
            <mailto:u@x.test>, ${x}   | <https://x.test>          | <mailto:u@x.test>, <https://x.test>
            """)
    void writesUsableLink(String template, String text, String expected) throws MessagingException {
        config.put("mail.headers", "List-Unsubscribe:" + template);
        value.put("x", text);
        assertThat(MimeUtility.unfold(parse(convert()).getHeader("List-Unsubscribe", null)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"template.text, UTF-16", "template.text.en, Windows-1252", "mail.subject, Windows-1252"})
    void refusesGarbledTemplate(String option, Charset encoding) {
        config.put("connection.validate", "false");
        config.put(option, new String("Grüße".getBytes(encoding), StandardCharsets.UTF_8));

        assertThatThrownBy(this::convert).hasMessageContainingAll(option + " has", "save its file as UTF-8");
    }

    @Test
    void keepsLongLinkOnOneLine() throws MessagingException {
        String link = "<https://x.test/" + "a".repeat(963) + ">";
        config.put("mail.headers", "List-Unsubscribe:" + link);
        assertThat(parse(convert()).getHeader("List-Unsubscribe")).containsExactly(link);

        config.put("mail.headers", "List-Unsubscribe:" + link.replace(">", "a>"));
        assertThatThrownBy(this::convert).isInstanceOf(RecordException.class).hasMessageContaining("998");
    }

    private void attach(String id, String content, String name) {
        config.merge("mail.attachments", id, (earlier, next) -> earlier + "," + next);
        config.put("mail.attachments." + id + ".content", content);
        config.put("mail.attachments." + id + ".name", name);
    }

    private Part firstAttachment() throws MessagingException, IOException {
        return ((Multipart) parse(convert()).getContent()).getBodyPart(1);
    }

    @ParameterizedTest
    @CsvSource({
        "a.CSV, w7w=, text/csv; charset=UTF-8",
        "a.csv, /A==, text/csv",
        "a.ics, w7w=, text/calendar; charset=UTF-8",
        "a, w7w=, application/octet-stream"
    })
    void derivesTypeOfFile(String name, String content, String type) throws MessagingException, IOException {
        attach("file", content, name);
        assertThat(firstAttachment().getContentType()).isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "請求", "😀", "ü'"})
    void foldsLongFileName(String letters) throws MessagingException, IOException {
        String name = letters.repeat(125) + ".pdf";
        attach("file", "w7w=", name);

        assertThat(firstAttachment().getFileName()).isEqualTo(name);
        assertThat(new String(bytes(convert()), StandardCharsets.ISO_8859_1).lines())
                .allMatch(line -> line.matches("[\\t -~]{0,100}"));
    }

    @Test
    void nestsImagesWithHtml() throws MessagingException, IOException {
        attach("logo", "w7w=", "logo.png");
        attach("empty", "${empty?}", "empty.pdf");
        attach("terms", "w7w=", "terms.pdf");
        config.putAll(Map.of(
                "mail.attachments.logo.inline",
                "true",
                "template.html",
                "<img src='cid:logo'>",
                "mail.attachment.content",
                "${pdf}",
                "mail.attachment.name",
                "invoice.pdf"));
        value.putAll(Map.of("empty", "", "pdf", new byte[1]));

        assertThat(structure(parse(convert())))
                .isEqualTo("mixed[alternative[plain, related[html, logo.png]], invoice.pdf, terms.pdf]");
    }

    private static String structure(Part part) throws MessagingException, IOException {
        String subtype = part.getContentType().split("[/;]", -1)[1];
        if (!part.isMimeType("multipart/*")) {
            return Objects.toString(part.getFileName(), subtype);
        }
        Multipart parts = (Multipart) part.getContent();
        List<String> inner = new ArrayList<>();
        for (int index = 0; index < parts.getCount(); index++) {
            inner.add(structure(parts.getBodyPart(index)));
        }
        return subtype + inner;
    }

    @Test
    void limitsAllAttachmentsTogether() {
        config.put("mail.max.bytes", "7000");
        attach("terms", "AAAA".repeat(1000), "terms.pdf");
        attach("invoice", "${pdf?}", "invoice.pdf");
        assertThat(convert().size()).isBetween(4000, 7000);

        value.put("pdf", new byte[3000]);
        assertThatThrownBy(this::convert).hasMessageContaining("mail.max.bytes is 7000");
    }

    @Test
    void choosesSubjectByLocale() throws MessagingException {
        config.putAll(Map.of("template.locale", "${locale}", "mail.subject.de", "Grüße an ${to}"));
        assertThat(parse(convert()).getSubject()).isEqualTo("Hello");

        value.put("locale", "de_CH");
        assertThat(parse(convert()).getSubject()).isEqualTo("Grüße an ann@example.com");
    }

    @Test
    void keepsMessageIdWithBounceAddress() {
        config.put("mail.bounce.address", "${bounces?}");
        Mail without = convert();
        value.put("bounces", "b@bounces.example");

        assertThat(without.sender()).isEqualTo("shop@example.com");
        assertThat(convert().sender()).isEqualTo("b@bounces.example");
        assertThat(convert().messageId()).isEqualTo(without.messageId());
    }
}
