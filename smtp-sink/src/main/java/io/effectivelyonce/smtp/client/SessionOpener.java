package io.effectivelyonce.smtp.client;

import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.TlsContext;
import io.effectivelyonce.smtp.config.Security;
import io.effectivelyonce.smtp.config.ServerOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.util.SocketFetcher;

/** Connects a socket to the SMTP server, upgrades to TLS and authenticates. This class is thread-safe. */
final class SessionOpener {
    private static final String PREFIX = "mail.smtp";

    private final String host;
    private final int port;
    private final Security security;
    private final Optional<String> ehloName;
    private final HttpClientConfig tls;

    SessionOpener(SmtpSinkConfig config, HttpClientConfig tls) {
        this.host = config.host();
        this.port = config.port();
        this.security = config.security();
        this.ehloName = config.ehloName();
        this.tls = tls;
    }

    /** Opens a session on a new socket. This has no time limit: the caller closes the socket when the time is over. */
    SmtpTransport connect(ReplyLimitingSocket socket, Login login) throws ConnectionException {
        try {
            // The library takes the name for the certificate's check from the address, which must not look it up.
            InetAddress address =
                    InetAddress.getByAddress(host, InetAddress.getByName(host).getAddress());
            socket.connect(new InetSocketAddress(address, port));
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
        } catch (UnknownHostException e) {
            throw unavailable(
                    ServerOptions.HOST, "the host in " + ServerOptions.HOST + " can't be resolved; check its name");
        } catch (IOException e) {
            throw unavailable(
                    ServerOptions.HOST,
                    "the SMTP server can't be reached at " + host + ":" + port + "; start it, or check "
                            + ServerOptions.HOST + " and " + ServerOptions.PORT);
        }
        Properties settings = settings(login);
        SmtpTransport transport = new SmtpTransport(Session.getInstance(settings), login, socket);
        try {
            transport.connect(
                    security == Security.TLS ? SocketFetcher.startTLS(socket, host, settings, PREFIX) : socket);
        } catch (MessagingException | IOException e) {
            throw explain(e, transport, login).after(transport.getLastReturnCode());
        }
        if (!login.user().isEmpty() && !transport.offersLogin()) {
            throw new ConnectionException(
                    ServerOptions.USER,
                    ReplyClassifier.CREDENTIALS,
                    "the SMTP server offers no authentication; remove " + ServerOptions.USER + ", or check "
                            + ServerOptions.PORT + " and " + ServerOptions.SECURITY
                            + ", because many servers offer authentication only with TLS");
        }
        return transport;
    }

    private Properties settings(Login login) {
        TlsContext current = tls.tls();
        Properties settings = new Properties();
        ehloName.ifPresent(name -> settings.put(PREFIX + ".localhost", name));
        settings.put(PREFIX + ".quitwait", "false");
        settings.put(PREFIX + ".starttls.required", Boolean.toString(security == Security.STARTTLS));
        settings.put(PREFIX + ".auth.mechanisms", login.isToken() ? "XOAUTH2" : "LOGIN PLAIN DIGEST-MD5 NTLM");
        settings.put(PREFIX + ".ssl.socketFactory", current.context().getSocketFactory());
        settings.put(
                PREFIX + ".ssl.protocols", String.join(" ", current.parameters().getProtocols()));
        settings.put(
                PREFIX + ".ssl.ciphersuites",
                String.join(" ", current.parameters().getCipherSuites()));
        settings.put(
                PREFIX + ".ssl.checkserveridentity",
                Boolean.toString(!current.parameters()
                        .getEndpointIdentificationAlgorithm()
                        .isEmpty()));
        return settings;
    }

