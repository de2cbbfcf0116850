/** The sink that sends records as emails over SMTP. */
package io.effectivelyonce.smtp;
