package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmtpSinkConnectorTest {
    private final Map<String, String> config = TestConfigs.offline();

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "behavior.on.unknown;;behavior.on.unknown;Set skip if",
                "behavior.on.unknown;reconcile;behavior.on.unknown;skip, resend, fail",
                "delivery.table;;delivery.table;Missing required",
                "template.text;;template.text;template.html is required",
                "smtp.host;smtp.example.com:587;smtp.host;smtp.port",
                "smtp.user;shop;smtp.password;oauth2.token.url",
                "smtp.ssl.truststore.location;ca.pem;smtp.ssl.truststore.location;has no effect",
                "mail.to;Doe, John <john@example.com>;mail.to;quotes around a name",
                "mail.to;<a@example.com> <b@example.com>;mail.to;not one address",
                "mail.from;a@example.com, b@example.com;mail.from;one address",
                "mail.headers;bcc:${to};mail.headers;only the sink",
                "mail.headers;${name}:x;mail.headers;valid name",
                "mail.attachment.content;/invoices/${id}.pdf;mail.attachment.content;no file or URL",
                "response.rules;success:550;response.rules;was not sent",
                "record.max.attempts;0;record.max.attempts;at least 1",
                "mail.smtp.auth;true;mail.smtp.auth;smtp.security",
                "smtp.ehlo.name;my host;smtp.ehlo.name;host name",
                "mail.bounce.address;a@example.com, b@example.com;mail.bounce.address;one address",
                "template.locale;German;template.locale;such as de-CH",
                "template.text.de;{{#format.date}}{{at}}{{/format.date}};template.timezone;is required",
                "template.timezone;${zone ?? Berlin};template.timezone;Europe/Berlin",
                "template.currency;€;template.currency;such as EUR",
                "template.text;{{#format.money}}1{{/format.money}};template.currency;format.money needs",
                "template.text.de;{{#lines}};template.text.de;not a valid Mustache",
                "template.text.de;Hallo;template.locale;${locale}",
                "template.text.german;Hallo;template.text.german;unknown key",
                "template.html.de;Hallo;template.html;all other locales",
                "mail.subject.de;{{id}};mail.subject.de;${name}",
                "mail.attachments;a,a;mail.attachments;different names",
                "mail.attachments;logo;mail.attachments.logo.content;Missing required",
                "mail.attachments.logo.name;a.png;mail.attachments.logo.name;add logo to",
                "mail.attachment.content;invoicePdf;mail.attachment.content;one placeholder",
                "mail.subject;Order {{id}};mail.subject;${name}"
            })
    void refusesMistake(String option, String value, String reported, String words) {
        config.put("connection.validate", "false");
        assertThat(TestConfigs.problems(config)).isEmpty();

        config.put(option, value);
        assertThat(TestConfigs.problems(config).get(reported)).contains(words);
    }

    @Test
    void redirectsTestWithoutCredentials() {
        config.putAll(Map.of("smtp.security", "starttls", "smtp.user", "shop", "smtp.password", "secret"));
        TestTarget target = new TestTarget(
                "smtp://localhost:1025",
                Optional.of("jdbc:postgresql://localhost/test"),
                Optional.empty(),
                Optional.empty());

        assertThat(new SmtpInspector.Provider().redirect(config, target))
                .containsEntry("smtp.host", "localhost")
                .containsEntry("smtp.port", "1025")
                .containsEntry("smtp.security", "none")
                .containsEntry("delivery.connection.url", "jdbc:postgresql://localhost/test")
                .doesNotContainKeys("smtp.user", "smtp.password");
    }

    @Test
    void refusesImageWithoutAttachmentsAtStartOfTask() {
        config.put("template.html", "<img src='cid:logo'>");

        assertThatThrownBy(() -> new SmtpSinkConfig(config)).hasMessageContaining("cid:logo");
    }

    @Test
    void refusesImageThatIsNotInline() {
        config.putAll(Map.of(
                "connection.validate",
                "false",
                "template.html",
                "<img src='cid:logo'>",
                "mail.attachments",
                "logo",
                "mail.attachments.logo.content",
                "w7w=",
                "mail.attachments.logo.type",
                "image/png"));
        assertThat(TestConfigs.problems(config).get("template.html")).contains("cid:logo");

        config.put("mail.attachments.logo.inline", "true");
        assertThat(TestConfigs.problems(config)).isEmpty();

        config.put("mail.max.bytes", "3");
        assertThat(TestConfigs.problems(config)).containsOnlyKeys("mail.max.bytes");
    }
}
