/** The sink that sends records as e-mails over SMTP. */
package io.effectivelyonce.smtp;
