package io.effectivelyonce.smtp.client;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Statuses;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseMeaning;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.smtp.client.Reply.Step;
import io.effectivelyonce.smtp.config.MailOptions;
import io.effectivelyonce.smtp.config.ServerOptions;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Classifies SMTP replies. Only a reply that is known to concern the email itself rejects its record at once. Servers
 * also use permanent codes for problems that affect all emails, such as a missing permission to relay or a quota.
 *
 * <p>A reply has a code such as 550, often a status such as 5.1.1, and words, which are its text without addresses. The
 * patterns whose names end in {@code _TEXT} match the words, and the others match the status.
 *
 * <p>A reply's step identifies what it responds to: the sender, a recipient, the upload, or the final dot that
 * completes the email. The outcomes mean:
 *
 * <ul>
 *   <li>{@code INVALID}: the record is rejected at once.
 *   <li>{@code FAILED}: the email is tried again. {@code UNRESOLVED} is the same, but says nothing about the server's
 *       health. {@code DEFERRED} counts against the email only while the server accepts others.
 *   <li>{@code MISCONFIGURED}: the refusal is permanent, but rarely the fault of one record.
 *   <li>{@code DELAYED}: the records with this key wait, and nothing is wrong.
 *   <li>{@code UNAVAILABLE} and {@code BLOCKED}: an outage. The second may affect only some emails.
 *   <li>{@code PAUSED} and {@code THROTTLED}: all emails wait, because the server is down or wants fewer emails.
 * </ul>
 */
final class ReplyClassifier implements Statuses {

    /** This constant and the next four are the causes that results have in place of a code; the metrics show them. */
    static final String NO_REPLY = "none";

    static final String CREDENTIALS = "credentials";
    static final String RELAY = "relay";
    static final String BUSY = "busy";
    static final String SLOW_CLAIM = "table";

    static final String USE_OAUTH = "the provider has turned passwords off; use OAuth 2, with " + OAuthOptions.TOKEN_URL
            + " in place of " + ServerOptions.PASSWORD;

    private static final Pattern NO_PASSWORDS_TEXT =
            Pattern.compile("(?i)basic authentication is (disabled|not supported)");

    /** The statuses for a recipient that doesn't exist (RFC 3463, RFC 7505) or is disabled. */
    private static final Pattern UNKNOWN_RECIPIENT = Pattern.compile("5\\.1\\.([0-46]|10)|5\\.2\\.1");

    /** The same in the words of servers that send no status, or another one. */
    private static final Pattern UNKNOWN_RECIPIENT_TEXT = Pattern.compile(
            "(?i)(user|recipient|mailbox) (unknown|not found)|(unknown|invalid|no such) (user|recipient|mailbox)|unrouteable address");

    /** Postfix rejects a sender only at the first recipient, and with 5.1.0. */
    private static final Pattern SENDER_TEXT = Pattern.compile("(?i)\\bsender\\b");

    /** Postfix also rejects the name in the greeting only at the first recipient. */
    private static final Pattern GREETING_TEXT = Pattern.compile("(?i)helo command rejected|invalid (helo|ehlo)");

    private static final Pattern TOO_LARGE = Pattern.compile("5\\.3\\.4|5\\.2\\.3");
    private static final Pattern MAILBOX_FULL = Pattern.compile("[45]\\.2\\.2");
    private static final Pattern QUOTA_TEXT = Pattern.compile(
            "(?i)quota|\\b(rate)?limit|throttl|too (many (?!recipients|hops)|much)|rate exceeded|server busy|slow down");

    /**
     * These limits are the sender's, even if the reply also speaks of a mailbox, of recipients or of authentication.
     * Exchange Online stores each submitted email in the sender's mailbox, which can be full.
     */
    private static final Pattern LIMIT_OF_SENDER_TEXT = Pattern.compile("(?i)submission\\.exception:quotaexceeded"
            + "|sender throttled|too many recipients from|(send(ing)? (limit|quota)|credits) exceeded");

