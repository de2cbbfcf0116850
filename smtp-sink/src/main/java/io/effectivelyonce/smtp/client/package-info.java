/** Communicates with the SMTP server, and classifies its replies. */
package io.effectivelyonce.smtp.client;
