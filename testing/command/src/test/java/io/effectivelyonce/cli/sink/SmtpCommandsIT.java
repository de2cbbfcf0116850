package io.effectivelyonce.cli.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import io.effectivelyonce.localstack.mail.SmtpProxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands on an SMTP sink, whose server knows only the recipients at example.com. */
class SmtpCommandsIT extends AbstractCommandIT {
    private Mailpit mailpit;
    private SmtpProxy proxy;

    @BeforeAll
    static void requireMailpit() {
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
    }

    @BeforeEach
    void startServer(@TempDir Path folder) {
        mailpit = Mailpit.start(folder, settings -> settings.allowedRecipients("@example.com$"));
        proxy = new SmtpProxy(mailpit.port());
        useDatabase("delivery.connection.");
        useQueue();
        set(
                "connector.class=SmtpSinkConnector",
                "smtp.host=" + mailpit.host(),
                "smtp.port=" + proxy.port(),
                "smtp.security=none",
                "mail.from=shop@example.com",
                "mail.to=${value.to}",
                "mail.subject=Order ${key}",
                "template.text=Thank you, {{to}}.",
                "behavior.on.unknown=skip",
                "delivery.table=deliveries",
                "delivery.consumer=NAME",
                "event.id.from=header.id",
                "event.id.type=text",
                "connection.validate=false");
    }

    @AfterEach
    void stopServer() {
        proxy.close();
        mailpit.close();
    }

    @Test
    void previewsAndTestsMail() throws Exception {
        set("smtp.port=" + mailpit.port(), "template.text=Grüße, {{to}}. Code: " + stack.secret("token"));
        order("1");

        runUnpacked("preview " + configFile())
                .exits(0)
                .prints("ann@example.com", "Order 1", "Grüße, ann@example.com.", stack.secret("token"))
                .hides(SecuredStack.PASSWORD);
        assertThat(mailpit.count()).isZero();

        String records = stack.file("""
                {"key": "2", "headers": {"id": "test-2"}, "value": {"to": "bob@example.com"}, "expect": "applied"}""");
        set("smtp.host=${env:NOT_SET}", "smtp.user=shop", "smtp.password=${env:NOT_SET}", "smtp.security=starttls");
        set("template.text=Thank you.", "key.converter=org.apache.kafka.connect.storage.StringConverter");
        set("value.converter=io.effectivelyonce.sink.json.ExactJsonConverter");
        String test = "test " + configFile() + " --records " + records + " --target smtp://" + mailpit.host() + ":"
                + mailpit.port() + " --delivery-table " + stack.database.jdbcUrl() + " --user "
                + stack.servers.postgres().user() + " --password-file "
                + stack.file(stack.servers.postgres().password());
        Run.of((test + " --set smtp.host=localhost").split(" ", -1)).exits(2).prints("--set can't change");
        Run.of(test.split(" ", -1)).exits(0).prints("applied", "duplicate");
        assertThat(subjects()).containsExactly("Order 2");
    }

    @Test
    void explainsWaitAndRedrivesOnce() throws Exception {
        set("smtp.port=" + mailpit.port());
        mailpit.stop();
        order("1");
        deploy();
        awaitStatus("stuck", mailpit.host() + ":" + mailpit.port());

        set("record.max.attempts=2");
        deploy();
        awaitOffset(1);
        mailpit.start();
        send("2", "{\"to\": \"nobody@example.org\"}");
        order("3");
        awaitOffset(3);
        assertThat(subjects()).containsExactly("Order 3");
        run("status NAME").exits(1).prints("open dead letters: 2");
        run("dead-letters list NAME").prints(name + ":0:0", name + ":0:1");

        run("dead-letters dismiss NAME --id NAME-2 --execute").exits(0);
        runUnpacked("dead-letters redrive NAME --all --execute").exits(0);
        run("dead-letters redrive NAME --all --execute").exits(0);
        run("verify NAME").exits(0);
        run("replay NAME --from beginning --execute").exits(0);
        order("4");
        awaitOffset(4);

        assertThat(trace("--id NAME-1")).containsExactly("applied");
        assertThat(subjects()).containsExactly("Order 3", "Order 1", "Order 4");
    }

    @Test
    void namesMailServerThatRefusesPassword(@TempDir Path folder) throws Exception {
        try (Mailpit secured =
                Mailpit.start(folder, settings -> settings.startTls().login())) {
            set("smtp.port=" + secured.port(), "smtp.security=starttls");
            set("smtp.ssl.truststore.location=" + secured.authorityPem(), "smtp.ssl.truststore.type=PEM");
            set("smtp.user=" + Mailpit.USER, "smtp.password=" + stack.secret("token"));
            order("1");
            deploy();

            awaitStatus(
                    "the server rejects the credentials: " + secured.host() + ":" + secured.port() + " (status 535)");
        }
    }

    @Test
    void listsAndDecidesUnknownMail() throws Exception {
        set("template.text=Your code is " + stack.secret("token"));
        proxy.loseReplies(1);
        order("1");
        deploy();
        awaitOffset(1);

        run("status NAME").exits(1).prints("emails in doubt: 1");
        run("unknown list NAME").exits(1).prints(name + "-1").hides("ann@example.com");
        run("unknown list NAME --values").exits(1).prints(mailpit.mails().get(0).messageId());
        run("trace NAME --id NAME-1").prints("unknown", "its email has no clear reply");
        run("verify NAME").exits(1);
        run("reapply NAME --id NAME-1 --execute").exits(1).prints("the mail server may have accepted it");

        run("unknown decide NAME sent --id NAME-1 --execute").exits(0).prints("1 of 1 emails in doubt");

        run("unknown list NAME").exits(0);
        run("verify NAME").exits(0);
        assertThat(subjects()).containsExactly("Order 1");
    }

    @Test
    void verifiesWhileMailIsOnItsWay() throws Exception {
        proxy.holdReplies();
        order("1");
        deploy();
        awaitCommand().until(() -> proxy.heldReplies() == 1);

        run("verify NAME").exits(0).prints("1 unknown");

        proxy.releaseReplies();
        awaitOffset(1);
        run("verify NAME").exits(0).prints("1 applied");
    }

    @Test
    void skipsInvalidMail() throws Exception {
        config.keySet().removeIf(option -> option.startsWith("errors."));
        send("1", "{\"to\": \"no address\"}");
        order("2");
        deploy();
        awaitFailure();

        run("skip NAME --record NAME:0:0 --execute").exits(0);

        awaitOffset(2);
        assertThat(subjects()).containsExactly("Order 2");
    }

    @Test
    void correctsMailInPlace() throws Exception {
        config.keySet().removeIf(option -> option.startsWith("errors."));
        send("1", "{\"to\": \"nobody@example.org\"}");
        deploy();
        awaitFailure();
        order("2");
        String correct =
                "reapply NAME --record NAME:0:0 --execute --value-file " + stack.file("{\"to\": \"ann@example.com\"}");

        run(correct).exits(0);
        run(correct).exits(0).prints("nothing is left to do");

        awaitOffset(2);
        assertThat(subjects()).containsExactlyInAnyOrder("Order 1", "Order 2");
    }

    private void order(String key) throws Exception {
        send(key, "{\"to\": \"ann@example.com\"}");
    }

    private List<String> subjects() {
        return mailpit.mails().stream().map(ReceivedMail::subject).toList();
    }
}