    /** The statuses for a limit on one email's recipients or content, which no waiting lifts. */
    private static final Pattern LIMIT_OF_MAIL = Pattern.compile("[45]\\.5\\.3|5\\.6\\.\\d+");

    /** The same in words, also for the recipient's mailbox. */
    private static final Pattern LIMIT_OF_MAIL_TEXT = Pattern.compile(
            "(?i)mailbox (quota|(for user )?(is )?full)|(mailbox|user|recipient) (is )?over quota|\\b(size|spam score|hops?)\\b");

    /** With these words, a server that closes the connection is off or has a fault, and is not just busy. */
    private static final Pattern OFF_TEXT =
            Pattern.compile("(?i)shut(ting )?down|(not |un)available|timeout|(system|configuration) error");

    /** The statuses for an email system that has a fault, is full, accepts no email or is misconfigured (RFC 3463). */
    private static final Pattern SERVER_FAULT = Pattern.compile("4\\.3\\.[0125]");

    /** The same in words. Postfix says that the service is unavailable if it can't reach an email filter. */
    private static final Pattern SERVER_FAULT_TEXT =
            Pattern.compile("(?i)system storage|disk space|service unavailable");

    /** The statuses for an address, a mailbox, an email's content and its number of recipients (RFC 3463). */
    private static final Pattern OF_ONE_MAIL = Pattern.compile("4\\.[126]\\.\\d+|4\\.5\\.3");

    /** The same in words. */
    private static final Pattern OF_ONE_MAIL_TEXT =
            Pattern.compile("(?i)recipient|mailbox|\\b(user|address|domain|size|spam)\\b");

    private static final String SERVER_FULL = "4.3.1";

    private static final Pattern GREYLISTING_TEXT = Pattern.compile("(?i)gr[ae]y-?list");
    private static final Pattern RECIPIENT_TEXT = Pattern.compile("(?i)recipient (address )?(rejected|blocked|denied)");
    private static final Pattern RELAY_TEXT = Pattern.compile("(?i)relay|authenticat|rcpthosts|remote domains");

    private static final String TIME_LIMIT =
            "; " + DeliveryOptions.RECORD_TIMEOUT + " can limit how long such an email is tried";

    private static final int CLOSING = 421;
    private static final int TOO_MANY_CONNECTIONS = 432;
    private static final int MAILBOX_UNAVAILABLE = 450;
    private static final int LOGIN_REQUIRED = 530;
    private static final int EXCEEDED_STORAGE = 552;

    private final ResponseRules rules;
    private final int maxErrorLength;

    ReplyClassifier(ResponseRules rules, int maxErrorLength) {
        this.rules = rules;
        this.maxErrorLength = maxErrorLength;
    }

    static AttemptResult of(ConnectionException failure) {
        return withWaitCause(AttemptResult.of(failure.outcome(), failure.label(), failure.getMessage()))
                .from(WaitOrigin.Server.SERVICE, failure.replyCode());
    }

    /**
     * Reports a server that is off as unavailable. Its cause {@link #BUSY} would make the operator look for a rate
     * limit.
     */
    private static AttemptResult withWaitCause(AttemptResult result) {
        return result.outcome() == AttemptOutcome.PAUSED ? result.waitingFor(WaitCause.UNAVAILABLE) : result;
    }

    /**
     * Classifies a reply after which all emails wait: {@code PAUSED} if the server is off, and otherwise
     * {@code THROTTLED}.
     */
    static AttemptOutcome whenBusy(Reply reply) {
        return OFF_TEXT.matcher(reply.words()).find() && !namesQuota(reply)
                ? AttemptOutcome.PAUSED
                : AttemptOutcome.THROTTLED;
    }

    static boolean namesQuota(Reply reply) {
        return namesLimit(QUOTA_TEXT, reply) || namesLimitOfSender(reply);
    }

    static boolean namesLimitOfSender(Reply reply) {
        return namesLimit(LIMIT_OF_SENDER_TEXT, reply);
    }

    /** Only the text decides, because Exchange Online's status 5.7.30 means a failed DKIM check at Gmail. */
    static boolean refusesPasswords(Reply reply) {
        return NO_PASSWORDS_TEXT.matcher(reply.words()).find();
    }

