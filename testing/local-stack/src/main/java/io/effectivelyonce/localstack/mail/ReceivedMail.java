package io.effectivelyonce.localstack.mail;

import java.util.List;

/**
 * A mail that Mailpit has accepted.
 *
 * @param id Mailpit's own id, which differs for two mails with the same Message-ID
 * @param messageId the header Message-ID, without its angle brackets
 * @param from the address in the header From
 * @param recipients the addresses in To and Cc, followed by those that only the envelope names
 * @param subject the decoded subject
 */
public record ReceivedMail(String id, String messageId, String from, List<String> recipients, String subject) {
    /** Copies the recipients. */
    public ReceivedMail {
        recipients = List.copyOf(recipients);
    }
}
