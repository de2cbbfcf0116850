/** Talks to the SMTP server, and says what its replies mean. */
package io.effectivelyonce.smtp.client;