    private static boolean namesLimit(Pattern text, Reply reply) {
        return text.matcher(reply.words()).find()
                && !LIMIT_OF_MAIL.matcher(reply.status()).matches();
    }

    /**
     * Classifies a reply other than the acceptance of a complete email. A reply can match several rules, and the first
     * match wins:
     *
     * <ol>
     *   <li>A code below 400 rejects nothing, so it counts as a missing reply.
     *   <li>The configured rules override all built-in ones.
     *   <li>An unknown recipient and an email that is too large come before limits, because their replies often mention
     *       a limit, which no waiting would lift.
     *   <li>Limits come before authentication and relay errors, because a reply about a limit often mentions the
     *       sender, and would look like a missing permission.
     *   <li>Only then does the code decide, because servers use both temporary and permanent codes for the cases above.
     * </ol>
     */
    AttemptResult ofFailure(Reply reply) {
        if (reply.code() < 400) {
            return ofMissingReply(reply);
        }
        Optional<ResponseMeaning> rule = rules.meaning(reply.code(), reply.text());
        if (rule.isPresent()) {
            return byRule(rule.get(), reply);
        }
        String words = reply.words();
        if (isUnknownRecipient(reply, words)) {
            return result(AttemptOutcome.INVALID, reply, "the address doesn't exist; correct it");
        }
        if (isTooLarge(reply, words)) {
            return result(
                    AttemptOutcome.INVALID,
                    reply,
                    "the email is too large; make it smaller, or raise the server's limit");
        }
        Optional<AttemptResult> limitOrLogin = ofLimit(reply, words).or(() -> ofBlockedLogin(reply, words));
        if (limitOrLogin.isPresent()) {
            return limitOrLogin.get();
        }
        if (reply.code() < 500) {
            return ofTemporaryFailure(reply, words);
        }
        if (deniesRecipient(reply, words)) {
            return result(AttemptOutcome.FAILED, reply, "the rejection applies to this recipient" + TIME_LIMIT);
        }
        return result(
                AttemptOutcome.MISCONFIGURED,
                reply,
                "if this reply means that the record is invalid, add reject:" + reply.code() + ":TEXT to "
                        + DeliveryOptions.RULES + ", with a string that only those replies contain");
    }

    private static AttemptResult ofMissingReply(Reply reply) {
        boolean mayBeAccepted = reply.step() == Step.FINAL_DOT;
        String message =
                "the SMTP server has closed the connection or has not replied in time to " + reply.step().subject
                        + "; see its log, and " + (mayBeAccepted ? ServerOptions.FINAL_TIMEOUT : ServerOptions.TIMEOUT);
        return mayBeAccepted
                ? AttemptResult.inDoubt(AttemptOutcome.UNAVAILABLE, NO_REPLY, message)
                : AttemptResult.of(AttemptOutcome.UNAVAILABLE, NO_REPLY, message);
    }

    private static boolean isTooLarge(Reply reply, String words) {
        return TOO_LARGE.matcher(reply.status()).matches()
                || (reply.code() == EXCEEDED_STORAGE
                        && reply.step() != Step.RECIPIENT
                        && words.toLowerCase(Locale.ROOT).contains("size"));
    }

    /** Classifies a reply that mentions a limit, or says that the server is busy; empty for any other reply. */
    private Optional<AttemptResult> ofLimit(Reply reply, String words) {
        if (namesLimitOfSender(reply)) {
            return Optional.of(result(
                    AttemptOutcome.THROTTLED,
                    BUSY,
                    reply,
                    "the sender has reached a limit; wait, raise the limit, or make room if its own mailbox is full"));
        }
        boolean concernsMailbox = reply.step() == Step.RECIPIENT
                && (MAILBOX_FULL.matcher(reply.status()).matches()
                        || words.toLowerCase(Locale.ROOT).contains("mailbox"));
        boolean isBusy = reply.code() == CLOSING || reply.code() == TOO_MANY_CONNECTIONS;
        if (!concernsMailbox && (isBusy || namesQuota(reply))) {
            return Optional.of(ofBusyOrQuota(reply, words, isBusy));
        }
        return Optional.empty();
    }

