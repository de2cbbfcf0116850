package io.effectivelyonce.endtoend.environment;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mail.ReceivedMail;
import io.effectivelyonce.localstack.mail.SmtpProxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The server that {@link Connector#SINK_SMTP} sends its e-mails to in a fault run: Mailpit behind a proxy. */
public final class SmtpServer implements AutoCloseable {
    /** The sink's consumer name in the delivery table. */
    static final String CONSUMER = "smtp";

    private static final String WITHOUT_RESULT =
            "select event_id from deliveries where consumer = '" + CONSUMER + "' and status in ('sending', 'unknown')";

    private final Mailpit mailpit;
    private final SmtpProxy proxy;
    private final Database business;

    SmtpServer(Path folder, Database business) {
        this.mailpit = Mailpit.start(folder);
        this.proxy = new SmtpProxy(mailpit.port());
        this.business = business;
    }

    /** The server's process. */
    public Mailpit mailpit() {
        return mailpit;
    }

    /** The proxy between the sink and the server. */
    public SmtpProxy proxy() {
        return proxy;
    }

    /** The e-mails that the server has accepted. */
    public List<Mail> accepted() {
        List<Mail> mails = new ArrayList<>();
        for (ReceivedMail mail : mailpit.mails()) {
            JsonNode decoded = mailpit.decoded(mail);
            mails.add(new Mail(
                    String.join(", ", mail.recipients()),
                    mail.subject(),
                    decoded.path("Text").asText().strip(),
                    decoded.path("HTML").asText()));
        }
        return mails;
    }

    /** The ids of the events whose e-mails would be unknown if all tasks of the sink died now. */
    public Set<String> eventsWithoutResult() {
        try {
            return new HashSet<>(business.rows(WITHOUT_RESULT));
        } catch (SQLException e) {
            throw new IllegalStateException("The delivery table could not be read", e);
        }
    }

    @Override
    public void close() {
        try (mailpit) {
            proxy.close();
        }
    }
}
