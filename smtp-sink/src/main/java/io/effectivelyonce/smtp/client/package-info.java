/** Talks to the mail server, and says what its replies mean. */
package io.effectivelyonce.smtp.client;