    /** @param isBusy whether the reply's code shows a busy server; otherwise its text mentions a quota */
    private AttemptResult ofBusyOrQuota(Reply reply, String words, boolean isBusy) {
        if (!isBusy && LIMIT_OF_MAIL_TEXT.matcher(words).find()) {
            if (reply.status().equals(SERVER_FULL)) {
                return ofTemporaryFailure(reply, words);
            }
            // Throttling is waited out for ever, but the configured limits on retries must be able to end such an
            // email.
            return result(AttemptOutcome.FAILED, reply, "the limit is for this email or its recipient" + TIME_LIMIT);
        }
        AttemptOutcome outcome = whenBusy(reply);
        String explanation = outcome == AttemptOutcome.PAUSED
                ? "the server is unavailable; see its log if this persists"
                : "the server is busy, or a quota is used up; wait, or raise the quota";
        return withWaitCause(result(outcome, BUSY, reply, explanation));
    }

    /**
     * Classifies a reply that blames the credentials, the greeting, the sender or the relay; empty for any other reply.
     */
    private Optional<AttemptResult> ofBlockedLogin(Reply reply, String words) {
        if (refusesPasswords(reply)) {
            return Optional.of(result(AttemptOutcome.BLOCKED, CREDENTIALS, reply, USE_OAUTH));
        }
        // Exchange Online accepts the credentials, and opens the sender's mailbox only when it has the email.
        if (words.contains("mailbox logon failure")) {
            return Optional.of(result(
                    AttemptOutcome.BLOCKED,
                    RELAY,
                    reply,
                    "the credentials can't open the sender's mailbox; grant the OAuth 2 client or the user"
                            + " access to that mailbox"));
        }
        if (reply.code() == LOGIN_REQUIRED) {
            return Optional.of(result(
                    AttemptOutcome.BLOCKED,
                    CREDENTIALS,
                    reply,
                    "it requires authentication or TLS; check " + ServerOptions.USER + " and "
                            + ServerOptions.SECURITY));
        }
        if (GREETING_TEXT.matcher(words).find()) {
            return Optional.of(result(
                    AttemptOutcome.BLOCKED,
                    RELAY,
                    reply,
                    "it doesn't accept the name in the sink's greeting; set " + ServerOptions.EHLO_NAME));
        }
        if (refusesSenderOrRelay(reply, words)) {
            return Optional.of(result(
                    AttemptOutcome.BLOCKED,
                    RELAY,
                    reply,
                    "it doesn't accept email from this sender, or doesn't allow this user to send to the"
                            + " recipient; check " + MailOptions.FROM + ", " + MailOptions.BOUNCE + " and "
                            + ServerOptions.USER));
        }
        return Optional.empty();
    }

    private AttemptResult ofTemporaryFailure(Reply reply, String words) {
        // Any number of these replies come from a server that works, so they must not look like an outage.
        boolean concernsRecipient = MAILBOX_FULL.matcher(reply.status()).matches()
                || GREYLISTING_TEXT.matcher(words).find();
        if (!concernsRecipient && mayConcernAllMails(reply, words)) {
            return result(
                    AttemptOutcome.DEFERRED,
                    reply,
                    "the server may be full, failing or deferring this sender; see its log if this persists");
        }
        return result(
                concernsRecipient ? AttemptOutcome.UNRESOLVED : AttemptOutcome.FAILED,
                reply,
                "the failure is temporary" + TIME_LIMIT);
    }

    private static boolean mayConcernAllMails(Reply reply, String words) {
        return reply.step() == Step.SENDER
                || SENDER_TEXT.matcher(words).find()
                || SERVER_FAULT.matcher(reply.status()).matches()
                || SERVER_FAULT_TEXT.matcher(words).find()
                || !namesOneMail(reply, words);
    }