    /**
     * Finds the cause of a failure in the server's last reply; the first match wins. The library's messages are left
     * out, because a reply to the login can quote the credentials.
     */
    private ConnectionException explain(Exception failure, SmtpTransport transport, Login login) {
        Reply last = Reply.of(
                Reply.Step.SENDER,
                transport.getLastReturnCode(),
                Objects.toString(transport.getLastServerResponse(), ""));
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException refused && !(cause.getCause() instanceof SocketException)) {
                return tlsFailure(refused);
            }
        }
        // The code 0 means that no reply came, and 220 that none came after the greeting or the start of TLS.
        boolean lacksReply = last.code() == 0 || last.code() == 220;
        if (lacksReply && transport.hasGreeted()) {
            return unavailable(
                    ServerOptions.HOST,
                    "the SMTP server sends its greeting, but then closes the connection or doesn't answer in"
                            + " time; see its log");
        }
        if (lacksReply) {
            return unavailable(
                    ServerOptions.HOST,
                    "the SMTP server closes the connection or doesn't answer in time; check " + ServerOptions.PORT
                            + " and " + ServerOptions.SECURITY
                            + ", which is usually tls for port 465 and starttls for 587");
        }
        if (failure instanceof AuthenticationFailedException) {
            return loginFailure(last, login);
        }
        if (last.isPositive()) {
            return unavailable(
                    ServerOptions.SECURITY,
                    "the SMTP server doesn't offer STARTTLS; check " + ServerOptions.PORT + ", or set "
                            + ServerOptions.SECURITY + "=none to send emails in clear text");
        }
        if (last.text().toLowerCase(Locale.ROOT).contains("client certificate")) {
            tls.handshakeFailed();
            return new ConnectionException(
                    tls.keyOption(),
                    ReplyClassifier.CREDENTIALS,
                    "the SMTP server requires a client certificate that it trusts (" + last + "); check "
                            + tls.keyOption());
        }
        if (transport.hasGreeted() && last.code() >= 500) {
            return new ConnectionException(
                    ServerOptions.EHLO_NAME,
                    ReplyClassifier.RELAY,
                    "the SMTP server rejects the sink's greeting (" + last + "); see its log, and set "
                            + ServerOptions.EHLO_NAME + " to a name that it accepts");
        }
        return connectionFailure(last);
    }

    static ConnectionException connectionFailure(Reply last) {
        return new ConnectionException(
                ServerOptions.HOST,
                last.code() < 500 ? ReplyClassifier.BUSY : ReplyClassifier.RELAY,
                last.code() < 500 || ReplyClassifier.namesQuota(last)
                        ? ReplyClassifier.whenBusy(last)
                        : AttemptOutcome.BLOCKED,
                "the SMTP server rejects the connection with " + last.quoted() + "; lower " + DeliveryOptions.IN_FLIGHT
                        + " if it limits connections");
    }

    private ConnectionException tlsFailure(SSLException failure) {
        tls.handshakeFailed();
        if (failure.getCause() instanceof CertificateException) {
            return unavailable(
                    tls.trustOption(),
                    "the SMTP server's certificate isn't trusted (" + failure.getMessage() + "); set "
                            + tls.trustOption() + " to its certificate authority (CA), and " + ServerOptions.HOST
                            + " to a name in the certificate");
        }
        return unavailable(
                ServerOptions.SECURITY,
                "TLS with the SMTP server fails (" + failure.getMessage() + "); check " + ServerOptions.PORT + " and "
                        + ServerOptions.SECURITY + ", and whether the server requires a client certificate");
    }

    static ConnectionException loginFailure(Reply last, Login login) {
        if (ReplyClassifier.namesLimitOfSender(last)) {
            return new ConnectionException(
                    ServerOptions.USER,
                    ReplyClassifier.BUSY,
                    AttemptOutcome.THROTTLED,
                    "the SMTP server rejects the credentials (" + last
                            + ") because the account has reached a limit on its emails; wait, or raise the limit");
        }
        if (last.code() / 100 == 4 && ReplyClassifier.namesQuota(last)) {
            return new ConnectionException(
                    ServerOptions.USER,
                    ReplyClassifier.BUSY,
                    AttemptOutcome.THROTTLED,
                    "the SMTP server limits logins (" + last + "); wait, or lower " + DeliveryOptions.IN_FLIGHT);
        }
        if (last.code() / 100 == 4) {
            // With this label the secret is still renewed, because some servers refuse an expired token in this way.
            return new ConnectionException(
                    ServerOptions.HOST,
                    ReplyClassifier.CREDENTIALS,
                    AttemptOutcome.PAUSED,
                    "the SMTP server can't check the credentials at the moment (" + last
                            + "); see its log if this persists");
        }
        return new ConnectionException(
                ServerOptions.USER,
                ReplyClassifier.CREDENTIALS,
                last.isPositive()
                        ? "the SMTP server offers no authentication with "
                                + (login.isToken() ? "OAuth 2; use a password" : "a password; use OAuth 2")
                        : "the SMTP server rejects the credentials (" + last + "); " + loginAdvice(last, login));
    }

    private static String loginAdvice(Reply reply, Login login) {
        if (login.isToken()) {
            return "check " + ServerOptions.USER + " and " + OAuthOptions.SCOPE
                    + ", and that the provider allows SMTP AUTH for this client and mailbox";
        }
        if (ReplyClassifier.refusesPasswords(reply)) {
            return ReplyClassifier.USE_OAUTH;
        }
        String check = "check " + ServerOptions.USER + " and " + ServerOptions.PASSWORD;
        // Exchange Online has this status both for a wrong password and for policies that forbid the login.
        return reply.status().equals("5.7.139")
                ? check + "; if they are right, allow SMTP AUTH for the mailbox, and use OAuth 2"
                : check;
    }

    private static ConnectionException unavailable(String option, String message) {
        return new ConnectionException(option, ReplyClassifier.NO_REPLY, message);
    }
}
