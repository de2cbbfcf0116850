package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.compatibility.PostgresVersion;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import io.effectivelyonce.localstack.mail.SmtpProxy;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the SMTP sink's mails say what those of its release said, and have the same Message-ID, by which an
 * operator finds an unknown mail in the server's log. The mails are compared as Mailpit has parsed them, so their
 * encoding may change.
 */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MailsIT {
    private final Servers servers;

    @AutoClose
    private Mailpit mailpit;

    MailsIT(Servers servers) {
        this.servers = servers;
    }

    @BeforeAll
    void startMailpit(@TempDir Path folder) {
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        mailpit = Mailpit.start(folder);
    }

    static Stream<Named<JsonNode>> cases() throws IOException {
        return ReleasedFile.elementsOfEachRelease("mails/cases.json").stream()
                .map(one -> Named.of(one.path("what").asText(), one));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void sendsReleasedMail(JsonNode released) throws Exception {
        Map<String, String> config = released.has("sample")
                ? ReleasedFile.stored(released.get("sample").asText()).config()
                : new HashMap<>();
        config.putAll(connections(mailpit.port()));
        released.path("config").forEachEntry((name, value) -> config.put(name, value.asText()));
        config.putIfAbsent("delivery.consumer", "released");
        config.putIfAbsent("template.timezone", "UTC");
        // The sink starts mid-topic with a new table, because a recorded Message-ID depends on the offset.
        config.put("delivery.table.create", "true");
        SchemaAndValue value = Plugin.SMTP
                .exactJsonConverter(Map.of("schemas.enable", "false"))
                .toConnectData("", released.get("value").toString().getBytes(StandardCharsets.UTF_8));
        mailpit.clear();

        try (SinkTaskHarness task = Plugin.SMTP.sink().start(config)) {
            // The sample refuses records that are much older than its table.
            task.write(PackagedSink.record(7, 1, "o-1", value, System.currentTimeMillis()));
            assertThat(task.deadLetters()).isEmpty();
        }

        assertThat(mailpit.mails()).map(this::parsed).containsExactly(released.get("mail"));
    }

    /** Some metrics only exist after an unknown outcome and a rejected record. */
    @Test
    void keepsReleasedMetrics() throws Exception {
        try (SmtpProxy proxy = new SmtpProxy(mailpit.port())) {
            Map<String, String> config = new HashMap<>(connections(proxy.port()));
            config.put("mail.from", "shop@example.com");
            config.put("delivery.consumer", "released");
            config.put("mail.to", "ann@example.com");
            config.put("mail.subject", "Order ${order}");
            config.put("template.text", "Thank you.");
            config.put("behavior.on.unknown", "resend");
            proxy.loseReplies(1);

            try (SinkTaskHarness task = Plugin.SMTP.sink().start(config)) {
                task.write(PackagedSink.orders(1));
                task.write(PackagedSink.record(1, 2, "no-order", new SchemaAndValue(null, Map.of())));

                ReleaseRecord.assertKept(
                        "metrics/" + Plugin.SMTP + ".txt",
                        task.context().metrics().names().stream()
                                .map(metric -> metric.name() + " " + metric.tags())
                                .toList());
            }
        }
    }

    private Map<String, String> connections(int smtpPort) {
        return Map.of(
                "smtp.host", mailpit.host(),
                "smtp.port", Integer.toString(smtpPort),
                "smtp.security", "none",
                "delivery.table", "deliveries",
                "delivery.connection.url",
                        servers.database(PostgresVersion.V18, "released_mails").jdbcUrl(),
                "delivery.connection.user",
                        servers.postgres(PostgresVersion.V18).user(),
                "delivery.connection.password",
                        servers.postgres(PostgresVersion.V18).password(),
                "behavior.on.too.old", "apply",
                "behavior.on.unknown", "skip");
    }

    private JsonNode parsed(ReceivedMail mail) {
        JsonNode decoded = mailpit.decoded(mail);
        ObjectNode parsed = decoded.deepCopy();
        parsed.retain("MessageID", "ReturnPath", "From", "To", "Cc", "Bcc", "ReplyTo", "Subject");
        // Whether a body ends with a line break depends on its encoding.
        parsed.put("Text", decoded.path("Text").asText().replace("\r\n", "\n").stripTrailing());
        parsed.put("HTML", decoded.path("HTML").asText().replace("\r\n", "\n").stripTrailing());
        ArrayNode headers = parsed.putArray("OwnHeaders");
        mailpit.raw(mail)
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.startsWith("X-") || line.startsWith("List-") || line.startsWith("Auto-Submitted:"))
                .sorted()
                .forEach(headers::add);
        ArrayNode attachments = parsed.putArray("Attachments");
        for (JsonNode attachment : decoded.path("Attachments")) {
            byte[] content = mailpit.part(mail, attachment.path("PartID").asText());
            attachments
                    .addObject()
                    .put("FileName", attachment.path("FileName").asText())
                    .put("ContentType", attachment.path("ContentType").asText())
                    .put("Base64", Base64.getEncoder().encodeToString(content));
        }
        return parsed;
    }
}