    /** Servers describe their faults in many ways, so a temporary failure is one email's only if the reply says so. */
    private static boolean namesOneMail(Reply reply, String words) {
        return reply.code() == MAILBOX_UNAVAILABLE
                || OF_ONE_MAIL.matcher(reply.status()).matches()
                || OF_ONE_MAIL_TEXT.matcher(words).find();
    }

    /**
     * Returns whether a policy rejects this recipient. Postfix can also send this reply to an unauthenticated client,
     * so such an email is not rejected at once, but only by the configured limits on retries.
     */
    private static boolean deniesRecipient(Reply reply, String words) {
        return reply.step() == Step.RECIPIENT
                && reply.status().startsWith("5.7.")
                && RECIPIENT_TEXT.matcher(words).find();
    }

    private static boolean isUnknownRecipient(Reply reply, String words) {
        if (reply.step() != Step.RECIPIENT
                || reply.code() < 500
                || SENDER_TEXT.matcher(words).find()) {
            return false;
        }
        // Exchange Online denies access to a recipient that its directory lacks.
        return UNKNOWN_RECIPIENT.matcher(reply.status()).matches()
                || UNKNOWN_RECIPIENT_TEXT.matcher(words).find()
                || words.contains("5.4.1 Recipient address rejected");
    }

    /**
     * Returns whether the server rejects the sender, or to relay. That counts as an outage even while other emails
     * succeed, because those may go to the server's own domain.
     */
    private static boolean refusesSenderOrRelay(Reply reply, String words) {
        boolean isPermanent = reply.code() >= 500;
        return switch (reply.step()) {
            case SENDER -> isPermanent;
            case RECIPIENT ->
                (reply.status().startsWith("5.7.") && !deniesRecipient(reply, words))
                        || RELAY_TEXT.matcher(words).find()
                        || (isPermanent && SENDER_TEXT.matcher(words).find());
            case UPLOAD, FINAL_DOT -> false;
        };
    }

    private AttemptResult byRule(ResponseMeaning meaning, Reply reply) {
        String why = DeliveryOptions.RULES + " has a rule for this reply";
        return switch (meaning) {
            case REJECT -> result(AttemptOutcome.INVALID, reply, why);
            case WAIT -> result(AttemptOutcome.THROTTLED, BUSY, reply, why);
            case DELAY -> result(AttemptOutcome.DELAYED, reply, why);
            case RETRY, SUCCESS, UNKNOWN -> result(AttemptOutcome.FAILED, reply, why);
        };
    }

    private AttemptResult result(AttemptOutcome outcome, Reply reply, String explanation) {
        return result(outcome, Integer.toString(reply.code()), reply, explanation);
    }

    private AttemptResult result(AttemptOutcome outcome, String cause, Reply reply, String explanation) {
        String excerpt = reply.text().substring(0, Math.min(reply.text().length(), maxErrorLength));
        // The operator needs the server's reason while an email waits. The reply for an invalid one can name its user.
        String shown = outcome == AttemptOutcome.INVALID ? reply.toString() : reply.quoted();
        String message = "the SMTP server rejects " + reply.step().subject + " with " + shown + ": " + explanation;
        return AttemptResult.of(outcome, cause, message)
                .from(WaitOrigin.Server.SERVICE, reply.code())
                .withExcerpt(excerpt.isEmpty() ? Optional.empty() : Optional.of(excerpt));
    }

    @Override
    public WaitCause waitCause(String cause) {
        return switch (cause) {
            case NO_REPLY -> WaitCause.UNAVAILABLE;
            case CREDENTIALS -> WaitCause.CREDENTIALS;
            case RELAY -> WaitCause.RELAY;
            case BUSY -> WaitCause.THROTTLED;
            case SLOW_CLAIM -> WaitCause.LOCK;
            default -> WaitCause.OTHER;
        };
    }

    @Override
    public boolean mayBeNewAddress(String cause) {
        return false;
    }

    @Override
    public boolean isConflict(String cause) {
        return false;
    }

    @Override
    public String contentOption() {
        return MailOptions.TO;
    }

    @Override
    public String repeatedRefusal(String lastMessage) {
        return "other emails succeed while this one keeps failing (" + lastMessage + ")";
    }
}
