/** Mailpit, an SMTP server that keeps the mails it receives and relays none. */
package io.effectivelyonce.localstack.mail;
