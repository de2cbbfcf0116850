package io.effectivelyonce.localstack.mail;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MailpitIT {
    private static final String SENDER = "MAIL FROM:<shop@example.com>";
    private static final String LOGIN = "AUTH PLAIN "
            + Base64.getEncoder()
                    .encodeToString(("\0" + Mailpit.USER + "\0" + Mailpit.PASSWORD).getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path folder;

    @BeforeAll
    static void requireMailpit() {
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
    }

    @Test
    void keepsAllMailsThroughAKill() throws Exception {
        List<String> subjects =
                IntStream.range(0, 1_001).mapToObj(n -> "Order " + n).toList();
        try (Mailpit mailpit = Mailpit.start(folder)) {
            try (Client client = Client.greeted(new Socket(mailpit.host(), mailpit.port()))) {
                for (String subject : subjects) {
                    client.send(subject);
                }
            }
            mailpit.kill();
            mailpit.start();

            List<ReceivedMail> mails = mailpit.mails();
            assertThat(mails).map(ReceivedMail::subject).containsExactlyInAnyOrderElementsOf(subjects);
            assertThat(mailpit.count()).isEqualTo(subjects.size());
            ReceivedMail first = mails.get(0);
            assertThat(first.messageId()).isEqualTo("same@example.com");
            assertThat(first.recipients()).containsExactly("ann@example.com", "hidden@example.com");
            assertThat(mailpit.raw(first)).contains("Subject: " + first.subject() + "\r\n");
            assertThat(mailpit.decoded(first).path("Text").asText()).contains("Thank you.");

            mailpit.clear();
            assertThat(mailpit.mails()).isEmpty();
        }
    }

    @Test
    void requiresStartTlsAndALogin() throws Exception {
        try (Mailpit mailpit = Mailpit.start(folder, it -> it.startTls().login().allowedRecipients("@example.com$"));
                Client plain = Client.greeted(new Socket(mailpit.host(), mailpit.port()))) {
            assertThat(plain.say(SENDER)).startsWith("530");
            assertThat(plain.say("STARTTLS")).startsWith("220");
            Client client = new Client(encrypted(plain.socket, mailpit));
            client.say("EHLO localhost");
            assertThat(client.say(SENDER)).startsWith("530");
            assertThat(client.say(LOGIN)).startsWith("235");
            client.send("Order 1");
            assertThat(mailpit.count()).isOne();

            client.say(SENDER);
            assertThat(client.say("RCPT TO:<ann@example.org>")).startsWith("550 5.1.0");
        }
    }

    @Test
    void keepsItsCertificateThroughARestart() throws Exception {
        try (Mailpit mailpit = Mailpit.start(folder, MailpitSettings::tls)) {
            String authority = Files.readString(mailpit.authorityPem());
            mailpit.restart();

            try (Client client = Client.greeted(encrypted(new Socket(mailpit.host(), mailpit.port()), mailpit))) {
                client.send("Order 1");
            }
            assertThat(mailpit.count()).isOne();
            assertThat(mailpit.authorityPem()).hasContent(authority);
        }
    }

    private static Socket encrypted(Socket socket, Mailpit mailpit) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(mailpit.authorityPem())) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, "localhost", mailpit.port(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return tls;
    }

    /** Sends SMTP commands one by one. */
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        Client(Socket socket) throws IOException {
            this.socket = socket;
            this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        }

        static Client greeted(Socket socket) throws IOException {
            Client client = new Client(socket);
            client.reply();
            client.say("EHLO localhost");
            return client;
        }

        void send(String subject) throws IOException {
            say(SENDER);
            say("RCPT TO:<ann@example.com>");
            say("RCPT TO:<hidden@example.com>");
            say("DATA");
            assertThat(say("Message-ID: <same@example.com>\r\nFrom: shop@example.com\r\nTo: ann@example.com\r\n"
                            + "Subject: " + subject + "\r\n\r\nThank you.\r\n."))
                    .startsWith("250");
        }

        String say(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            return reply();
        }

        /** The last line of the next reply. */
        private String reply() throws IOException {
            String line = in.readLine();
            while (line.charAt(3) == '-') {
                line = in.readLine();
            }
            return line;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
