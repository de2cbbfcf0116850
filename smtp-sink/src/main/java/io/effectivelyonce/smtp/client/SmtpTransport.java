package io.effectivelyonce.smtp.client;

import io.effectivelyonce.smtp.client.Reply.Step;
import io.effectivelyonce.smtp.mail.Mail;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPOutputStream;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * Sends an email in two parts, so that the attempt can be committed to the delivery table before the final dot. The
 * library's {@code sendMessage} has no such pause, and its exceptions don't say reliably whether an email may have been
 * accepted.
 */
final class SmtpTransport extends SMTPTransport {
    /** RFC 5321 allows 512 bytes with the line break. */
    private static final int MAX_COMMAND_LENGTH = 510;

    private static final int CHALLENGE = 334;
    private static final Pattern CODE = Pattern.compile("\\d{3}");

    private final Login login;
    private final ReplyLimitingSocket socket;
    private boolean hasGreeted;

    SmtpTransport(Session session, Login login, ReplyLimitingSocket socket) {
        super(session, null);
        this.login = login;
        this.socket = socket;
    }

    /** An oversized reply keeps the code with which it began, because it may confirm an email. */
    @Override
    protected synchronized int readServerResponse() throws MessagingException {
        socket.beginReply();
        int code = super.readServerResponse();
        if (!socket.isOverLimit()) {
            return code;
        }
        Matcher beginning = CODE.matcher(getLastServerResponse());
        return beginning.lookingAt() ? Integer.parseInt(beginning.group()) : code;
    }

    /** The library passes no credentials when it is given a connected socket. */
    @Override
    protected synchronized boolean protocolConnect(String host, int port, String user, String password)
            throws MessagingException {
        boolean logsIn = !login.user().isEmpty();
        return super.protocolConnect(host, port, logsIn ? login.user() : null, logsIn ? login.secret() : null);
    }

    /**
     * Fails if the server ends the session, as Postfix does here for a missing client certificate. After STARTTLS the
     * library would ignore that reply. After other errors it goes on, because some servers know only HELO.
     */
    @Override
    protected boolean ehlo(String domain) throws MessagingException {
        hasGreeted = true;
        boolean accepted = super.ehlo(domain);
        if (getLastReturnCode() == 421) {
            throw new MessagingException("the server has ended the session");
        }
        return accepted;
    }

    /** The library sends its credentials through this method, with a secret of any length in the command. */
    @Override
    public synchronized int simpleCommand(String command) throws MessagingException {
        if (!command.startsWith("AUTH ")) {
            return super.simpleCommand(command);
        }
        int code = command.length() > MAX_COMMAND_LENGTH ? logInWithTwoLines(command) : super.simpleCommand(command);
        // A server that rejects a token first sends details as a challenge, and replies only after an empty line.
        return code == CHALLENGE && command.startsWith("AUTH XOAUTH2 ") ? super.simpleCommand("") : code;
    }

    /** Sends the secret as the response to a challenge, which may be longer than a command (RFC 4954, section 4). */
    private int logInWithTwoLines(String command) throws MessagingException {
        int space = command.lastIndexOf(' ');
        int code = super.simpleCommand(command.substring(0, space));
        return code == CHALLENGE ? super.simpleCommand(command.substring(space + 1)) : code;
    }

    /** Returns whether the server has sent its greeting, which shows that the port and the kind of TLS are right. */
    boolean hasGreeted() {
        return hasGreeted;
    }

    /**
     * Returns whether the server offers authentication. If it doesn't, the library continues without authenticating.
     */
    boolean offersLogin() {
        return supportsExtension("AUTH") || supportsExtension("AUTH=LOGIN");
    }

    /**
     * Sends the envelope and all of an email except its final dot. Returns the reply that has ended the attempt
     * instead, or empty if the email only lacks the dot.
     */
    synchronized Optional<Reply> upload(Mail mail) {
        String size = supportsExtension("SIZE") ? " SIZE=" + mail.size() : "";
        Reply reply = command(Step.SENDER, "MAIL FROM:<" + mail.sender() + ">" + size);
        for (int next = 0; reply.isPositive() && next < mail.recipients().size(); next++) {
            reply = command(Step.RECIPIENT, "RCPT TO:<" + mail.recipients().get(next) + ">");
        }
        if (!reply.isPositive()) {
            return Optional.of(reply);
        }
        try {
            SMTPOutputStream data = (SMTPOutputStream) data();
            for (byte[] chunk : mail.chunks()) {
                data.write(chunk);
            }
            data.ensureAtBOL();
            return Optional.empty();
        } catch (SMTPSendFailedException e) {
            return Optional.of(
                    e.getReturnCode() >= 400
                            ? Reply.of(Step.UPLOAD, e.getReturnCode(), e.getMessage())
                            : Reply.none(Step.UPLOAD));
        } catch (MessagingException | IOException e) {
            return Optional.of(Reply.none(Step.UPLOAD));
        }
    }

    /** Sends a command, and returns its reply. A failure of the connection gives {@link Reply#none}. */
    synchronized Reply command(Step step, String command) {
        try {
            return Reply.of(step, simpleCommand(command), getLastServerResponse());
        } catch (MessagingException e) {
            return Reply.none(step);
        }
    }
}
